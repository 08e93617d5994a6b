package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link RescaleStreamRule} of finished steps at the verification. After a move, a stream's next leader can
 * count two of three replicas (2.10.27).
 */
final class RestoreReplicaCountRule implements RepairRule {
    /** The verification does not time out during a repair, so all repairs together have this limit. */
    private static final Duration TIME_LIMIT = Duration.ofMinutes(3);

    /** The last repair begins early enough to scale its stream up again. */
    private static final Duration LATEST_BEGIN = Duration.ofMinutes(1);

    private final ApplySession session;

    /** For each stream, the rule of the last step that awaited its replicas. */
    private final Map<StreamId, RescaleStreamRule> rules = new LinkedHashMap<>();

    private @Nullable ElapsedTimer sinceFirstCall;

    RestoreReplicaCountRule(ApplySession session) {
        this.session = session;
        for (Step step : session.plan().steps()) {
            StreamId stream = step.action().stream();
            if (stream != null
                    && step.action().awaitsReplication()
                    && session.plan().hasCredentialsFor(stream)) {
                rules.put(stream, new RescaleStreamRule(session, step, stream, snapshot -> false, snapshot -> false));
            }
        }
    }

    @Override
    public Policy policy() {
        return RescaleStreamRule.POLICY;
    }

    @Override
    public Optional<Request> findRepair(ClusterSnapshot snapshot) {
        return rules.values().stream()
                .filter(rule -> !hasTaken(LATEST_BEGIN))
                .flatMap(rule -> rule.findRepair(snapshot).filter(request -> hasEnoughServers(rule, snapshot)).stream())
                .findFirst();
    }

    private boolean hasEnoughServers(RescaleStreamRule rule, ClusterSnapshot snapshot) {
        StreamState stream = rule.stream().in(snapshot).orElseThrow();
        var tags = new TreeMap<ServerName, List<String>>();
        snapshot.ownClusterServers().stream()
                .filter(server -> server.jetstream() == ServerState.JetStream.ENABLED)
                .filter(server -> snapshot.isInClusterOf(stream, server))
                .forEach(server -> tags.put(server.name(), server.tags()));
        List<ServerName> candidates = Tag.findCandidates(
                tags.keySet(),
                tags.keySet().stream().filter(stream::hasMember).toList(),
                stream.config().placementTags(),
                session.setup.topology().backbone().uniqueTag().prefix(),
                server -> tags.getOrDefault(server, List.of()));
        return stream.members().size() + candidates.size()
                >= rule.step().action().awaitedReplicas();
    }

    private boolean hasTaken(Duration limit) {
        return sinceFirstCall != null && sinceFirstCall.exceeds(limit);
    }

    @Override
    public Optional<Request> findCompletion(ClusterSnapshot snapshot) {
        return findBegunRules()
                .flatMap(rule -> rule.findCompletion(snapshot).stream())
                .findFirst();
    }

    /** Without a repair in the journal, a stream with fewer replicas was scaled down by its owner. */
    private Stream<RescaleStreamRule> findBegunRules() {
        return rules.values().stream()
                .filter(rule -> !hasTaken(TIME_LIMIT))
                .filter(rule -> session.progress.hasRepair(rule.step().id(), RepairKind.RESCALE_STREAM));
    }

    @Override
    public boolean isSettling(ClusterSnapshot snapshot) {
        return findRepair(snapshot).isPresent()
                || (sinceFirstCall != null && findBegunRules().anyMatch(rule -> rule.isScaledDown(snapshot)));
    }

    @Override
    public void beforeCall() {
        if (sinceFirstCall == null) {
            sinceFirstCall = new ElapsedTimer(session.clock());
        }
    }
}

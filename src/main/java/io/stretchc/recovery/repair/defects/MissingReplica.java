package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Stopwatch;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ScaleUp;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stream lacks replicas although all its peers are healthy, and gets them only when it is scaled down to those peers and
 * back. The meta leader does not replace a replica that was removed before it knew of a suitable server (2.12.15). And
 * after a move, a stream's next leader can count two of three replicas (2.10.27), which only the verification sees.
 *
 * <p>The verification makes the same repair for a {@link StrayConsumerReplica} of a work queue or an interest stream. Such a
 * consumer cannot be scaled by itself, and gets the peers of its stream when that is scaled.
 */
final class MissingReplica extends Defect {
    static final String WIRE_NAME = "rescale_stream";

    /** The verification does not time out during a repair, so all repairs in it together have this limit. */
    private static final Duration TIME_LIMIT = Duration.ofMinutes(3);

    /** The last repair of the verification begins early enough to scale its stream up again. */
    private static final Duration LATEST_BEGIN = Duration.ofMinutes(1);

    /** How long the meta leader may take to mark a crashed server as offline. */
    private static final Duration OFFLINE_DETECTION_TIME = Duration.ofMinutes(4);

    MissingReplica() {
        super(WIRE_NAME, Treatments.RESCALE, Duration.ofSeconds(15));
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.isWaitOrItsVerification(plan, step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return Scopes.isVerification(site.step()) ? new AtVerification(site) : new AtWait(site);
    }

    /** Leaves the stream to an election, or to another repair that has scaled it down. */
    private static final class AtWait implements Detector {
        private final RepairSite site;
        private final Rescale rescale;

        AtWait(RepairSite site) {
            this.site = site;
            this.rescale = new Rescale(site, site.step(), site.stream());
        }

        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            if (rescale.awaitsOfflineMark(snapshot) && site.elapsed().compareTo(OFFLINE_DETECTION_TIME) < 0) {
                site.restartTimeout();
            }
            return rescale
                    .begin(snapshot)
                    .filter(remedy -> UnrecordedTerm.find(site, snapshot).isEmpty())
                    .stream()
                    .toList();
        }

        /** The stream's configuration shows a half-done repair, so this works even without the journal. */
        @Override
        public Optional<Repair> findCompletion(ClusterSnapshot snapshot) {
            return rescale.finish(snapshot)
                    .filter(remedy -> UnrecordedTerm.find(site, snapshot).isEmpty()
                            && !site.isBeingReshaped(site.stream(), snapshot));
        }

        @Override
        public boolean isReshaping(StreamId stream, ClusterSnapshot snapshot) {
            return rescale.isScaledDown(snapshot);
        }
    }

    private final class AtVerification implements Detector {
        private final RepairSite site;

        /** For each stream, the repair on behalf of the last step that awaited its replicas. */
        private final Map<StreamId, Rescale> rescales = new LinkedHashMap<>();

        private @Nullable Stopwatch sinceFirstCall;

        AtVerification(RepairSite site) {
            this.site = site;
            for (Step wait : Scopes.findWaits(site.plan())) {
                StreamId stream = Objects.requireNonNull(wait.action().stream());
                rescales.put(stream, new Rescale(site, wait, stream));
            }
        }

        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            return rescales.values().stream()
                    .filter(rescale -> !hasTaken(LATEST_BEGIN))
                    .flatMap(rescale -> rescale
                            .begin(snapshot)
                            .or(() -> rescale.beginForStrayConsumer(snapshot))
                            .filter(remedy -> rescale.hasEnoughServers(snapshot))
                            .stream())
                    .toList();
        }

        private boolean hasTaken(Duration limit) {
            return sinceFirstCall != null && sinceFirstCall.exceeds(limit);
        }

        @Override
        public Optional<Repair> findCompletion(ClusterSnapshot snapshot) {
            return findBegun()
                    .flatMap(rescale -> rescale.finish(snapshot).stream())
                    .findFirst();
        }

        /** Without a repair in the journal, a stream with fewer replicas was scaled down by its owner. */
        private Stream<Rescale> findBegun() {
            return rescales.values().stream()
                    .filter(rescale -> !hasTaken(TIME_LIMIT)
                            && site.progress().hasRepair(rescale.step().id(), kind()));
        }

        @Override
        public boolean isSettling(ClusterSnapshot snapshot) {
            return !detect(snapshot).isEmpty()
                    || (sinceFirstCall != null && findBegun().anyMatch(rescale -> rescale.isScaledDown(snapshot)));
        }

        @Override
        public boolean isReshaping(StreamId stream, ClusterSnapshot snapshot) {
            return findBegun().anyMatch(rescale -> rescale.stream().equals(stream) && rescale.isScaledDown(snapshot));
        }

        @Override
        public void beforeRemedy(Repair remedy) {
            if (sinceFirstCall == null) {
                sinceFirstCall = site.startStopwatch();
            }
        }
    }

    /** The repair of one stream, on behalf of a step that awaits its replicas. */
    private record Rescale(RepairSite site, Step step, StreamId stream) {
        Optional<Repair> begin(ClusterSnapshot snapshot) {
            return findUnderReplicated(snapshot)
                    .filter(state -> !isScaledDown(snapshot) && !awaitsOfflineMark(snapshot))
                    .filter(state -> canGrowInStages(state, snapshot))
                    .flatMap(state -> Repair.ofAny(
                            "it is under-replicated, and the meta leader is not adding a replica",
                            Groups.scaleDown(state, state.members().size())))
                    .map(remedy -> remedy.onBehalfOf(step));
        }

        Optional<Repair> beginForStrayConsumer(ClusterSnapshot snapshot) {
            return stream.in(snapshot)
                    .filter(state -> awaitedReplicas() > PeerRemovals.FEWEST_REPLICAS
                            && !state.findConsumersWithStrayReplica(snapshot).isEmpty()
                            && PeerRemovals.needsScalingForConsumers(
                                    MovingStream.of(state, step, snapshot), awaitedReplicas()))
                    .flatMap(state -> Repair.ofAny(
                            StrayConsumerReplica.CAUSE, Groups.scaleDown(state, PeerRemovals.FEWEST_REPLICAS)))
                    .map(remedy -> remedy.onBehalfOf(step));
        }

        Optional<Repair> finish(ClusterSnapshot snapshot) {
            return findUnderReplicated(snapshot)
                    .filter(state -> isScaledDown(snapshot) && !isCopyingConsumers(state, snapshot))
                    .map(state -> new ScaleStream(stream, stagesOf(state).get(0)))
                    .map(scaling -> Repair.of("it is scaled below the replicas that the plan awaits", scaling)
                            .onBehalfOf(step));
        }

        /** Returns whether the stream has yet to get its replicas back, even if the next call must wait. */
        boolean isScaledDown(ClusterSnapshot snapshot) {
            return stream.in(snapshot)
                    .filter(state -> state.config().replicas() < awaitedReplicas())
                    .isPresent();
        }

        /**
         * Returns whether the meta leader could give the stream a server that is down, because it has not marked that as
         * offline yet.
         */
        boolean awaitsOfflineMark(ClusterSnapshot snapshot) {
            return findUnderReplicated(snapshot).stream()
                    .anyMatch(state -> snapshot.meta().members().stream()
                            .filter(peer -> !peer.live().offline() && !Groups.isReachable(peer, snapshot))
                            .flatMap(peer ->
                                    Optional.ofNullable(peer.name())
                                            .flatMap(site.topology().backbone()::server)
                                            .stream())
                            .anyMatch(server -> !server.tags().contains(Tag.NO_STREAMS)
                                    && Tag.matches(server.tags(), state.config().placementTags())));
        }

        private int awaitedReplicas() {
            return step.action().awaitedReplicas();
        }

        /** Scaling does not help while replicas are expected to be down. */
        private Optional<StreamState> findUnderReplicated(ClusterSnapshot snapshot) {
            return stream.in(snapshot)
                    .filter(state -> step.action().unavailableReplicas() == 0
                            && state.live().leader() != null)
                    .filter(state -> state.members().size() < awaitedReplicas())
                    .filter(state -> state.members().stream()
                            .allMatch(peer -> peer.keepsUp() && Groups.isReachable(peer, snapshot)));
        }

        private List<Integer> stagesOf(StreamState state) {
            return ScaleUp.stages(site.plan().version(), state.members().size(), awaitedReplicas());
        }

        private boolean canGrowInStages(StreamState state, ClusterSnapshot snapshot) {
            return stagesOf(state).size() == 1
                    || new JetStreamLimits(site.topology().source(), snapshot)
                            .account(state.account())
                            .flatMap(
                                    account -> account.explainExcessOfScaling(List.of(state), ScaleUp.INTERIM_REPLICAS))
                            .isEmpty();
        }

        /** Until the second replica of a consumer is current, it is as empty as those that follow. */
        private boolean isCopyingConsumers(StreamState state, ClusterSnapshot snapshot) {
            MovingStream move = MovingStream.of(state, step, snapshot);
            return state.members().size() == ScaleUp.INTERIM_REPLICAS
                    && state.consumers().stream()
                            .filter(ConsumerState::durable)
                            .anyMatch(consumer -> consumer.isUnderReplicated(ScaleUp.INTERIM_REPLICAS)
                                    || move.isReplicating(consumer));
        }

        boolean hasEnoughServers(ClusterSnapshot snapshot) {
            StreamState state = stream.in(snapshot).orElseThrow();
            var tags = new TreeMap<ServerName, List<String>>();
            snapshot.ownClusterServers().stream()
                    .filter(server -> server.jetstream() == ServerState.JetStream.ENABLED)
                    .filter(server -> snapshot.isInClusterOf(state, server))
                    .forEach(server -> tags.put(server.name(), server.tags()));
            List<ServerName> candidates = Tag.findCandidates(
                    tags.keySet(),
                    tags.keySet().stream().filter(state::hasMember).toList(),
                    state.config().placementTags(),
                    site.topology().backbone().uniqueTag().prefix(),
                    server -> tags.getOrDefault(server, List.of()));
            return state.members().size() + candidates.size() >= awaitedReplicas();
        }
    }
}

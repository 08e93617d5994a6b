package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Examination;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Symptom;
import io.stretchc.recovery.steps.RepairAction;
import io.stretchc.recovery.steps.RepairAction.RescaleConsumers;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ScaleUp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A consumer has a reachable quorum but no leader, or lacks current replicas, until it gets a new Raft group. The peers of
 * a consumer that has moved count the former peers again if all of them are killed soon after the move (2.14.10). And if a
 * deleted consumer returns, a replica that has kept the former Raft log ignores its leader (2.12.15).
 *
 * <p>nats-server refuses to scale a consumer of a work queue or an interest stream, and an election does not help. Such a
 * consumer is left to the operator.
 */
final class StuckConsumerGroup extends Defect {
    static final String WIRE_NAME = "rescale_consumer";
    static final Duration DELAY = Duration.ofSeconds(30);

    StuckConsumerGroup() {
        super(WIRE_NAME, Treatments.RESCALE, DELAY);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.isWait(plan, step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Watch(site);
    }

    /** The health checks report a consumer without a leader, or with too few replicas. */
    @Override
    public List<Symptom> examine(Examination examination) {
        var symptoms = new ArrayList<Symptom>();
        for (StreamState stream : examination.snapshot().streams()) {
            StreamId id = StreamId.of(stream);
            for (ConsumerState consumer : stream.consumers()) {
                List<String> behind = lagsOnSettledStream(consumer, stream, examination.snapshot())
                        ? findPeersWithoutProgress(id, consumer, examination.earlier())
                        : List.of();
                if (!behind.isEmpty()) {
                    symptoms.add(describeSymptom(stream, consumer, behind, examination.snapshot()));
                }
            }
        }
        return symptoms;
    }

    /** Without the tier, the printed commands would leave the consumer with one replica. */
    private static Symptom describeSymptom(
            StreamState stream, ConsumerState consumer, List<String> behind, ClusterSnapshot snapshot) {
        StreamId id = StreamId.of(stream);
        String text = describeLag(stream, consumer, behind);
        boolean lacksTier = snapshot.account(stream.account())
                .filter(account -> !account.tiers().isEmpty() && !account.allowsReplicas(ScaleUp.INTERIM_REPLICAS))
                .isPresent();
        List<RepairAction> remedy = List.of();
        if (stream.config().hasLimitsRetention() && lacksTier) {
            text +=
                    " Its repair has a stage with two replicas. Add a tier R2 to its account, and run this command again.";
        } else if (stream.config().hasLimitsRetention()) {
            remedy = List.of(new RescaleConsumers(id, List.of(consumer.name())));
        }
        return new Symptom(id, consumer.name(), Invariant.IV210, text, remedy);
    }

    @Override
    public Optional<String> explainTimeout(Plan plan, Progress progress, Step step, ClusterSnapshot snapshot) {
        return Stream.ofNullable(step.action().stream())
                .filter(id -> step.action().awaitsReplication())
                .flatMap(id -> id.in(snapshot).stream())
                .filter(stream -> !stream.config().hasLimitsRetention() && isSettled(stream, snapshot))
                .flatMap(stream -> stream.consumers().stream()
                        .flatMap(consumer -> describeObstacle(stream, consumer, snapshot).stream()))
                .findFirst();
    }

    private static Optional<String> describeObstacle(
            StreamState stream, ConsumerState consumer, ClusterSnapshot snapshot) {
        if (consumer.isLeaderless(peer -> Groups.isReachable(peer, snapshot))) {
            return Optional.of(Messages.format("""
                    Consumer `%s` delivers no messages: it has a quorum, but elects no leader. nats-server cannot give it
                    another Raft group. Delete it and create it again; on an interest stream, first save the messages that only
                    it still needs. Then run this command again.""", consumer.name()));
        }
        return lagsOnSettledStream(consumer, stream, snapshot)
                ? Optional.of(describeLag(
                        stream, consumer, findPeersWithoutProgress(StreamId.of(stream), consumer, snapshot)))
                : Optional.empty();
    }

    private static String describeLag(StreamState stream, ConsumerState consumer, List<String> behind) {
        String text = Messages.format("""
                Consumer `%s` has reduced fault tolerance: %s [stays|stay] behind its leader, although the stream is fully
                replicated.""", consumer.name(), behind);
        if (stream.config().hasLimitsRetention()) {
            return text;
        }
        String removal = CliCommands.forOwner("cluster peer-remove -f", List.of(), stream.name(), behind.get(0));
        return text + " It cannot be scaled by itself. Run " + Messages.quoteVerbatim(removal)
                + " in its account, then plan and apply.";
    }

    private static List<String> findPeersWithoutProgress(
            StreamId stream, ConsumerState consumer, ClusterSnapshot earlier) {
        List<Member> before = stream.in(earlier)
                .flatMap(state -> state.consumer(consumer.name()))
                .map(ConsumerState::members)
                .orElse(List.of());
        return consumer.members().stream()
                .filter(peer -> !peer.keepsUp())
                .filter(peer -> before.stream()
                        .anyMatch(same -> same.peer().equals(peer.peer())
                                && same.live().lag() <= peer.live().lag()))
                .map(Member::label)
                .toList();
    }

    /**
     * Returns whether a replica of the consumer is behind, although neither a move, nor a server, nor a replica of the
     * stream can be the reason.
     */
    static boolean lagsOnSettledStream(ConsumerState consumer, StreamState stream, ClusterSnapshot snapshot) {
        Predicate<Member> isReachable = peer -> Groups.isReachable(peer, snapshot);
        return consumer.isCatchingUp(isReachable)
                && consumer.members().stream().allMatch(peer -> peer.name() != null && stream.hasMember(peer.name()))
                && isSettled(stream, snapshot);
    }

    private static boolean isSettled(StreamState stream, ClusterSnapshot snapshot) {
        return stream.live().leader() != null
                && stream.members().size() == stream.config().replicas()
                && stream.members().stream().allMatch(peer -> Groups.isReachable(peer, snapshot) && peer.keepsUp());
    }

    private static Optional<String> findSymptom(ConsumerState consumer, StreamState stream, ClusterSnapshot snapshot) {
        if (consumer.isLeaderless(peer -> Groups.isReachable(peer, snapshot))) {
            return Optional.of("a consumer has a quorum, but no leader");
        }
        if (canGetMissingReplica(consumer, stream)) {
            return Optional.of("a consumer lacks a replica");
        }
        return lagsOnSettledStream(consumer, stream, snapshot)
                ? Optional.of("a consumer has a replica that stays behind")
                : Optional.empty();
    }

    /**
     * On a work queue or an interest stream, the repair of {@link ConsumerBlockedMove} scales the stream instead.
     *
     * <p>A moving stream has its old and its new peers, and its consumers drop the old ones first. Scaling such a consumer
     * up again can give it a lost server as a peer, and then it has no quorum (2.10.27).
     */
    private static boolean canGetMissingReplica(ConsumerState consumer, StreamState stream) {
        int lastingPeers = Math.min(stream.members().size(), stream.config().replicas());
        return consumer.isUnderReplicated(lastingPeers);
    }

    private static final class Watch implements Detector {
        private final RepairSite site;

        /** Those that were stuck in every snapshot since the delay began. Among new consumers, some always have an election. */
        private Set<String> suspects = Set.of();

        Watch(RepairSite site) {
            this.site = site;
        }

        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            var symptoms = new LinkedHashMap<String, String>();
            site.stream()
                    .in(snapshot)
                    .filter(state -> state.config().hasLimitsRetention())
                    .ifPresent(state -> state.consumers().stream()
                            .filter(consumer -> suspects.isEmpty() || suspects.contains(consumer.name()))
                            .forEach(consumer -> findSymptom(consumer, state, snapshot)
                                    .ifPresent(symptom -> symptoms.put(consumer.name(), symptom))));
            suspects = symptoms.keySet();
            String cause = symptoms.values().stream().distinct().collect(Collectors.joining(", and "));
            return suspects.isEmpty()
                    ? List.of()
                    : List.of(Repair.of(cause, new RescaleConsumers(site.stream(), List.copyOf(suspects))));
        }

        @Override
        public Optional<Repair> findCompletion(ClusterSnapshot snapshot) {
            return UnrestoredConsumer.finishScaling(site, site.stream(), snapshot);
        }
    }
}

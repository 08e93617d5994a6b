package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Examination;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Symptom;
import io.stretchc.recovery.steps.RepairAction.RescaleConsumers;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A consumer has a peer that its stream has left, so that replica can never start. A consumer that moves while peers are
 * removed from its stream can propose one of them again (2.10.27, 2.12.15). If that is a lost server, the defect shows only
 * when it has left the meta group, which a failover does after its waits. {@link ConsumerBlockedMove} and
 * {@link MissingReplica} scale a work queue or an interest stream instead of its consumer.
 */
final class StrayConsumerReplica extends Defect {
    static final String CAUSE = "a consumer has a peer that the stream has left";

    /** The consumers of a stream that loses a peer follow it within this time. */
    private static final Duration DELAY = Duration.ofSeconds(10);

    private static final int MAX_ATTEMPTS = 3;

    StrayConsumerReplica() {
        super("rescale_consumer", Treatments.RESCALE, DELAY);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.isWaitOrItsVerification(plan, step);
    }

    /** The health checks report a consumer with a surplus peer, but not one whose stray peer has taken the place of another. */
    @Override
    public List<Symptom> examine(Examination examination) {
        ClusterSnapshot snapshot = examination.snapshot();
        return snapshot.streams().stream()
                .filter(stream -> stream.members().size() == stream.config().replicas())
                .flatMap(stream -> stream.findConsumersWithStrayReplica(snapshot).stream()
                        .filter(consumer ->
                                consumer.members().size() <= stream.members().size())
                        .map(consumer -> describe(stream, consumer)))
                .toList();
    }

    private static Symptom describe(StreamState stream, ConsumerState consumer) {
        String text = Messages.format("""
                Consumer `%s` has reduced fault tolerance: it has a peer that the stream has left. Plan and apply, with the
                credentials of its account.""", consumer.name());
        return new Symptom(StreamId.of(stream), consumer.name(), Invariant.IV210, text, List.of());
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Watch(site);
    }

    private static final class Watch implements Detector {
        private final RepairSite site;
        private final Map<StreamId, Integer> attempts = new HashMap<>();

        Watch(RepairSite site) {
            this.site = site;
        }

        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            Stream<StreamState> streams = Scopes.isVerification(site.step())
                    ? snapshot.streams().stream()
                    : site.stream().in(snapshot).stream();
            return Repair.ofAny(
                            CAUSE,
                            streams.flatMap(stream -> findRemedy(stream, snapshot).stream())
                                    .toList())
                    .stream()
                    .toList();
        }

        private Optional<RescaleConsumers> findRemedy(StreamState stream, ClusterSnapshot snapshot) {
            StreamId id = StreamId.of(stream);
            List<ConsumerState> affected = stream.findConsumersWithStrayReplica(snapshot);
            boolean isRepairable = !affected.isEmpty()
                    && stream.config().hasLimitsRetention()
                    && MovingStream.of(stream, site.step(), snapshot).isSettled()
                    && attempts.getOrDefault(id, 0) < MAX_ATTEMPTS
                    && site.probes().hasCredentialsFor(id);
            return isRepairable ? Optional.of(new RescaleConsumers(id, Groups.names(affected))) : Optional.empty();
        }

        @Override
        public boolean isSettling(ClusterSnapshot snapshot) {
            return !detect(snapshot).isEmpty();
        }

        @Override
        public void beforeRemedy(Repair remedy) {
            remedy.actions().stream()
                    .flatMap(action -> Stream.ofNullable(action.stream()))
                    .forEach(stream -> attempts.merge(stream, 1, Integer::sum));
        }
    }
}

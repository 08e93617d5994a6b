package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.ReassignedStreams;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Treatment;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RepairAction.RepeatConsumerDeletion;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A durable consumer that a client has deleted {@linkplain ServerFact#DELETED_CONSUMERS_RETURN exists again}, because its
 * stream was moved or scaled at the same time. It is deleted as soon as it shows: one of its replicas may have kept the
 * former Raft log and hold up the wait, and the proof does not outlast the run's connection.
 */
final class ReturnedConsumer extends Defect {
    /** A client that deletes a consumer to reset it has created it again by then. */
    private static final Duration DELAY = Duration.ofSeconds(1);

    /** At each step. The verification fails for a consumer that is left. */
    private static final int MAX_ATTEMPTS = 3;

    ReturnedConsumer() {
        super(
                "repeat_consumer_deletion",
                Treatment.of(
                        "delete a consumer again that a client has deleted while its stream was moved or scaled",
                        "delete consumers that return after their deletion"),
                DELAY);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        Set<StreamId> reassigned = ReassignedStreams.of(plan);
        return step -> Scopes.isVerification(step)
                ? reassigned.stream().anyMatch(plan::hasCredentialsFor)
                : Scopes.isWait(plan, step) && reassigned.contains(step.action().stream());
    }

    @Override
    public Optional<String> describeUnchecked(Plan plan) {
        return ReassignedStreams.of(plan).isEmpty()
                ? Optional.empty()
                : Optional.of("Not checked: consumers deleted while `apply` is interrupted can return.");
    }

    @Override
    public boolean isBestEffort() {
        return true;
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Watch(
                site, Scopes.isVerification(site.step()) ? ReassignedStreams.of(site.plan()) : Set.of(site.stream()));
    }

    private static final class Watch implements Detector {
        private final RepairSite site;
        private final Set<StreamId> streams;
        private final Map<Action, Integer> attempts = new HashMap<>();

        Watch(RepairSite site, Set<StreamId> streams) {
            this.site = site;
            this.streams = streams;
        }

        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            List<RepeatConsumerDeletion> deletions = site.probes().findUndoneDeletions(streams, snapshot).stream()
                    .filter(deletion -> attempts.getOrDefault(deletion, 0) < MAX_ATTEMPTS)
                    .toList();
            return Repair.ofAny("a consumer that a client has deleted exists again, and is unused", deletions).stream()
                    .toList();
        }

        @Override
        public boolean isSettling(ClusterSnapshot snapshot) {
            return !detect(snapshot).isEmpty();
        }

        @Override
        public void beforeRemedy(Repair repair) {
            repair.actions().forEach(action -> attempts.merge(action, 1, Integer::sum));
        }
    }
}

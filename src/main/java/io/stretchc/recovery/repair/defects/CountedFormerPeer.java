package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.context.EnlargedGroups;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.maintenance.RepairPlanner;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.PlannedRepair;
import io.stretchc.recovery.repair.PlannedRepair.Urgency;
import io.stretchc.recovery.repair.Probes.NoAnswerException;
import io.stretchc.recovery.repair.ProbingDetector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.RepairAction.ResendConfig;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A stream or consumer has an {@linkplain EnlargedGroup enlarged Raft group}, until its configuration is sent again. */
final class CountedFormerPeer extends Defect {
    CountedFormerPeer() {
        super("resend_stream_config", Treatments.RESEND, Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.isVerification(step);
    }

    @Override
    public boolean isBestEffort() {
        return true;
    }

    @Override
    public Detector watch(RepairSite site) {
        return new ProbingDetector(site) {
            @Override
            protected Optional<Repair> probe(ClusterSnapshot snapshot) throws NoAnswerException {
                return Repair.ofAny(
                        "a Raft group still counts a former peer, which reduces its fault tolerance",
                        site.probes().withEnlargedGroups(snapshot).streams().stream()
                                .flatMap(stream -> stream.live().enlargedGroups().stream()
                                        .map(group -> new ResendConfig(StreamId.of(stream), group.consumer())))
                                .toList());
            }

            @Override
            protected String describeQuestion() {
                return "a Raft group still counts a former peer";
            }

            @Override
            protected String describeWayOut() {
                return "Any update by the owner drops that peer, and so does the next plan if a replica can move.";
            }
        };
    }

    @Override
    public Optional<PlannedRepair> findPlannedRepair(PlanningContext context) {
        List<StreamAssessment> streams = EnlargedGroups.findRepairable(context);
        if (streams.isEmpty()) {
            return Optional.empty();
        }
        String cause = Messages.format(
                "Fault tolerance is reduced: Raft groups of %s still count a former peer.",
                streams.stream().map(StreamAssessment::id).toList());
        return Optional.of(new PlannedRepair(Urgency.WHEN_IDLE, cause, () -> new Reassignment(context, streams)));
    }

    /** Moves a replica where it lacks the account's credentials, and leaves the other streams to its verification. */
    private static final class Reassignment extends RepairPlanner {
        private final List<StreamAssessment> enlargedStreams;

        Reassignment(PlanningContext context, List<StreamAssessment> enlargedStreams) {
            super(context);
            this.enlargedStreams = enlargedStreams;
        }

        @Override
        protected void addRepair() {
            dropFormerPeersByMoves(enlargedStreams);
            awaitStreams(
                    enlargedStreams.stream().filter(stream -> context.hasCredentialsFor(stream.id())),
                    "A Raft group of the stream counts a former peer. The verification resends its configuration, which"
                            + " drops that peer.");
        }

        @Override
        protected boolean repairsInVerification() {
            return true;
        }

        @Override
        protected String describeStrategy() {
            return "Raft groups get their assigned peers again, so that their quorum no longer counts a former one.";
        }
    }
}

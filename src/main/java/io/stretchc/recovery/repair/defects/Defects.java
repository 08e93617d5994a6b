package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Examination;
import io.stretchc.recovery.repair.PlannedRepair;
import io.stretchc.recovery.repair.Symptom;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.Optional;

/** The registry of defects. The planner finds and announces repairs in it, and the executor knows no others. */
public final class Defects {
    /** At one step, and among repair plans, an earlier defect is repaired first. */
    public static final List<Defect> ALL = List.of(
            new LeaderBehind(),
            new UnwritableReplica(),
            new DamagedReplica(),
            new UnjoinedServer(),
            new MissedDeletions(),
            new StalledLeader(),
            new DroppedNewPeer(),
            new MoveToLostServers(),
            new BlockedTenantMove(),
            new UnrestoredConsumer(),
            new RewoundConsumer(),
            new LostConsumer(),
            new UnrecordedTerm(),
            new MissingReplica(),
            new UnacquaintedPeers(),
            new LingeringOldPeers(),
            new ReturnedConsumer(),
            new StuckConsumerGroup(),
            new StrayConsumerReplica(),
            new IncompleteInterestReplica(),
            new UndercountedPeers(),
            new CountedFormerPeer(),
            new HiddenOldPeers(),
            new ConsumerBlockedMove(),
            new RejoinedServer(),
            new LeaderWithoutQuorum(),
            new OutrunSurvivor(),
            new ExpiredRescue(),
            new UndoneLeaderMove());

    private Defects() {}

    /** Returns the defects that a run of the plan can repair. */
    public static List<Defect> repairableBy(Plan plan) {
        return ALL.stream()
                .filter(defect -> !ApprovalLimits.areExact(plan))
                .filter(defect -> plan.steps().stream().anyMatch(defect.scopeIn(plan)))
                .toList();
    }

    /** Returns a few words for each kind of repair that a run of the plan can make. */
    public static List<String> summarize(Plan plan) {
        return repairableBy(plan).stream()
                .flatMap(defect -> defect.summary().stream())
                .distinct()
                .toList();
    }

    /** Returns a short sentence that lists every repair that a run of the plan can make; empty if there is none. */
    public static Optional<String> announceBriefly(Plan plan) {
        return toSentence("Possible repairs: ", summarize(plan));
    }

    /** Does the same as {@link #announceBriefly}, with the details of each repair. */
    public static Optional<String> announce(Plan plan) {
        return toSentence(
                "If the cluster is stuck, `apply` may also: ",
                repairableBy(plan).stream().map(Defect::treatment).distinct().toList());
    }

    /** Returns a sentence for each defect that a run of the plan can cause without noticing. */
    public static List<String> describeUnchecked(Plan plan) {
        return ALL.stream()
                .flatMap(defect -> defect.describeUnchecked(plan).stream())
                .toList();
    }

    private static Optional<String> toSentence(String introduction, List<String> repairs) {
        return repairs.isEmpty() ? Optional.empty() : Optional.of(introduction + String.join("; ", repairs) + ".");
    }

    /** Returns the most urgent of the repairs that need a plan. */
    public static Optional<PlannedRepair> findPlannedRepair(PlanningContext context) {
        return ALL.stream()
                .flatMap(defect -> defect.findPlannedRepair(context).stream())
                .findFirst();
    }

    /** Returns the symptoms that an examination shows. */
    public static List<Symptom> examine(Examination examination) {
        return ALL.stream()
                .flatMap(defect -> defect.examine(examination).stream())
                .toList();
    }

    /** Explains the timeout of a step, if a defect does. */
    public static Optional<String> explainTimeout(Plan plan, Progress progress, Step step, ClusterSnapshot snapshot) {
        return ALL.stream()
                .flatMap(defect -> defect.explainTimeout(plan, progress, step, snapshot).stream())
                .findFirst();
    }
}

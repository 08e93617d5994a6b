package io.stretchc.application.apply;

import io.stretchc.language.diag.FailureReason;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.release.Technique;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The {@code plan} command that {@code apply} suggests when a plan cannot be applied any more.
 *
 * @param topology the topology file
 * @param progress the progress of the plan, including that of this run
 */
record ReplanCommand(ApplyOptions options, Plan plan, Path topology, Progress progress) {
    /** After these failures, the goal of the plan still stands. */
    private static final Set<FailureReason> NEED_SAME_GOAL = Set.of(
            Reason.PLAN_STALE,
            Reason.BEYOND_APPROVAL,
            Reason.STREAM_SETTINGS_CHANGED,
            Reason.BACKUP_CHANGED,
            Reason.UNPLANNED_LOSS,
            Reason.STREAM_HALTED,
            Reason.REQUIRED_REPLICA_LOST);

    /** After these, the cluster needs something else first, which {@code plan} finds by itself. */
    private static final Set<FailureReason> NEED_NEXT_PLAN =
            Set.of(Reason.LEADER_BEHIND_REPLICA, Reason.REQUIRED_SERVER_REMOVED, Reason.REMOVED_SERVER_REJOINED);

    /** Returns the message of a failure, followed by the command if its remedy is a new plan. */
    String appendTo(ApplyFailure failure) {
        Optional<FailureReason> reason = failure.failureReason();
        if (reason.filter(NEED_SAME_GOAL::contains).isPresent()) {
            return failure.getMessage() + forSameGoal();
        }
        return failure.getMessage() + (reason.filter(NEED_NEXT_PLAN::contains).isPresent() ? format(List.of()) : "");
    }

    /** Does the same for the plan of a stage, whose whole plan is partly applied or may be. */
    String appendForAllStagesTo(ApplyFailure failure) {
        boolean needsPlan = failure.failureReason()
                .filter(reason -> NEED_SAME_GOAL.contains(reason) || NEED_NEXT_PLAN.contains(reason))
                .isPresent();
        return failure.getMessage() + (needsPlan ? forAllStages(options, topology) : "");
    }

    /** Returns the command that replaces a plan with stages. It keeps the file, which may still have to be resumed. */
    static String forAllStages(ApplyOptions options, Path topology) {
        return " If you used `--from` or `--lost`, add it again."
                + new PlanCommandLine(options, topology, /* hasBegun= */ true).format(List.of());
    }

    /** Returns the command that creates this plan again, on a line of its own. */
    String forSameGoal() {
        Scenario scenario = plan.scenario();
        var arguments = new ArrayList<>(scenario.accept(new ScenarioArguments()));
        Technique technique = plan.strategy().technique();
        if (technique != null && technique != Technique.bestOn(plan.version())) {
            arguments.addAll(List.of("--technique", technique.toString()));
        }
        if (options.backups() != null && scenario.recovers()) {
            arguments.addAll(List.of("--backups", options.backups()));
        }
        return describeUnrecordedOptions() + format(arguments);
    }

    /** A plan does not record whether it was created with these options. */
    private String describeUnrecordedOptions() {
        Scenario scenario = plan.scenario();
        if (scenario instanceof Scenario.Converge change
                && !change.restart().isEmpty()
                && change.settings().isEmpty()) {
            return " If you used `--from` or `--restart`, add it again.";
        }
        return scenario.changesTopology() || !scenario.former().isEmpty() ? " If you used `--from`, add it again." : "";
    }

    private String format(List<String> arguments) {
        return new PlanCommandLine(options, topology, progress.hasAnyCall()).format(arguments);
    }
}

package io.stretchc.application.mirroring;

import io.stretchc.application.apply.ApplyOptions;
import io.stretchc.application.apply.ApplyRun;
import io.stretchc.application.apply.StagePlanRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.SitePlanner;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies the plans of single sites, each as an ordinary run of {@code apply}. */
final class SitePlanRuns {
    private final Console console;
    private final ApplyOptions options;
    private final StagedPlan stages;
    private final MirroredFile file;
    private final String journalName;
    private Consent consent = Consent.BY_ID;
    private @Nullable Stage withFailedChecks;

    /**
     * Prepares the runs.
     *
     * @param journalName that of the whole plan; the journals of the sites begin with it
     */
    SitePlanRuns(Console console, ApplyOptions options, StagedPlan stages, MirroredFile file, String journalName) {
        this.console = console;
        this.options = options;
        this.stages = stages;
        this.file = file;
        this.journalName = journalName;
    }

    /** Passes on what the operator has attested. */
    void setConsent(Consent given) {
        consent = given;
    }

    /** Returns whether the plan of this stage has run to its end, and its verification has failed. */
    boolean hasFailedChecks(Stage stage) {
        return stage.equals(withFailedChecks);
    }

    void apply(Stage stage) throws ApplyFailure, QueryFault, RecorderFault {
        Optional<Plan> found = stage.plan() == null ? planNow(stage) : Optional.of(stage.plan());
        if (found.isEmpty()) {
            return;
        }
        Plan plan = found.get();
        var whole = new StagePlanRun.Whole(console, options, file.name(), journalName, consent);
        ExitCode code;
        try {
            code = new StagePlanRun(whole, stage, plan).apply(ApplyRun.StartListener.NONE);
        } catch (ApplyFailure e) {
            code = console.fail(ExitCode.of(e), e.getMessage());
        }
        if (code != ExitCode.OK) {
            withFailedChecks = code == ExitCode.DIFFERENT ? stage : null;
            throw new ApplyFailure(
                    code == ExitCode.REFUSED ? ApplyFailure.Kind.REFUSED : ApplyFailure.Kind.STOPPED,
                    ApplyFailure.Reason.STAGE_FAILED,
                    Messages.format("""
                            the plan of site `%s` has not finished, so the later stages were not run

                            The messages above have the cause.""", stage.site()));
        }
        boolean mayHaveLeftDenial = stage.kind() == Stage.Kind.CHANGE_SITE
                && !stage.view().deniesWrites()
                && !stages.isContinued(stage)
                && !plan.scenario().changesTopology()
                && !(plan.scenario() instanceof Scenario.Upgrade);
        if (mayHaveLeftDenial && !options.dryRun() && planner().deniesWrites(stage.site())) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.STAGE_FAILED, """
                    site `%s` still denies writes, because it needed another change first

                    The later stages were not run. Create a new plan.""", stage.site());
        }
    }

    private SitePlanner planner() {
        return new LiveSitePlanner(console, options.connection(), file, SiteGoal.RECOMMENDED, Set.of());
    }

    /** Creates the plan of a site that was stopped when the whole plan was created. */
    private Optional<Plan> planNow(Stage stage) throws ApplyFailure, QueryFault {
        PlanResult result = planner().plan(stage.view());
        if (result instanceof PlanResult.Refused refused) {
            Refusal first = refused.reasons().get(0);
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.STAGE_FAILED, """
                    cannot plan the changes of site `%s`

                    %s %s""", stage.site(), first.problem(), first.remedy());
        }
        Optional<Plan> plan =
                result instanceof PlanResult.Planned planned ? Optional.of(planned.plan()) : Optional.empty();
        if (plan.filter(Plan::needsApprovalById).isPresent()) {
            throw ApplyFailure.refused(ApplyFailure.Reason.IRREVERSIBLE_STEPS_NEED_ID, """
                    site `%s` needs changes that the approval does not cover

                    No further changes were made. Create a new plan.""", stage.site());
        }
        return plan;
    }
}

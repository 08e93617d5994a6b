package io.stretchc.application.apply;

import io.stretchc.application.session.Comparisons;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.PlanFile;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Applies the plan of one stage as an ordinary run of {@code apply}, with a journal beside that of the whole plan. */
public final class StagePlanRun {
    private final Console console;
    private final ApplyOptions options;
    private final ApplicablePlan.OfCluster plan;
    private final Path journal;
    private final ApplyRun run;

    /**
     * The run of the whole plan.
     *
     * @param topology the file that the plan was created from
     * @param journal the name of its journal; those of the stages begin with it
     * @param consent what the operator has approved and attested
     */
    public record Whole(Console console, ApplyOptions options, String topology, String journal, Consent consent) {}

    public StagePlanRun(Whole whole, Stage stage, Plan stagePlan) {
        Console ofSite =
                stage.siteView() == null ? whole.console() : whole.console().withSiteView(stage.view());
        IntermediateConfiguration intermediate = stagePlan.topology().endsIntermediates()
                ? IntermediateConfiguration.NONE
                : stagePlan.topology().intermediate();
        console = intermediate == null ? ofSite : ofSite.withIntermediate(intermediate);
        plan = new ApplicablePlan.OfCluster(stagePlan, new PlanCodec().id(stagePlan), Comparisons.of(console), stage);
        journal = Path.of(whole.journal() + "." + stage.id());
        options = whole.options().forStage(plan, whole.topology(), journal.toString(), whole.consent());
        run = new ApplyRun(console, options, plan);
    }

    /** Refuses what would stop the stage, as far as that can be known before the earlier ones have run. */
    void checkAhead(ApplyRun.Context context) throws ApplyFailure, QueryFault, CredentialsException, RecorderFault {
        try (var unused = JournalFile.empty(journal.toString());
                var target = new ClusterApply(
                        new ApplyRun.Context(console.withoutMessages(), options, unused, context.lockHolder()), plan)) {
            target.checkAhead();
        }
    }

    /** Runs the plan. A run that pauses, or whose verification fails, reports that itself. */
    public ExitCode apply(ApplyRun.StartListener listener) throws ApplyFailure, QueryFault, RecorderFault {
        ExitCode code;
        try {
            code = run.runStage(listener);
        } catch (CredentialsException e) {
            throw QueryFault.login(e.getMessage());
        }
        if (code == ExitCode.OK) {
            archiveJournal();
        }
        return code;
    }

    /** Returns whether the run has stopped because the operator asked for a pause. */
    boolean isPaused() {
        return run.isPaused();
    }

    /** A later plan may have the same stage, as after another {@code --restart}, and must not find it done. */
    private void archiveJournal() throws RecorderFault {
        try {
            if (!options.dryRun() && Files.exists(journal)) {
                AtomicFile.replace(
                        journal,
                        Path.of(journal + "." + PlanFile.runName(console.clock().now(), plan.id())));
            }
        } catch (IOException e) {
            throw new RecorderFault("cannot rename the journal " + Messages.quote(journal));
        }
    }
}

package io.stretchc.application.apply;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.LocalCluster;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.HidingStages;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import io.stretchc.recovery.stages.run.StageLog;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.Trait;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Applies the stages of a plan to one cluster, each as a {@link StagePlanRun}, which takes the lock and verifies its result. */
public final class StagedApply implements ApplyTarget {
    private final ApplyRun.Context context;
    private final Console console;
    private final ApplyOptions options;
    private final JournalFile journal;
    private final ApplicableStages saved;
    private final StagedPlan plan;
    private final boolean isResumed;
    private final PlanTopology source;
    private final StageLog log;
    private final PlacementPlanner placement;
    private MissingStageJournal observed = MissingStageJournal.NOTHING;
    private boolean hasBegun;
    private volatile boolean isReplacing;
    private volatile boolean isInterrupted;

    /** Plans the stage that follows a replacement. */
    public interface PlacementPlanner {
        /** Returns the plan that moves replicas and leaders to their places; empty if they are there. */
        Optional<Plan> plan(Path topologyFile) throws QueryFault;
    }

    public StagedApply(ApplyRun.Context context, ApplicableStages saved, PlacementPlanner placement)
            throws ApplyFailure, CredentialsException {
        this.placement = placement;
        this.context = context;
        this.console = context.console();
        this.options = context.options();
        this.journal = context.journal();
        this.saved = saved;
        this.plan = saved.plan();
        this.isResumed = journal.progress.hasAnyCall();
        this.hasBegun = isResumed;
        this.source = new PlanTopology(console, options, plan.topology(), plan.cluster(), () -> hasBegun);
        this.log = new StageLog(plan, journal::write, console.clock(), console);
        source.find(this::read, this::formatReplanCommand);
    }

    private Optional<PlanTopology.Candidate<LiveTopology>> read(Path file) {
        LiveTopology topology = LiveTopology.load(file.toString(), console);
        return Optional.of(new PlanTopology.Candidate<>(
                topology, topology.topology().backbone().name(), topology.hash()));
    }

    private String formatReplanCommand(Path topology) {
        return ReplanCommand.forAllStages(options, topology);
    }

    @Override
    public Approvable approvable() {
        return saved;
    }

    @Override
    public PlanTopology topologySource() {
        return source;
    }

    /** The plan of each stage chooses its own driver, and asks for the store backups that it needs. */
    @Override
    public BooleanSupplier chooseDriver() {
        return () -> true;
    }

    /** The first stage makes its own checks before it changes anything. */
    @Override
    public Optional<String> check() throws ApplyFailure, QueryFault, CredentialsException, RecorderFault {
        if (!isResumed) {
            observed = MissingStageJournal.observe(context, plan, source.file());
        }
        hasBegun |= observed.showsEarlierRun();
        if (!observed.passed().isEmpty() && observed.restart().isEmpty()) { // That restart says it itself.
            console.say(ClusterApply.JOURNAL_MISSING);
        }
        for (Stage stage : plan.stages()) {
            if (!hasBegun && stage.isForecast()) {
                createRun(stage, Consent.BY_ID).checkAhead(context);
            }
        }
        for (StreamReplacement replacement : plan.replacements()) {
            try (var run = new ReplacementStageRun(context, source.file(), replacement)) {
                run.checkAhead();
            }
        }
        if (options.backupTo() != null && plan.stages().get(0).replacement() != null) {
            throw ApplyFailure.refused(Reason.BACKUP_FAILED, """
                    `--backup-to` cannot be used for a plan that begins with a replacement

                    No changes were made. Run `stretchc backup` first, and then this command without that option.""");
        }
        return Optional.empty();
    }

    private StagePlanRun createRun(Stage stage, Consent consent) {
        return createRun(stage, Objects.requireNonNull(stage.plan()), consent);
    }

    private StagePlanRun createRun(Stage stage, Plan stagePlan, Consent consent) {
        var whole = new StagePlanRun.Whole(console, options, source.file().toString(), journal.name, consent);
        return new StagePlanRun(whole, stage, stagePlan);
    }

    /** Only the next stage finds the state that it needs, so only its plan can be checked in full. */
    @Override
    public void printDryRun() throws ApplyFailure, QueryFault, RecorderFault {
        boolean isNext = observed.restart().isEmpty();
        if (!isNext) {
            checkNext(observed.restart().orElseThrow());
        }
        for (Stage stage : plan.stages()) {
            boolean isDone = isDone(stage);
            console.println(plan.labelOf(stage) + " [" + stage.id() + "]" + (isDone ? ": done in an earlier run" : ""));
            if (isNext && !isDone) {
                checkNext(stage);
                isNext = false;
            }
        }
    }

    private boolean isDone(Stage stage) {
        return journal.progress.isDone(stage.id()) || observed.passed().contains(stage);
    }

    private void checkNext(Stage stage) throws ApplyFailure, QueryFault, RecorderFault {
        StreamReplacement replacement = stage.replacement();
        if (replacement != null) {
            try (var run = new ReplacementStageRun(context, source.file(), replacement)) {
                run.check();
            }
        } else if (stage.plan() != null) {
            apply(stage, createRun(stage, Consent.BY_ID));
        }
    }

    @Override
    public void confirm(Duration approvalTime) {}

    @Override
    public Entry.Opened journalHeader(Instant now) {
        return saved.journalHeader(now);
    }

    @Override
    public List<Entry> reconstructedEntries() {
        return observed.passed().stream()
                .<Entry>map(stage -> new Entry.Done(console.clock().now(), stage.id(), 0, Entry.How.HELD))
                .toList();
    }

    @Override
    public void printStart() {
        console.say(saved.describeStart(hasBegun ? "Resuming" : "Applying", journal.name));
    }

    @Override
    public Engine.End run(Consent consent, @Nullable StepId pauseAfter) throws ApplyFailure, RecorderFault {
        long startNanos = console.clock().nanos();
        if (observed.restart().isPresent()) {
            finishRestart(observed.restart().get(), consent);
        }
        List<Stage> stages = plan.stages();
        for (Stage stage : stages) {
            if (isDone(stage)) {
                log.skip(stage);
                continue;
            }
            Optional<Engine.End> end = runStage(stage, consent, pauseAfter);
            if (end.isPresent()) {
                return end.get();
            }
            if (stage.id().equals(pauseAfter) && !stage.equals(stages.get(stages.size() - 1))) {
                return new Engine.End.Paused(stage.id());
            }
        }
        long millis = Duration.ofNanos(console.clock().nanos() - startNanos).toMillis();
        journal.write(new Entry.Finished(console.clock().now(), millis, 0, List.of()));
        return new Engine.End.Finished(List.of());
    }

    /** The journal gets no call for this, so that a further run looks at the cluster again. */
    private void finishRestart(Stage restart, Consent consent) throws ApplyFailure, RecorderFault {
        try {
            if (createRun(restart, consent).apply(ApplyRun.StartListener.NONE) == ExitCode.OK) {
                observed = MissingStageJournal.observe(context, plan, source.file());
                for (Entry entry : reconstructedEntries()) {
                    journal.write(entry);
                }
            }
        } catch (QueryFault | CredentialsException e) {
            throw new ApplyFailure(ApplyFailure.Kind.STOPPED, Reason.QUERY_FAILED, e.getMessage());
        }
    }

    /** Returns how the run ends if no further stage may follow. */
    private Optional<Engine.End> runStage(Stage stage, Consent consent, @Nullable StepId pauseAfter)
            throws ApplyFailure, RecorderFault {
        long startNanos = log.begin(stage);
        Optional<Engine.End> end;
        try {
            StreamReplacement replacement = stage.replacement();
            if (replacement != null) {
                replaceWhileHidden(stage, replacement, consent);
            }
            Optional<Plan> stagePlan = findPlan(stage);
            end = stagePlan.isPresent()
                    ? runPlan(stage, createRun(stage, stagePlan.get(), consent), pauseAfter)
                    : Optional.empty();
        } catch (QueryFault e) {
            throw new ApplyFailure(
                    hasBegun ? ApplyFailure.Kind.STOPPED : e.kind(), Reason.QUERY_FAILED, e.getMessage());
        }
        if (end.isEmpty()) {
            log.finish(stage, startNanos, "");
        }
        return end;
    }

    /** After a failure that has restored all streams, clients can use them again. A resumed run hides them again. */
    private void replaceWhileHidden(Stage stage, StreamReplacement replacement, Consent consent)
            throws ApplyFailure, QueryFault, RecorderFault {
        HidingStages hiding = HidingStages.around(plan, stage).orElse(null);
        if (hiding != null && isResumed && ask(replacement, ReplacementStageRun::needsHiding)) {
            repeat(hiding.hide(), consent);
        }
        try {
            replace(stage, replacement);
        } catch (ApplyFailure e) {
            if (hiding == null || e.hasReason(Reason.LOCK_HELD)) {
                throw e;
            }
            if (isInterrupted || !reveal(hiding, replacement, consent)) {
                console.say("The replaced streams stay hidden from clients until the plan is finished.");
            }
            throw e;
        }
    }

    private boolean reveal(HidingStages hiding, StreamReplacement replacement, Consent consent) throws RecorderFault {
        try {
            if (!hiding.canEndEarly() || !ask(replacement, ReplacementStageRun::areAllStreamsComplete)) {
                return false;
            }
            console.say("The replacement has failed. Making the streams available to clients again.");
            repeat(hiding.reveal(), consent);
            return true;
        } catch (ApplyFailure | QueryFault e) {
            console.say("That has failed too: " + e.getMessage());
            return false;
        }
    }

    private boolean ask(StreamReplacement replacement, ReplacementStageRun.Question question) throws QueryFault {
        try (var run = new ReplacementStageRun(context, source.file(), replacement)) {
            return question.holdsFor(run);
        }
    }

    /** Runs a stage out of its turn, from the cluster as it is. The journal of the plan does not count that. */
    private void repeat(Stage stage, Consent consent) throws ApplyFailure, QueryFault, RecorderFault {
        var again = new Stage(stage.id(), stage.kind(), /* view= */ null, stage.plan(), /* isForecast= */ true);
        if (createRun(again, consent).apply(ApplyRun.StartListener.NONE) != ExitCode.OK) {
            throw ApplyFailure.stopped(Reason.STAGE_FAILED, "the verification of `%s` has failed", stage.id());
        }
    }

    private void replace(Stage stage, StreamReplacement replacement) throws ApplyFailure, QueryFault, RecorderFault {
        try (var run = new ReplacementStageRun(context, source.file(), replacement)) {
            run.apply(
                    () -> {
                        recordStart(stage);
                        isReplacing = true;
                    },
                    () -> isInterrupted);
        } finally {
            isReplacing = false;
        }
    }

    private Optional<Plan> findPlan(Stage stage) throws ApplyFailure, QueryFault {
        if (stage.plan() != null || stage.replacement() != null) {
            return Optional.ofNullable(stage.plan());
        }
        if (plan.deploysTopology()) {
            try {
                recordInLab(); // A lab is compared with the topology that it has recorded.
            } catch (CredentialsException e) {
                throw QueryFault.login(e.getMessage());
            }
        }
        Optional<Plan> found = placement.plan(source.file());
        if (found.filter(moves -> options.exact() || moves.needsApprovalById() || !movesOnly(moves))
                .isPresent()) {
            throw ApplyFailure.stopped(Reason.BEYOND_APPROVAL, """
                    the cluster needs changes that the approval does not cover

                    The streams are replaced. Create a new plan.""");
        }
        return found;
    }

    private static boolean movesOnly(Plan moves) {
        return moves.steps().stream()
                .map(Step::action)
                .noneMatch(action -> action.is(Trait.NEEDS_DRIVER)
                        || action.is(Trait.CREATES_STREAM)
                        || !action.settingChanges().isEmpty());
    }

    private Optional<Engine.End> runPlan(Stage stage, StagePlanRun run, @Nullable StepId pauseAfter)
            throws ApplyFailure, QueryFault, RecorderFault {
        ExitCode code = apply(stage, run);
        if (run.isPaused()) {
            return Optional.of(new Engine.End.Paused(Objects.requireNonNull(pauseAfter)));
        }
        if (code == ExitCode.DIFFERENT
                && plan.stages().indexOf(stage) == plan.stages().size() - 1) {
            return Optional.of(new Engine.End.Finished(List.of("The verification of the last stage has failed.")));
        }
        if (code != ExitCode.OK) {
            throw ApplyFailure.stopped(Reason.STAGE_FAILED, """
                    the verification of stage %s has failed, so the later stages were not run

                    Fix the failed checks above, then run this command again.""", plan.stages().indexOf(stage) + 1);
        }
        return Optional.empty();
    }

    /** From now on the plan counts as partly applied, so that {@code plan} does not replace its file. */
    private void recordStart(Stage stage) throws RecorderFault {
        journal.write(new Entry.Call(console.clock().now(), stage.id(), "apply the plan of the stage"));
        hasBegun = true;
    }

    /** The failure of a stage has its remedy. After an earlier change, even a refusal means that the plan has stopped part-way. */
    @CanIgnoreReturnValue
    private ExitCode apply(Stage stage, StagePlanRun run) throws ApplyFailure, QueryFault, RecorderFault {
        try {
            return run.apply(() -> recordStart(stage));
        } catch (ApplyFailure e) {
            if (plan.stages().indexOf(stage) > 0) {
                console.say(plan.labelOf(stage) + ": not finished. The stages before it are done.");
            }
            throw new ApplyFailure(
                    hasBegun && !options.dryRun() ? ApplyFailure.Kind.STOPPED : e.kind(),
                    Reason.STAGE_FAILED,
                    e.getMessage());
        }
    }

    /** A replacement first opens the stream that it has parked. */
    @Override
    public boolean interrupt() {
        isInterrupted = true;
        return isReplacing;
    }

    @Override
    public Optional<String> describeInterruption() {
        return isReplacing ? Optional.of("Publishers and consumers of the stream may be waiting.") : Optional.empty();
    }

    @Override
    public void printFinished(List<String> violations) {
        String stages = Messages.format(
                "%s of %s stages done", plan.stages().size(), plan.stages().size());
        if (violations.isEmpty()) {
            console.say("Apply complete: " + stages + ".");
        } else {
            new FailedChecks(violations).printAsResult(console, stages);
        }
    }

    @Override
    public void complete() {
        console.say("Next: stretchc status " + options.commandArguments(source.file()));
    }

    /** A replacement may have been all that the topology needed, so that no plan of a stage has recorded it. */
    private void recordInLab() throws ApplyFailure, CredentialsException {
        Console quiet = console.withoutMessages();
        LiveTopology topology = LiveTopology.load(source.file().toString(), quiet, options.connection());
        LocalCluster lab = topology.localCluster().orElse(null);
        if (lab == null) {
            return;
        }
        try {
            lab.beginChange(quiet, topology, source.file());
            lab.completeChange(quiet, topology, source.file());
        } catch (LocalServerException e) {
            throw ApplyFailure.stopped(Reason.LAB_FAILED, "%s", e.getMessage());
        }
    }

    @Override
    public String explain(ApplyFailure failure) {
        boolean needsPlan = failure.hasReason(Reason.BEYOND_APPROVAL)
                || failure.hasReason(Reason.PLAN_STALE)
                || failure.hasReason(Reason.STREAM_SETTINGS_CHANGED);
        return failure.getMessage() + (needsPlan ? formatReplanCommand(source.file()) : "");
    }

    @Override
    public void close() {}
}

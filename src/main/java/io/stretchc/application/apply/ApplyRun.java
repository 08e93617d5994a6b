package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.nats.ClusterLock;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.ShutdownHook;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StepId;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * One run of {@code apply}, from its options to its exit code, for one cluster or for mirrored ones.
 *
 * <ol>
 *   <li>Open the journal, and find the topology of the plan.
 *   <li>Check what needs no cluster, such as the approval options.
 *   <li>Take the locks, and refuse if the cluster has changed beyond the limits of the approval.
 *   <li>Obtain the operator's consent.
 *   <li>Run the plan, and report the result of its verification.
 * </ol>
 */
public final class ApplyRun {
    /** If the approval took longer, the checks that it relies on are made again. */
    public static final Duration MAX_CHECK_AGE = Duration.ofSeconds(1);

    /** How long an interrupted process waits for its run to undo something. */
    private static final Duration UNDO_TIMEOUT = Duration.ofMinutes(2);

    private final Console console;
    private final ApplyOptions options;
    private final ApplicablePlan plan;
    private final RunIdentity identity;
    private final CountDownLatch ended = new CountDownLatch(1);

    private StartListener listener = StartListener.NONE;
    private boolean isPaused;

    /** What a run gives to its {@link ApplyTarget}. */
    public record Context(Console console, ApplyOptions options, JournalFile journal, ClusterLock.Holder lockHolder) {}

    public ApplyRun(Console console, ApplyOptions options, ApplicablePlan plan) {
        this.console = console;
        this.options = options;
        this.plan = plan;
        this.identity = RunIdentity.create(console);
    }

    /** Checks whether a plan that has succeeded was all that its topology needs. */
    @FunctionalInterface
    public interface FollowUp {
        FollowUp NONE = topologyFile -> ExitCode.OK;

        ExitCode check(Path topologyFile) throws QueryFault;
    }

    /** Is told when a run has passed its checks, before its first step. */
    @FunctionalInterface
    public interface StartListener {
        StartListener NONE = () -> {};

        void onStart() throws RecorderFault;
    }

    /** Returns whether the run has stopped because the operator asked for a pause. */
    boolean isPaused() {
        return isPaused;
    }

    /** Runs the plan of a stage, and leaves it to the run of the whole plan to report a failure. */
    ExitCode runStage(StartListener onStart) throws ApplyFailure, QueryFault, CredentialsException, RecorderFault {
        listener = onStart;
        try {
            return openAndApply(FollowUp.NONE);
        } finally {
            ended.countDown();
        }
    }

    public ExitCode run(FollowUp followUp) throws QueryFault, CredentialsException, RecorderFault {
        try {
            return openAndApply(followUp);
        } catch (ApplyFailure e) {
            return console.fail(ExitCode.of(e), e.getMessage());
        } finally {
            ended.countDown();
        }
    }

    private ExitCode openAndApply(FollowUp followUp)
            throws ApplyFailure, QueryFault, CredentialsException, RecorderFault {
        plan.checkFormat();
        if (plan.isEmpty()) {
            approvalOf(plan.approvable(), new Progress()).checkId();
            console.say("Nothing to do: the plan has no steps. The cluster was not contacted.");
            return ExitCode.OK;
        }
        try (var journal = JournalFile.open(options, plan.id(), console.err())) {
            ApplyTarget target =
                    plan.open(new Context(console, options, journal, identity.asLockHolder(console, plan.id())));
            try (target) {
                ExitCode code = checkAndApply(target, journal);
                return code == ExitCode.OK && !options.dryRun()
                        ? followUp.check(target.topologySource().file())
                        : code;
            } catch (ApplyFailure e) {
                throw e.withMessage(target.explain(e));
            }
        }
    }

    private Approval approvalOf(Approvable approvable, Progress progress) {
        return new Approval(console, options, approvable, plan.id(), progress, identity.user());
    }

    private ExitCode checkAndApply(ApplyTarget target, JournalFile journal)
            throws ApplyFailure, RecorderFault, QueryFault, CredentialsException {
        if (reportEarlierCompletion(journal.progress)) {
            return ExitCode.OK;
        }
        Approval approval = approvalOf(target.approvable(), journal.progress);
        BooleanSupplier driverCopies = target.chooseDriver();
        if (!options.dryRun()) {
            approval.checkOptions(driverCopies);
        }
        Optional<String> nothingToDo = target.check();
        if (nothingToDo.isPresent()) {
            console.say("Nothing to do: " + nothingToDo.get());
            return ExitCode.OK;
        }
        if (options.dryRun()) {
            target.printDryRun();
            console.say("Dry run complete. No changes were made.");
            return ExitCode.OK;
        }

        long askedNanos = console.clock().nanos();
        Consent consent = approval.obtainConsent(driverCopies);
        target.confirm(Duration.ofNanos(console.clock().nanos() - askedNanos));
        target.topologySource().saveCopy();
        target.prepare();
        ExitCode code = execute(target, journal, consent);
        if (code != ExitCode.STOPPED) {
            target.complete();
        }
        return code;
    }

    /** Reports an earlier run that finished the plan. Returns whether it left nothing to verify again. */
    private boolean reportEarlierCompletion(Progress progress) {
        Entry.Finished finished = progress.finished().orElse(null);
        if (finished == null) {
            return false;
        }
        Instant end = finished.at().truncatedTo(ChronoUnit.SECONDS);
        if (finished.broken().isEmpty()) {
            console.say("Nothing to do: this plan was already applied at " + end
                    + ". If the cluster needs it again, create a new plan with `-o`.");
            return true;
        }
        console.say("This plan was applied at " + end + ", but these health checks failed. Checking them again.");
        new FailedChecks(finished.broken()).print(console);
        return false;
    }

    private ExitCode execute(ApplyTarget target, JournalFile journal, Consent consent)
            throws ApplyFailure, RecorderFault {
        listener.onStart();
        journalRunStart(target, journal, consent);
        target.printStart();
        String pauseAfter = options.pauseAfter();
        var onExit = new ShutdownHook(() -> handleInterrupt(target, journal), ExitCode.STOPPED.number());
        try {
            return reportEnd(target.run(consent, pauseAfter == null ? null : new StepId(pauseAfter)), target, journal);
        } catch (ApplyFailure e) {
            journal.closeWith(new Entry.Stopped(
                    console.clock().now(), null, e.getMessage(), ExitCode.of(e).number()));
            throw e;
        } catch (RecorderFault e) {
            throw target.restoreWritesWithoutJournal(
                    ApplyFailure.stopped(Reason.JOURNAL_UNWRITABLE, """
                    %s

                    The journal has every change made so far. Fix the cause, then run this command again to
                    resume.""", e.getMessage()));
        } finally {
            onExit.close();
        }
    }

    /** Writes the entries that begin a run. If this fails, the run has not changed anything yet. */
    private void journalRunStart(ApplyTarget target, JournalFile journal, Consent consent)
            throws ApplyFailure, RecorderFault {
        Progress progress = journal.progress;
        boolean isResumed = progress.runs() > 0;
        Instant now = console.clock().now();
        try {
            if (progress.opened().isEmpty()) {
                journal.write(target.journalHeader(now));
            }
            identity.journalStart(journal, consent, target.topologySource().file(), now);
            for (Entry entry : target.reconstructedEntries()) {
                journal.write(entry);
            }
        } catch (RecorderFault e) {
            if (isResumed) {
                throw target.restoreWritesWithoutJournal(
                        ApplyFailure.stopped(Reason.JOURNAL_UNWRITABLE, """
                    %s

                    No further changes were made. Free some disk space, then run this command again to resume.""", e.getMessage()));
            }
            throw new RecorderFault(e.getMessage() + JournalFile.NOTHING_DONE);
        }
    }

    /** Handles Ctrl-C: closing the journal keeps any further call from being made. */
    private void handleInterrupt(ApplyTarget target, JournalFile journal) {
        if (!target.interrupt() || !awaitUndo()) {
            journal.closeWith(new Entry.Stopped(console.clock().now(), null, "interrupted", ExitCode.STOPPED.number()));
            String impact =
                    target.describeInterruption().map(text -> text + " ").orElse("");
            console.say("Apply interrupted. " + impact + "Run this command again to resume.");
        }
        console.err().flush();
    }

    /** Returns whether the run has ended, and so has reported its outcome. */
    private boolean awaitUndo() {
        console.say("Stopping. Wait until the parked streams are open again.");
        console.err().flush();
        try {
            return ended.await(UNDO_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private ExitCode reportEnd(Engine.End end, ApplyTarget target, JournalFile journal) throws RecorderFault {
        if (end instanceof Engine.End.Paused paused) {
            journal.write(new Entry.Stopped(
                    console.clock().now(), paused.after(), "paused, as requested", ExitCode.STOPPED.number()));
            isPaused = true;
            if (!(plan instanceof ApplicablePlan.OfCluster steps) || steps.stage() == null) {
                console.say("Apply paused after step " + Messages.quote(paused.after())
                        + ". To resume, run this command without `--pause-after`.");
            }
            return ExitCode.STOPPED;
        }
        List<String> violations = ((Engine.End.Finished) end).broken();
        target.printFinished(violations);
        return violations.isEmpty() ? ExitCode.OK : ExitCode.DIFFERENT;
    }
}

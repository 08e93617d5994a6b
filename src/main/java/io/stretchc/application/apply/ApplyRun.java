package io.stretchc.application.apply;

import io.stretchc.application.apply.PlanSelection.Decision;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.application.session.LiveStreamContents;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.LocalCluster;
import io.stretchc.application.session.LostServerCheck;
import io.stretchc.application.session.RequiredCredentials;
import io.stretchc.application.session.SplitBrainPreflight;
import io.stretchc.application.session.WriteDenial;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.observe.Observer;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.ShutdownHook;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.flow.MessageForecast;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.ObservedProgress;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.ReplanningEngine;
import io.stretchc.recovery.run.SuccessorJournal;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of {@code apply}, from its options to its exit code.
 *
 * <ol> <li>Open the journal, find the topology of the plan and choose the driver. <li>Check what needs no cluster: the
 * approval options and the backups. <li>Take the cluster lock, and refuse if the cluster is split, the plan is stale beyond its limits or a host is not ready.
 * <li>Obtain the operator's consent, and take a backup if one was requested. <li>Run the {@link ReplanningEngine}, and report the
 * result. </ol>
 */
public final class ApplyRun {
    private static final Logger LOG = LoggerFactory.getLogger(ApplyRun.class);
    private static final int DEFAULT_MOVES = 32;
    private static final int DEFAULT_RECOVERING_GROUPS = 128;
    private static final long BYTES_PER_MEGABYTE = 1_000_000;
    /** If the approval took longer, lost servers may have come back meanwhile, and are probed again. */
    private static final Duration MAX_PROBE_AGE = Duration.ofSeconds(1);

    private final Console console;
    private final ApplyOptions options;
    private final Plan approved;
    private final String planId;
    private final ApplyBackups backups;
    private final TopologyComparison comparison;
    private final RunIdentity identity;

    /** The plan that is in effect when the run begins: the approved one, or a successor from the journal. */
    private Plan plan;

    private Duration approvalTime = Duration.ZERO;

    private boolean isStage;
    /** The entries of an earlier run whose journal is missing; they go into the new journal. */
    private List<Entry> reconstructed = List.of();

    public ApplyRun(Console console, ApplyOptions options, Plan plan, String planId, TopologyComparison comparison) {
        this.comparison = comparison;
        this.console = console;
        this.options = options;
        this.approved = options.exact() && plan.limits() != null ? plan.withLimits(ApprovalLimits.EXACT) : plan;
        this.plan = approved;
        this.planId = planId;
        this.backups = new ApplyBackups(plan, options.backups());

        this.identity = RunIdentity.create(console);
    }

    /** Runs the plan of one mirrored site. The run of the whole plan says what comes next. */
    public ExitCode runAsStage() throws QueryFault, CredentialsException, RecorderFault {
        isStage = true;
        return run();
    }

    public ExitCode run() throws QueryFault, CredentialsException, RecorderFault {
        try {
            if (plan.isEmpty()) {
                new Approval(console, options, new Approvable.OfCluster(plan), planId, new Progress(), identity.user())
                        .checkId();
                console.say("Nothing to do: the plan has no steps. The cluster was not contacted.");
                return ExitCode.OK;
            }
            try (var journal = JournalFile.open(options, planId, console.err())) {
                plan = SuccessorJournal.findCurrentPlan(approved, journal.progress);
                var source = new PlanTopology(chooseSiteView(journal.progress), options, approved, journal.progress);
                LiveTopology topology = source.find();
                try (var hosts = new ApplyHosts(console, plan, topology, source.file());
                        var cluster = new ApplyCluster(
                                options.connection(),
                                console,
                                topology.topology(),
                                plan,
                                backups,
                                identity.asLockHolder(console, planId))) {
                    return checkAndApply(source, hosts, journal, cluster);
                } catch (ApplyFailure e) {
                    return console.fail(
                            ExitCode.of(e),
                            new ReplanCommand(options, approved, source.file(), journal.progress).appendTo(e));
                }
            }
        } catch (ApplyFailure e) {
            return console.fail(ExitCode.of(e), e.getMessage());
        }
    }

    /** A plan that was created for one mirrored site alone must not let that site accept writes. */
    private Console chooseSiteView(Progress progress) throws ApplyFailure, CredentialsException {
        if (isStage || console.siteView() == null) {
            return console;
        }
        if (PlanGoal.of(plan)
                .startRequest()
                .filter(Scenario.Start::deniesWrites)
                .isPresent()) {
            return WriteDenial.impose(console);
        }
        var source = new PlanTopology(console, options, approved, progress);
        LiveTopology topology = source.find();
        return WriteDenial.preserve(console, topology, source.file().toString());
    }

    private ExitCode checkAndApply(PlanTopology source, ApplyHosts hosts, JournalFile journal, ApplyCluster cluster)
            throws ApplyFailure, RecorderFault, QueryFault, CredentialsException {
        LiveTopology topology = hosts.topology();
        Progress progress = journal.progress;
        if (reportEarlierCompletion(progress)) {
            return ExitCode.OK;
        }
        var approval =
                new Approval(console, options, new Approvable.OfCluster(plan), planId, progress, identity.user());
        var drivers = new DriverFactory(console, options, plan, planId, topology, progress);
        ServerRuntime driver = drivers.createDriver();
        drivers.checkCompiledFilesAreCurrent(source.file().toString());
        if (!options.dryRun()) {
            approval.checkOptions(driver::copies);
        }
        backups.verifyPending(plan, progress);

        SortedSet<String> accounts = requiredAccounts(progress);
        cluster.connectAccounts(accounts);
        LostServerCheck lostServers = probeLostServers(topology);
        if (!plan.needsRunningCluster() && takesLock() && !hosts.areLocalProcesses()) {
            cluster.alsoCheck(hosts.lock());
        }
        hosts.checkStartIsSafe();
        ClusterSnapshot snapshot = lockAndObserve(topology, cluster);
        boolean resumesFromJournal = mayHaveChangedCluster(progress);
        var replanner = new LiveReplanner(console, approved, topology, cluster, backups);
        Decision decision = checkPlanFitsCluster(source, replanner, progress, snapshot);
        if (decision instanceof Decision.NothingToDo nothing) {
            console.say("Nothing to do: " + nothing.reason());
            return ExitCode.OK;
        }
        hosts.runPreflight(driver, progress);
        checkCredentials(cluster, accounts, snapshot);
        if (options.dryRun()) {
            printDryRun(decision, snapshot, progress);
            return ExitCode.OK;
        }

        long askedNanos = console.clock().nanos();
        Consent consent = approval.obtainConsent(driver::copies);
        approvalTime = Duration.ofNanos(console.clock().nanos() - askedNanos);
        if (approvalTime.compareTo(MAX_PROBE_AGE) > 0) {
            lostServers = probeLostServers(topology);
        }
        refuseIfLostServerResponds(lostServers, snapshot);
        source.saveCopy();
        if (!resumesFromJournal) {
            takeRequestedBackup(topology, progress, snapshot);
        }

        try {
            Optional<LocalCluster> changedLab = topology.localCluster()
                    .filter(lab -> PlanGoal.of(plan).changesTopology() || !hasAllServers(lab, topology));
            if (changedLab.isPresent()) {
                changedLab.get().beginChange(console, topology, source.file());
            }
            ExitCode code = runEngine(replanner, decision, journal, driver, consent);
            if (code == ExitCode.OK || code == ExitCode.DIFFERENT) {
                if (changedLab.isPresent() && PlanGoal.of(plan).changesEntireTopology()) {
                    changedLab.get().completeChange(console, topology, source.file());
                }
                new StoreBackupCompletion(console, options, approved, driver).run();
                reportOn(plan).printUnfencedServers(topology, source.file());
                if (!isStage) {
                    reportOn(plan).printNextCommand(source.file());
                }
            }
            return code;
        } catch (LocalServerException e) {
            throw ApplyFailure.stopped(Reason.LAB_FAILED, "%s", e.getMessage());
        }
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
        reportOn(plan).printViolations(finished.broken());
        return false;
    }

    private ApplyReport reportOn(Plan reported) {
        return new ApplyReport(console, options, reported);
    }

    private void printDryRun(Decision decision, ClusterSnapshot snapshot, Progress progress) {
        if (decision instanceof Decision.Replace replacement) {
            console.say(
                    "`apply` would use a successor plan within the approval, because " + replacement.reason() + ".");
            reportOn(replacement.successor()).printDryRun(snapshot, new Progress());
        } else {
            reportOn(plan).printDryRun(snapshot, progress);
        }
    }

    private @Nullable StepId pauseAfter() {
        String step = options.pauseAfter();
        return step == null ? null : new StepId(step);
    }

    private boolean takesLock() {
        // A failover holds the lock of the surviving site, and must not wait for that of the lost one.
        return !options.dryRun() && !options.noLock() && !PlanGoal.of(plan).fencesForPromotion();
    }

    /** Takes the cluster lock unless the options say otherwise, refuses a split cluster, and returns a snapshot. */
    private ClusterSnapshot lockAndObserve(LiveTopology topology, ApplyCluster cluster)
            throws ApplyFailure, QueryFault, CredentialsException {
        var splitBrain = new SplitBrainPreflight(
                topology, options.connection().findCredentials(console, topology.topology()), console.clock());
        ClusterSnapshot snapshot = takesLock() ? cluster.look() : cluster.lookWithAccounts();
        if (!plan.needsRunningCluster() && snapshot.servers().isEmpty()) {
            return snapshot;
        }
        if (takesLock()) {
            cluster.lock();
            LOG.debug("Acquired the cluster lock");
            snapshot = cluster.lookWithAccounts(); // the previous holder may have changed the cluster until now
        }
        Optional<String> refusal = splitBrain.findRefusal(snapshot);
        if (refusal.isPresent()) {
            throw ApplyFailure.refused(Reason.SPLIT_BRAIN, "%s", refusal.get());
        }
        return snapshot;
    }

    /**
     * Refuses a stale plan. If the cluster shows an earlier run whose journal is missing, adds that run to the
     * progress.
     */
    private Decision checkPlanFitsCluster(
            PlanTopology source, LiveReplanner replanner, Progress progress, ClusterSnapshot snapshot)
            throws ApplyFailure, QueryFault {
        LiveTopology topology = replanner.topology();
        if (!PlanGoal.of(plan).canBePlannedAgain()) {
            return new Decision.Apply(); // It was checked against the hosts, and each of its steps is safe to repeat.
        }
        boolean resumesFromJournal = mayHaveChangedCluster(progress);
        PlanInput input = replanner.inputFor(snapshot);
        var selection = new PlanSelection(
                comparison,
                plan,
                topology,
                input,
                new StalePlanRefusal(plan, snapshot, options.commandArguments(source.file())));
        var forecast = new MessageForecast(
                input, LiveStreamContents.provider(replanner.cluster().accounts()));
        selection.checkStreams(progress, forecast);
        if (!resumesFromJournal) {
            reconstructed = reconstructProgress(replanner, snapshot);
        }
        LOG.debug("Resumes from the journal: {}; reconstructed entries: {}", resumesFromJournal, reconstructed.size());
        selection.checkConfigurations(progress, Progress.of(reconstructed));
        if (resumesFromJournal) {
            selection.checkResumedRun(progress);
            return new Decision.Apply();
        }
        if (reconstructed.isEmpty()) {
            return selection.checkNewRun(progress, pauseAfter());
        }
        reconstructed.forEach(progress::add);
        selection.checkResumedRun(progress);
        console.say("This plan is partly applied, but its journal is missing. Resuming from the state of the cluster.");
        return new Decision.Apply();
    }

    private void takeRequestedBackup(LiveTopology topology, Progress progress, ClusterSnapshot snapshot)
            throws ApplyFailure, QueryFault {
        String directory = options.backupTo();
        if (directory == null) {
            return;
        }
        var backup = new BackupBeforeApply(console, options.connection(), topology.topology());
        if (mayHaveChangedCluster(progress)) {
            backup.takeUnlessPresent(directory, snapshot);
        } else {
            backup.take(directory, snapshot);
        }
    }

    private List<Entry> reconstructProgress(LiveReplanner replanner, ClusterSnapshot snapshot) {
        return ObservedProgress.reconstruct(
                plan,
                replanner.topology().topology().backbone(),
                snapshot,
                replanner.endCheckFor(plan),
                console.clock().now());
    }

    /** A lab lacks servers of the topology after a new generation of them was declared. */
    private static boolean hasAllServers(LocalCluster lab, LiveTopology topology) {
        return topology.topology()
                .backbone()
                .all()
                .allMatch(declared -> lab.servers().stream()
                        .anyMatch(server -> server.name().equals(declared.name()) && server.role() == declared.role()));
    }

    private LostServerCheck probeLostServers(LiveTopology topology) throws CredentialsException {
        return new LostServerCheck(topology, options.connection().findCredentials(console, topology.topology()));
    }

    /** Refuses while a server that the plan treats as lost responds at its own address, whichever URL was given. */
    private void refuseIfLostServerResponds(LostServerCheck lostServers, ClusterSnapshot snapshot) throws ApplyFailure {
        Optional<String> alive = lostServers.findRefusal(plan, snapshot);
        if (alive.isPresent()) {
            throw ApplyFailure.refused(Reason.LOST_SERVER_RESPONDS, "%s", alive.get());
        }
    }

    /** Returns whether an earlier run may have changed the cluster, and not only its hosts. */
    private boolean mayHaveChangedCluster(Progress progress) {
        return progress.hasAnyRepair()
                || (progress.successors() > 0 && progress.hasAnyCall())
                || plan.steps().stream().anyMatch(s -> !s.action().changesOnlyHosts() && progress.wasCalled(s.id()));
    }

    private ExitCode runEngine(
            LiveReplanner replanner, Decision decision, JournalFile journal, Driver driver, Consent consent)
            throws ApplyFailure, RecorderFault {
        Progress progress = journal.progress;
        journalRunStart(journal, consent);
        reportOn(plan).printStart(planId, progress, journal.name);
        // The update of a leaderless stream returns only after its election, so no call may have to wait for a thread.
        ExecutorService threads = Threads.growingPool("apply");
        var onExit = new ShutdownHook(() -> handleInterrupt(journal), ExitCode.STOPPED.number());
        try {
            var setup = new Engine.Setup(
                    approved,
                    replanner.topology().topology(),
                    replanner.cluster(),
                    driver,
                    journal::write,
                    console.clock(),
                    console,
                    replanner.endCheckFor(approved),
                    consent,
                    Objects.requireNonNullElse(options.moves(), DEFAULT_MOVES),
                    options.moveMegabytes() * BYTES_PER_MEGABYTE,
                    Objects.requireNonNullElse(options.moves(), DEFAULT_RECOVERING_GROUPS));
            var engine = new ReplanningEngine(setup, progress, threads, replanner);
            if (decision instanceof Decision.Replace replacement) {
                engine.continueWith(replacement.successor(), replacement.reason());
            }
            Engine.End end = engine.run(pauseAfter());
            return reportEnd(end, reportOn(engine.currentPlan()), journal);
        } catch (ApplyFailure e) {
            journal.closeWith(new Entry.Stopped(
                    console.clock().now(), null, e.getMessage(), ExitCode.of(e).number()));
            throw e;
        } catch (RecorderFault e) {
            throw ApplyFailure.stopped(Reason.JOURNAL_UNWRITABLE, """
                    %s

                    The journal has every change made so far. Fix the cause, then run this command again to
                    resume.""", e.getMessage());
        } finally {
            threads.shutdownNow();
            onExit.close();
        }
    }

    /** Writes the entries that begin a run. If this fails, the run has not changed anything yet. */
    private void journalRunStart(JournalFile journal, Consent consent) throws ApplyFailure, RecorderFault {
        Progress progress = journal.progress;
        boolean isResumed = progress.runs() > 0;
        Instant now = console.clock().now();
        try {
            if (progress.opened().isEmpty()) {
                journal.write(PlanGoal.of(plan).journalHeader(planId, now));
            }
            identity.journalStart(journal, consent, now);
            for (Entry entry : reconstructed) {
                journal.write(entry);
            }
        } catch (RecorderFault e) {
            if (isResumed) {
                throw ApplyFailure.stopped(Reason.JOURNAL_UNWRITABLE, """
                    %s

                    No further changes were made. Free some disk space, then run this command again to resume.""", e.getMessage());
            }
            throw new RecorderFault(e.getMessage() + JournalFile.NOTHING_DONE);
        }
    }

    /** Handles Ctrl-C: closing the journal keeps any further call from being made. */
    private void handleInterrupt(JournalFile journal) {
        journal.closeWith(new Entry.Stopped(console.clock().now(), null, "interrupted", ExitCode.STOPPED.number()));
        console.say("Apply interrupted. Run this command again to resume.");
        console.err().flush();
    }

    private ExitCode reportEnd(Engine.End end, ApplyReport report, JournalFile journal) throws RecorderFault {
        if (end instanceof Engine.End.Paused paused) {
            journal.write(new Entry.Stopped(
                    console.clock().now(), paused.after(), "paused, as requested", ExitCode.STOPPED.number()));
            console.say("Apply paused after step " + Messages.quote(paused.after())
                    + ". To resume, run this command without `--pause-after`.");
            return ExitCode.STOPPED;
        }
        List<String> violations = ((Engine.End.Finished) end).broken();
        if (!isStage || !violations.isEmpty()) {
            report.printFinished(journal.progress, violations);
        }
        report.logDuration(journal.progress, approvalTime);
        return violations.isEmpty() ? ExitCode.OK : ExitCode.DIFFERENT;
    }

    /** Returns the accounts in which the remaining steps act. */
    private SortedSet<String> requiredAccounts(Progress progress) {
        return RequiredCredentials.accounts(plan.steps().stream()
                .filter(step -> !progress.isDone(step.id()))
                .toList());
    }

    /**
     * Connects to each account. A rejection is tolerated if some server lacks the account: the plan may be adding it.
     */
    private void checkCredentials(ApplyCluster cluster, SortedSet<String> accounts, ClusterSnapshot snapshot)
            throws ApplyFailure, QueryFault {
        LiveAccounts live = cluster.accounts();
        List<String> missing = accounts.stream()
                .filter(account -> !live.hasCredentials(account))
                .map(live::describeMissingCredentials)
                .toList();
        if (!missing.isEmpty()) {
            throw ApplyFailure.refused(
                    Reason.CREDENTIALS_MISSING,
                    "the plan changes streams in accounts without credentials\n\nNo changes were made.\n\n%s%s",
                    missing.stream().map(Messages::toOneLine).collect(Collectors.joining("\n")),
                    PlanGoal.of(plan).changesTopology()
                            ? ""
                            : "\nOr create the plan again on this machine. It then leaves these accounts to their owners.");
        }
        if (snapshot.servers().isEmpty()) {
            return; // The plan starts the cluster.
        }
        for (String account : accounts) {
            try {
                cluster.account(account);
            } catch (QueryFault e) {
                if (snapshot.ownClusterServers().stream().noneMatch(s -> Observer.lacksAccount(s, account))) {
                    throw e;
                }
            }
        }
    }
}

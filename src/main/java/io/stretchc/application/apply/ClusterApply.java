package io.stretchc.application.apply;

import io.stretchc.application.apply.PlanSelection.Decision;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveStores;
import io.stretchc.application.session.LiveStreamContents;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.LocalCluster;
import io.stretchc.application.session.LostServerCheck;
import io.stretchc.application.session.RequiredCredentials;
import io.stretchc.application.session.SplitBrainPreflight;
import io.stretchc.application.session.WriteDenial;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.Observer;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.Threads;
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
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.calls.MovePreflight;
import io.stretchc.recovery.run.outcome.OutcomeCheck;
import io.stretchc.recovery.run.resume.ChangedServers;
import io.stretchc.recovery.run.resume.ObservedProgress;
import io.stretchc.recovery.run.resume.ReplanningEngine;
import io.stretchc.recovery.run.resume.SuccessorJournal;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a plan to one cluster with the {@link ReplanningEngine}. It refuses if the cluster is split, the plan is stale beyond
 * its limits, or a host is not ready.
 */
final class ClusterApply implements ApplyTarget {
    static final String JOURNAL_MISSING =
            "This plan is partly applied, but its journal is missing. Resuming from the state of the cluster.";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterApply.class);
    private static final int DEFAULT_MOVES = 32;
    private static final int DEFAULT_RECOVERING_GROUPS = 128;
    private static final long BYTES_PER_MEGABYTE = 1_000_000;
    private final Console console;
    private final ApplyOptions options;
    private final JournalFile journal;
    private final Progress progress;
    private final Plan approved;
    private final String planId;
    private final boolean isStage;
    private final boolean isOfSite;
    private final boolean isForecast;
    private final ApplyBackups backups;
    private final TopologyComparison comparison;
    private final PlanTopology source;
    private final LiveTopology topology;
    private final PreviousRoutePassword previousRoutePassword;
    private final ApplyHosts hosts;
    private final ApplyCluster cluster;
    private final SafetyCopyDirectory safetyCopies;

    /** The plan that is in effect when the run begins: the approved one, or a successor from the journal. */
    private final Plan plan;

    /** The plan that is in effect when the engine has ended. */
    private Plan lastPlan;

    private Duration approvalTime = Duration.ZERO;
    private Duration serverClockLead = Duration.ZERO;
    private @Nullable ServerRuntime chosenDriver;
    private @Nullable Checked checked;
    private Optional<LocalCluster> changedLab = Optional.empty();

    /** The entries of an earlier run whose journal is missing; they go into the new journal. */
    private List<Entry> reconstructed = List.of();

    /** What {@link #check} has found. */
    private record Checked(
            ClusterSnapshot snapshot, Decision decision, LostServerCheck lostServers, boolean resumesFromJournal) {}

    ClusterApply(ApplyRun.Context context, ApplicablePlan.OfCluster saved) throws ApplyFailure, CredentialsException {
        this.console = context.console();
        this.options = context.options();
        this.journal = context.journal();
        this.progress = journal.progress;
        this.comparison = saved.comparison();
        this.planId = saved.id();
        this.isStage = saved.stage() != null;
        this.isOfSite = saved.isOfSite();
        this.isForecast = saved.isForecast();
        this.approved = options.exact() ? saved.plan().withLimits(ApprovalLimits.EXACT) : saved.plan();
        this.backups = new ApplyBackups(saved.plan(), options.backups());
        this.plan = SuccessorJournal.findCurrentPlan(approved, progress);
        this.lastPlan = plan;
        var search = new ClusterTopology(chooseSiteView(), options, approved, progress);
        LiveTopology found = search.find();
        this.source = search.source();
        this.previousRoutePassword = new PreviousRoutePassword(console, approved, found);
        previousRoutePassword.readFromServer(source.file(), Path.of(options.out()));
        this.hosts = new ApplyHosts(console, plan, found, source.file());
        this.topology = hosts.topology();
        this.cluster =
                new ApplyCluster(options.connection(), console, found.topology(), plan, backups, context.lockHolder());
        this.safetyCopies = new SafetyCopyDirectory(console, options.connection(), found, source.file());
    }

    /** A plan that was created for one mirrored site alone must not let that site accept writes. */
    private Console chooseSiteView() throws ApplyFailure, CredentialsException {
        if (isStage || console.siteView() == null) {
            return console;
        }
        if (PlanGoal.of(plan)
                .startRequest()
                .filter(Scenario.Start::deniesWrites)
                .isPresent()) {
            return WriteDenial.impose(console);
        }
        var search = new ClusterTopology(console, options, approved, progress);
        LiveTopology found = search.find();
        return WriteDenial.preserve(console, found, search.source().file().toString());
    }

    @Override
    public Approvable approvable() {
        return new Approvable.OfCluster(plan);
    }

    @Override
    public PlanTopology topologySource() {
        return source;
    }

    @Override
    public BooleanSupplier chooseDriver() throws ApplyFailure, CredentialsException {
        ServerRuntime driver = drivers().createDriver();
        chosenDriver = driver;
        if (!writesCompiledFiles()) {
            drivers().checkCompiledFilesAreCurrent(source.file().toString());
        }
        return driver::copies;
    }

    private DriverFactory drivers() {
        return new DriverFactory(console, options, plan, planId, topology, progress);
    }

    /** Until such a stage runs, the files are those of another one. Those of the last were checked before the first. */
    private boolean writesCompiledFiles() {
        return console.view().intermediate() != null && drivers().deploysCompiledFiles();
    }

    private ServerRuntime driver() {
        return Objects.requireNonNull(chosenDriver);
    }

    private Checked checked() {
        return Objects.requireNonNull(checked);
    }

    private LiveReplanner replanner() {
        return new LiveReplanner(console, approved, topology, cluster, backups);
    }

    @Override
    public Optional<String> check() throws ApplyFailure, QueryFault, CredentialsException {
        backups.verifyPending(plan, progress);
        SortedSet<String> accounts = requiredAccounts();
        cluster.connectAccounts(accounts);
        LostServerCheck lostServers = probeLostServers();
        if (!plan.needsRunningCluster()
                && takesLock()
                && !hosts.areAbsent()
                && topology.localCluster().isEmpty()) {
            cluster.alsoCheck(hosts.lock());
        }
        hosts.checkStartIsSafe();
        ClusterSnapshot snapshot = lockAndObserve();
        refuseIfEmptied(snapshot);
        boolean resumesFromJournal = mayHaveChangedCluster();
        if (!resumesFromJournal) {
            hosts.checkClusterIsNew(snapshot);
        }
        Decision decision = checkPlanFitsCluster(snapshot);
        if (decision instanceof Decision.NothingToDo nothing) {
            return Optional.of(nothing.reason());
        }
        watchRemovals();
        previousRoutePassword.require(progress);
        if (!writesCompiledFiles()) {
            hosts.runPreflight(driver(), progress);
        }
        checkCredentials(accounts, snapshot);
        checkMovesCanBeCancelled(decision, snapshot);
        if (options.backupTo() == null) { // Otherwise that backup may make the copies needless.
            checkStreamsCanBeSaved(decision, snapshot);
        }
        checked = new Checked(snapshot, decision, lostServers, resumesFromJournal);
        return Optional.empty();
    }

    /** A failover or a promotion must not wait for one stream. Its verification reports the loss. */
    private void refuseIfEmptied(ClusterSnapshot snapshot) throws ApplyFailure {
        Optional<String> refusal = safetyCopies.findRefusal(snapshot);
        if (refusal.isPresent() && !isOfSite && !PlanGoal.of(plan).isFailover()) {
            throw ApplyFailure.refused(Reason.REQUIRED_REPLICA_LOST, "%s", refusal.get());
        }
    }

    /** The plan of a site can be part of a promotion, which must not wait for one stream. */
    private void checkMovesCanBeCancelled(Decision decision, ClusterSnapshot snapshot) throws ApplyFailure, QueryFault {
        if (isOfSite) {
            return;
        }
        var preflight = new MovePreflight(cluster, snapshot);
        StepId pauseAfter =
                Optional.ofNullable(options.pauseAfter()).map(StepId::new).orElse(null);
        Optional<String> refusal = decision instanceof Decision.Replace replacement
                ? preflight.findRefusal(replacement.successor(), new Progress(), pauseAfter)
                : preflight.findRefusal(plan, progress, pauseAfter);
        if (refusal.isPresent()) {
            throw ApplyFailure.refused(Reason.REQUIRED_SERVER_UNREACHABLE, "%s", refusal.get());
        }
    }

    private void checkStreamsCanBeSaved(Decision decision, ClusterSnapshot snapshot) throws ApplyFailure {
        List<Step> pending = decision instanceof Decision.Replace replacement
                ? replacement.successor().steps()
                : plan.steps().stream()
                        .filter(step -> !progress.isDone(step.id()))
                        .toList();
        Optional<String> refusal =
                createSafetyBackups().findRefusal(pending, snapshot, options.moveMegabytes() * BYTES_PER_MEGABYTE);
        if (refusal.isPresent()) {
            throw ApplyFailure.refused(Reason.BACKUP_FAILED, "%s", refusal.get());
        }
    }

    private SafetyBackups createSafetyBackups() {
        return new SafetyBackups(console, options, plan, cluster, safetyCopies, serverClockLead);
    }

    /** A request that is under way when the first server is recorded must not look like a loss, so this begins early. */
    private void watchRemovals() throws QueryFault {
        Optional<ServerName> first = plan.steps().stream()
                .filter(step -> !progress.isDone(step.id()))
                .flatMap(step -> OutcomeCheck.findCheckedServers(plan, step).stream())
                .findFirst();
        if (first.isPresent() && !options.dryRun()) {
            cluster.watchRemovals(first.get());
        }
    }

    private ApplyReport reportOn(Plan reported) {
        return new ApplyReport(console, options, reported);
    }

    @Override
    public void printDryRun() {
        if (checked().decision() instanceof Decision.Replace replacement) {
            console.say(
                    "`apply` would use a successor plan within the approval, because " + replacement.reason() + ".");
            reportOn(replacement.successor()).printDryRun(checked().snapshot(), new Progress());
        } else {
            reportOn(plan).printDryRun(checked().snapshot(), progress);
        }
    }

    /** Refuses while a server that the plan treats as lost responds at its own address, whichever URL was given. */
    @Override
    public void confirm(Duration timeToApprove) throws ApplyFailure, CredentialsException {
        approvalTime = timeToApprove;
        LostServerCheck lostServers = approvalTime.compareTo(ApplyRun.MAX_CHECK_AGE) > 0
                ? probeLostServers()
                : checked().lostServers();
        Optional<String> alive = lostServers.findRefusal(plan, checked().snapshot());
        if (alive.isPresent()) {
            throw ApplyFailure.refused(Reason.LOST_SERVER_RESPONDS, "%s", alive.get());
        }
    }

    @Override
    public void prepare() throws ApplyFailure, QueryFault, CredentialsException {
        if (!checked().resumesFromJournal()) {
            takeRequestedBackup(checked().snapshot());
        }
        if (options.backupTo() != null) {
            checkStreamsCanBeSaved(checked().decision(), checked().snapshot());
        }
        changedLab = topology.localCluster()
                .filter(lab -> PlanGoal.of(plan).changesTopology() || !hasAllServers(lab, topology));
        try {
            if (changedLab.isPresent()) {
                changedLab.get().beginChange(console, topology, source.file());
            }
        } catch (LocalServerException e) {
            throw labFailure(e);
        }
    }

    private static ApplyFailure labFailure(LocalServerException cause) {
        return ApplyFailure.stopped(Reason.LAB_FAILED, "%s", cause.getMessage());
    }

    private boolean takesLock() {
        // A failover holds the lock of the surviving site, and must not wait for that of the lost one.
        return !options.dryRun() && !options.noLock() && !PlanGoal.of(plan).fencesForPromotion();
    }

    /** Takes the cluster lock unless the options say otherwise, refuses a split cluster, and returns a snapshot. */
    private ClusterSnapshot lockAndObserve() throws ApplyFailure, QueryFault, CredentialsException {
        var splitBrain = new SplitBrainPreflight(
                topology, options.connection().findCredentials(console, topology.topology()), console.clock());
        Instant requested = console.clock().now();
        ClusterSnapshot snapshot = takesLock() ? cluster.look() : cluster.lookWithAccounts();
        if (!plan.needsRunningCluster() && snapshot.servers().isEmpty()) {
            return snapshot;
        }
        if (takesLock()) {
            cluster.lock();
            LOG.debug("Acquired the cluster lock");
            requested = console.clock().now();
            snapshot = cluster.lookWithAccounts(); // the previous holder may have changed the cluster until now
        }
        serverClockLead =
                Duration.between(requested, snapshot.latestServerTime().orElse(requested));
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
    private Decision checkPlanFitsCluster(ClusterSnapshot snapshot) throws ApplyFailure, QueryFault {
        LiveReplanner replanner = replanner();
        if (!PlanGoal.of(plan).canBePlannedAgain()) {
            return new Decision.Apply(); // It was checked against the hosts, and each of its steps is safe to repeat.
        }
        boolean resumesFromJournal = mayHaveChangedCluster();
        PlanInput input = replanner.inputFor(snapshot);
        PlanSelection selection = selectionFor(input);
        var forecast = new MessageForecast(
                input, LiveStreamContents.provider(replanner.cluster().accounts()));
        selection.checkStreams(progress, forecast);
        if (isForecast && !resumesFromJournal) {
            return selection.planAfterEarlierStages();
        }
        if (!resumesFromJournal) {
            reconstructed = reconstructProgress(replanner, snapshot);
        }
        LOG.debug("Resumes from the journal: {}; reconstructed entries: {}", resumesFromJournal, reconstructed.size());
        if (!isForecast) { // Earlier stages may have configured its servers.
            selection.checkConfigurations(progress, Progress.of(reconstructed));
        }
        if (resumesFromJournal) {
            selection.checkResumedRun(progress);
            return new Decision.Apply();
        }
        if (reconstructed.isEmpty()) {
            String pauseAfter = options.pauseAfter();
            return selection.checkNewRun(progress, pauseAfter == null ? null : new StepId(pauseAfter));
        }
        reconstructed.forEach(progress::add);
        selection.checkResumedRun(progress);
        console.say(JOURNAL_MISSING);
        return new Decision.Apply();
    }

    private PlanSelection selectionFor(PlanInput input) {
        var refusal = new StalePlanRefusal(plan, input.snapshot(), options.commandArguments(source.file()));
        return new PlanSelection(comparison, plan, topology, input, refusal);
    }

    /**
     * Refuses a later stage before the first one runs, for what these do not change: its compiled files, its credentials, and
     * the old values of the configurations and settings that it replaces.
     */
    void checkAhead() throws ApplyFailure, QueryFault, CredentialsException {
        if (!plan.hasIntermediateConfiguration()) {
            drivers().checkCompiledFilesAreCurrent(source.file().toString());
        }
        previousRoutePassword.require(progress);
        boolean isInstallable = !plan.hasIntermediateConfiguration() || !writesCompiledFiles();
        if (console.view().intermediate() != null && PlanGoal.of(plan).changesTopology() && isInstallable) {
            // The servers must not be left with an intermediate configuration.
            hosts.runPreflightAhead(drivers().createDriver());
        }
        new AccountCredentials(cluster, requiredAccounts()).requirePresent("");
        if (PlanGoal.of(plan).changesTopology()) {
            PlanSelection selection = selectionFor(replanner().inputFor(cluster.look()));
            selection.checkConfigurations(progress, progress);
            selection.checkSettings();
        }
    }

    private void takeRequestedBackup(ClusterSnapshot snapshot) throws ApplyFailure, QueryFault {
        String directory = options.backupTo();
        if (directory == null) {
            return;
        }
        var backup = new BackupBeforeApply(console, options.connection(), topology.topology());
        if (mayHaveChangedCluster()) {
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

    private LostServerCheck probeLostServers() throws CredentialsException {
        return new LostServerCheck(topology, options.connection().findCredentials(console, topology.topology()));
    }

    /** Returns whether an earlier run may have changed the cluster, and not only its hosts. */
    private boolean mayHaveChangedCluster() {
        return progress.hasAnyRepair()
                || (progress.successors() > 0 && progress.hasAnyCall())
                || plan.steps().stream().anyMatch(s -> !s.action().changesOnlyHosts() && progress.wasCalled(s.id()));
    }

    @Override
    public Entry.Opened journalHeader(Instant now) {
        return PlanGoal.of(plan).journalHeader(planId, now);
    }

    @Override
    public List<Entry> reconstructedEntries() {
        return reconstructed;
    }

    @Override
    public void printStart() {
        reportOn(plan).printStart(planId, progress, journal.name);
    }

    @Override
    public Engine.End run(Consent consent, @Nullable StepId pauseAfter) throws ApplyFailure, RecorderFault {
        if (writesCompiledFiles()) {
            drivers().writeCompiledFiles(source.file().toString());
        }
        LiveReplanner replanner = replanner();
        boolean isRecorded = !isStage && !options.file().equals("-") && ChangedServers.areAffectedBy(plan);
        var unfinished = new UnfinishedApply(console, topology, source.file());
        if (isRecorded) {
            unfinished.record(options, journal.name, source.file(), checked().snapshot());
        }
        // The update of a leaderless stream returns only after its election, so no call may have to wait for a thread.
        ExecutorService threads = Threads.growingPool("apply");
        try {
            var setup = new Engine.Setup(
                    approved,
                    topology.topology(),
                    cluster,
                    driver(),
                    journal::write,
                    console.clock(),
                    console,
                    replanner.endCheckFor(approved),
                    consent,
                    Objects.requireNonNullElse(options.moves(), DEFAULT_MOVES),
                    options.moveMegabytes() * BYTES_PER_MEGABYTE,
                    Objects.requireNonNullElse(options.moves(), DEFAULT_RECOVERING_GROUPS),
                    createSafetyBackups());
            var engine = new ReplanningEngine(setup, progress, threads, replanner);
            if (checked().decision() instanceof Decision.Replace replacement) {
                engine.continueWith(replacement.successor(), replacement.reason());
            }
            Engine.End end;
            try {
                end = engine.run(pauseAfter);
            } finally {
                lastPlan = engine.currentPlan();
            }
            if (isRecorded && end instanceof Engine.End.Finished) {
                unfinished.forget();
            }
            return end;
        } finally {
            threads.shutdownNow();
        }
    }

    @Override
    public void printFinished(List<String> violations) {
        if (!isStage || !violations.isEmpty()) {
            reportOn(lastPlan).printFinished(progress, violations);
        }
        reportOn(lastPlan).logDuration(progress, approvalTime);
    }

    @Override
    public void complete() throws ApplyFailure, QueryFault, CredentialsException {
        try {
            if (changedLab.isPresent() && PlanGoal.of(plan).changesEntireTopology()) {
                changedLab.get().completeChange(console, topology, source.file());
            }
        } catch (LocalServerException e) {
            throw labFailure(e);
        }
        new StoreBackupCompletion(console, options, approved, driver())
                .run(new LiveStores(console, topology), checked().snapshot(), source.file());
        reportOn(plan).printUnfencedServers(topology, source.file());
        if (!isStage) {
            reportOn(plan).printNextCommand(source.file());
        }
    }

    @Override
    public String explain(ApplyFailure failure) {
        var replan = new ReplanCommand(options, approved, source.file(), progress);
        String cause = isStage && !isOfSite ? replan.appendForAllStagesTo(failure) : replan.appendTo(failure);
        String message = cause + describeIntermediates();
        return ChangedServers.of(lastPlan, progress)
                .map(servers -> servers.describe(tryToObserve()) + describeRollbackAdvice(servers))
                .filter(text -> !text.isEmpty())
                .map(text -> message + "\n\n" + text)
                .orElse(message);
    }

    private String describeIntermediates() {
        return console.view().intermediate() != null && (isForecast || progress.hasAnyCall())
                ? "\n\nServers may have an intermediate configuration until the plan is finished."
                : "";
    }

    private Optional<ClusterSnapshot> tryToObserve() {
        try {
            return Optional.of(cluster.look());
        } catch (QueryFault e) {
            return Optional.empty();
        }
    }

    /** A mirrored site is rolled back with the whole plan, which has other arguments. */
    private String describeRollbackAdvice(ChangedServers servers) {
        if (!servers.isHalfApplied() || isOfSite || options.file().equals("-")) {
            return "";
        }
        RollbackAdvice back = RollbackAdvice.of(servers, JournalFile.topologyCopyPath(options.file()));
        return "\n" + back.text() + "\n  " + back.command(options.commandArguments(source.file()));
    }

    /** The process is about to exit, and does not wait for a snapshot. */
    @Override
    public Optional<String> describeInterruption() {
        return ChangedServers.of(lastPlan, progress).map(servers -> servers.describe(Optional.empty()));
    }

    @Override
    public void close() {
        try (hosts) {
            cluster.close();
        }
    }

    /** Returns the accounts in which the remaining steps act. */
    private SortedSet<String> requiredAccounts() {
        return RequiredCredentials.accounts(plan.steps().stream()
                .filter(step -> !progress.isDone(step.id()))
                .toList());
    }

    private void checkCredentials(SortedSet<String> accounts, ClusterSnapshot snapshot)
            throws ApplyFailure, QueryFault {
        var credentials = new AccountCredentials(cluster, accounts);
        credentials.requirePresent(
                PlanGoal.of(plan).changesTopology()
                        ? ""
                        : "\nOr create the plan again on this machine. It then leaves these accounts to their owners.");
        if (!snapshot.servers().isEmpty()) { // Otherwise the plan starts the cluster.
            credentials.requireAccepted(account ->
                    snapshot.ownClusterServers().stream().anyMatch(server -> Observer.lacksAccount(server, account)));
        }
    }
}

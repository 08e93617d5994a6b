package io.stretchc.application.mirroring;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.application.apply.AccountCredentials;
import io.stretchc.application.apply.ApplicableStages;
import io.stretchc.application.apply.ApplyOptions;
import io.stretchc.application.apply.ApplyRun;
import io.stretchc.application.apply.ApplyTarget;
import io.stretchc.application.apply.Approvable;
import io.stretchc.application.apply.FailedChecks;
import io.stretchc.application.apply.JournalFile;
import io.stretchc.application.apply.PlanCommandLine;
import io.stretchc.application.apply.PlanTopology;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.diag.FailureReason;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.mirroring.stages.Coordinator;
import io.stretchc.recovery.mirroring.stages.StageJournal;
import io.stretchc.recovery.mirroring.stages.Verification;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.render.mirroring.ApplyOutcome;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies a plan to mirrored clusters with the {@link Coordinator}, and holds the locks of both. The plan of a single site
 * runs as an ordinary {@code apply}, with a journal of its own beside that of the whole plan.
 */
public final class MirroredApply implements ApplyTarget {
    /** After these failures, the goal of the plan still stands, and a new plan can reach it. */
    private static final Set<FailureReason> NEED_SAME_GOAL = Set.of(Reason.PLAN_STALE, Reason.STREAMS_NOT_OPENED);

    private final Console console;
    private final ApplyOptions options;
    private final JournalFile journal;
    private final ApplicableStages saved;
    private final StagedPlan plan;
    private final boolean isResumed;
    private final PlanTopology source;
    private final MirroredFile file;
    private final SiteConnections connections;
    private final SitePlanRuns sitePlans;
    private final LiveSites sites;
    private final Coordinator coordinator;
    private @Nullable Verification verification;

    public MirroredApply(ApplyRun.Context context, ApplicableStages saved) throws ApplyFailure, CredentialsException {
        this.console = context.console();
        this.options = context.options();
        this.journal = context.journal();
        this.saved = saved;
        this.plan = saved.plan();
        this.isResumed = journal.progress.runs() > 0;
        this.source = new PlanTopology(console, options, plan.topology(), plan.cluster(), this::hasBegun);
        this.file = source.find(this::read, this::formatReplanCommand);
        this.connections = new SiteConnections(console, options.connection(), file.topology(), saved.id());
        this.sitePlans = new SitePlanRuns(console, options, plan, file, journal.name);
        var recorder = new StageJournal(journal::write);
        this.sites = new LiveSites(
                console,
                options.connection(),
                file,
                connections,
                new LiveSites.Writes(recorder, sitePlans::apply, journal.name + BackupOwnerFile.DIRECTORY_SUFFIX));
        this.coordinator = new Coordinator(
                new Coordinator.Setup(plan, file.topology(), sites, recorder, console.clock(), console),
                journal.progress);
    }

    private boolean hasBegun() {
        return journal.progress.runs() > 0;
    }

    private Optional<PlanTopology.Candidate<MirroredFile>> read(Path candidate) {
        return TopologyLoader.findMirrored(console, candidate.toString())
                .map(found ->
                        new PlanTopology.Candidate<>(found, found.topology().name(), found.hash()));
    }

    private String formatReplanCommand(Path topology) {
        SiteName lost = plan.lostSite();
        return new PlanCommandLine(options, topology, hasBegun())
                .format(lost == null ? List.of() : List.of("--lost", lost.text()));
    }

    @Override
    public Approvable approvable() {
        return saved;
    }

    @Override
    public PlanTopology topologySource() {
        return source;
    }

    /** The plan of each site chooses its own driver, and asks for the store backups that it needs. */
    @Override
    public BooleanSupplier chooseDriver() {
        return () -> true;
    }

    @Override
    public Optional<String> check() throws ApplyFailure, QueryFault {
        List<SiteName> contacted = Coordinator.contactedSites(plan, file.topology());
        credentialsIn(contacted.get(0)).requirePresent("");
        if (!options.dryRun() && !options.noLock()) {
            connections.setLocking(SiteConnections.Locking.HOLD);
        }
        console.showActivity("Querying the clusters");
        MirroredState state = checkState();
        if (!isResumed) { // A later run may have to open parked streams.
            new DemotionPreflight(console, file.topology(), connections).check(plan);
        }
        if (plan.stages().stream().noneMatch(stage -> stage.kind() == Stage.Kind.CHANGE_SITE)) { // It may change users.
            for (SiteName site : state.sites().keySet()) {
                credentialsIn(site).requireAccepted(account -> false);
            }
        }
        return Optional.empty();
    }

    private AccountCredentials credentialsIn(SiteName site) {
        return new AccountCredentials(
                connections.cluster(site),
                file.topology().streamAccounts().stream().map(AccountName::text).toList());
    }

    @CanIgnoreReturnValue
    private MirroredState checkState() throws ApplyFailure, QueryFault {
        coordinator.checkRoles();
        return coordinator.checkApproval();
    }

    /** Only a first stage finds the state that it was planned for, so only its plan can be checked in full. */
    @Override
    public void printDryRun() throws ApplyFailure, QueryFault, RecorderFault {
        List<Stage> stages = plan.stages();
        for (int i = 0; i < stages.size(); i++) {
            Stage stage = stages.get(i);
            console.println(plan.labelOf(stage) + " [" + stage.id() + "]");
            if (stages.subList(0, i + 1).stream()
                    .allMatch(earlier -> earlier.plan() != null && !earlier.isForecast())) {
                sitePlans.apply(stage);
            }
        }
    }

    @Override
    public void confirm(Duration approvalTime) throws ApplyFailure, QueryFault {
        if (approvalTime.compareTo(ApplyRun.MAX_CHECK_AGE) > 0) {
            coordinator.forgetObservations();
            checkState();
        }
    }

    @Override
    public Entry.Opened journalHeader(Instant now) {
        return saved.journalHeader(now);
    }

    @Override
    public void printStart() {
        console.say(saved.describeStart(isResumed ? "Resuming" : "Applying", journal.name));
    }

    @Override
    public Engine.End run(Consent consent, @Nullable StepId pauseAfter) throws ApplyFailure, RecorderFault {
        sitePlans.setConsent(consent);
        long startNanos = console.clock().nanos();
        try {
            if (!coordinator.run(pauseAfter)) {
                return new Engine.End.Paused(Objects.requireNonNull(pauseAfter));
            }
            Verification result = coordinator.verify();
            verification = result;
            return finish(result.violations(), startNanos);
        } catch (ApplyFailure e) {
            Stage last = plan.stages().get(plan.stages().size() - 1);
            if (!sitePlans.hasFailedChecks(last)) {
                throw e;
            }
            return finish(
                    List.of(Messages.format("The verification of site `%s` has failed.", last.site())), startNanos);
        } finally {
            coordinator.warnings().forEach(warning -> console.say("Warning: " + warning));
        }
    }

    private Engine.End finish(List<String> violations, long startNanos) throws RecorderFault {
        long millis = Duration.ofNanos(console.clock().nanos() - startNanos).toMillis();
        journal.write(new Entry.Finished(console.clock().now(), millis, 0, violations));
        return new Engine.End.Finished(violations);
    }

    /** Only a verification that has passed has seen all streams of the sites, as the outcome needs. */
    @Override
    public void printFinished(List<String> violations) {
        if (violations.isEmpty()) {
            MirroredState end = Objects.requireNonNull(verification).state();
            console.say(new ApplyOutcome(plan, file.topology(), end).describe(options.commandArguments(source.file())));
        } else {
            int stages = plan.stages().size();
            new FailedChecks(violations)
                    .printAsResult(console, Messages.format("%s of %s [stage|stages] done", stages, stages));
        }
    }

    @Override
    public void complete() {
        if (plan.finalRoles().isPresent()) { // Otherwise the outcome has named `plan`.
            String command = plan.defersChanges() ? "plan " : "status ";
            console.say("Next: stretchc " + command + options.commandArguments(source.file()));
        }
    }

    @Override
    public ApplyFailure restoreWritesWithoutJournal(ApplyFailure failure) {
        return coordinator.restoreWritesWithoutJournal(failure);
    }

    @Override
    public boolean interrupt() {
        return coordinator.interrupt();
    }

    @Override
    public Optional<String> describeInterruption() {
        return plan.stages().stream().anyMatch(stage -> stage.kind() == Stage.Kind.OPEN)
                ? Optional.of("Streams may be parked, and reject writes.")
                : Optional.empty();
    }

    @Override
    public String explain(ApplyFailure failure) {
        return failure.failureReason().filter(NEED_SAME_GOAL::contains).isPresent()
                ? failure.getMessage() + formatReplanCommand(source.file())
                : failure.getMessage();
    }

    @Override
    public void close() {
        sites.keptBackups().close();
        connections.close();
    }
}

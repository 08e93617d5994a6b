package io.stretchc.application.mirroring;

import io.stretchc.application.apply.ApplyOptions;
import io.stretchc.application.apply.Approval;
import io.stretchc.application.apply.JournalFile;
import io.stretchc.application.apply.RunIdentity;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.PlanFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.ShutdownHook;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.mirroring.Coordinator;
import io.stretchc.recovery.mirroring.MirroredPlan;
import io.stretchc.recovery.mirroring.MirroredState;
import io.stretchc.recovery.mirroring.Stage;
import io.stretchc.recovery.mirroring.codec.MirroredPlanCodec;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.render.mirroring.ApplyOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One run of {@code apply} for mirrored clusters. It has one approval and one journal, and holds the locks of both
 * clusters. The plan of a single site runs as an ordinary {@code apply}, with a journal of its own beside that one.
 */
public final class MirroredApplyRun {
    private final Console console;
    private final ApplyOptions options;
    private final MirroredPlan plan;
    private final String planId;
    private final RunIdentity identity;

    public MirroredApplyRun(Console console, ApplyOptions options, MirroredPlanCodec.Saved saved) {
        this.console = console;
        this.options = options;
        this.plan = saved.plan();
        this.planId = saved.id();
        this.identity = RunIdentity.create(console);
    }

    public ExitCode run() throws QueryFault, RecorderFault, CredentialsException {
        try {
            if (plan.isEmpty()) {
                approval(new Progress()).checkId();
                console.say("Nothing to do: the plan has no stages. The clusters were not contacted.");
                return ExitCode.OK;
            }
            try (var journal = JournalFile.open(options, planId, console.err())) {
                if (journal.progress.finished().isPresent()) {
                    console.say(
                            "Nothing to do: this plan was already applied. If the clusters need it again, create a new plan with `-o`.");
                    return ExitCode.OK;
                }
                MirroredFile file = findTopology(journal.progress);
                try (var connections = new SiteConnections(console, options.connection(), file.topology(), planId)) {
                    return checkAndApply(file, connections, journal);
                }
            }
        } catch (ApplyFailure e) {
            return console.fail(ExitCode.of(e), e.getMessage());
        }
    }

    private Approval approval(Progress progress) {
        return new Approval(console, options, new ApprovableStages(plan, planId), planId, progress, identity.user());
    }

    /** A plan that has begun continues with the copy that its first run saved, if the topology has changed since. */
    private MirroredFile findTopology(Progress progress) throws ApplyFailure, CredentialsException {
        var candidates = new ArrayList<Path>();
        if (options.topology() != null) {
            candidates.add(Path.of(options.topology()));
        } else {
            candidates.addAll(PlanFile.topologyCandidates(plan.topology(), options.file()));
            options.connection().findDefaultLocalCluster(console).ifPresent(lab -> candidates.add(lab.topologyFile()));
        }
        if (progress.runs() > 0) {
            candidates.add(JournalFile.topologyCopyPath(options.file()));
        }
        candidates.removeIf(candidate -> !Files.isRegularFile(candidate));
        if (candidates.isEmpty()) {
            throw ApplyFailure.refused(
                    ApplyFailure.Reason.TOPOLOGY_NOT_FOUND, """
                    cannot find the topology `%s`, from which the plan was created

                    Pass its path with `--topology`.""", plan.topology().file());
        }
        return candidates.stream()
                .flatMap(candidate -> TopologyLoader.findMirrored(console, candidate.toString()).stream())
                .filter(file -> file.hash().equals(plan.topology().hash()))
                .findFirst()
                .orElseThrow(() -> ApplyFailure.refused(ApplyFailure.Reason.TOPOLOGY_CHANGED, """
                        the plan is stale: the topology `%s` has changed since it was created

                        Pass the original topology with `--topology`, or create a new plan.""", candidates.get(0)));
    }

    private ExitCode checkAndApply(MirroredFile file, SiteConnections connections, JournalFile journal)
            throws ApplyFailure, QueryFault, RecorderFault {
        Approval approval = approval(journal.progress);
        if (!options.dryRun()) {
            approval.checkOptions(() -> true);
        }
        List<SiteName> contacted = Coordinator.contactedSites(plan, file.topology());
        checkCredentials(file, connections, contacted);
        if (!options.dryRun() && !options.noLock()) {
            connections.setLocking(SiteConnections.Locking.HOLD);
        }
        var sitePlans = new SitePlanRuns(console, options, file, journal.name);
        var sites = new LiveSites(
                console,
                options.connection(),
                file,
                connections,
                new LiveSites.Writes(journal::write, sitePlans::apply, journal.name + ".backups"));
        var coordinator = new Coordinator(
                new Coordinator.Setup(plan, file.topology(), sites, journal::write, console.clock(), console),
                journal.progress);
        console.showActivity("Querying the clusters");
        coordinator.checkRoles();
        if (options.dryRun()) {
            return dryRun(sitePlans);
        }

        Consent consent = approval.obtainConsent(() -> true);
        sitePlans.setConsent(consent);
        saveTopologyCopy(file);
        journalStart(journal, consent);
        long startNanos = console.clock().nanos();
        var onExit = new ShutdownHook(() -> handleInterrupt(journal), ExitCode.STOPPED.number());
        try {
            String pauseAfter = options.pauseAfter();
            if (!coordinator.run(pauseAfter == null ? null : new StepId(pauseAfter))) {
                journal.write(stopped("paused, as requested", ExitCode.STOPPED));
                console.say("Apply paused after stage " + Messages.quote(String.valueOf(pauseAfter))
                        + ". To resume, run this command without `--pause-after`.");
                return ExitCode.STOPPED;
            }
            MirroredState end = connections.observe(contacted);
            long millis = Duration.ofNanos(console.clock().nanos() - startNanos).toMillis();
            journal.write(new Entry.Finished(console.clock().now(), millis, 0, List.of()));
            coordinator.warnings().forEach(warning -> console.say("Warning: " + warning));
            console.say(new ApplyOutcome(plan, file.topology(), end)
                    .describe(DisplayedArgument.quote(file.name())
                            + options.connection().toArguments()));
            return ExitCode.OK;
        } catch (ApplyFailure | QueryFault e) {
            journal.closeWith(stopped(e.getMessage(), ExitCode.of(e)));
            throw e;
        } finally {
            onExit.close();
        }
    }

    private void checkCredentials(MirroredFile file, SiteConnections connections, List<SiteName> sites)
            throws ApplyFailure, QueryFault {
        LiveAccounts accounts = connections.accounts(sites.get(0));
        List<String> missing = file.topology().streamAccounts().stream()
                .map(AccountName::text)
                .filter(account -> !accounts.hasCredentials(account))
                .map(accounts::describeMissingCredentials)
                .toList();
        if (!missing.isEmpty()) {
            throw ApplyFailure.refused(
                    ApplyFailure.Reason.CREDENTIALS_MISSING,
                    "the plan changes streams in accounts without credentials\n\nNo changes were made.\n\n%s",
                    String.join("\n", missing));
        }
    }

    /** Only a first stage finds the state that it was planned for, so only its plan can be checked in full. */
    private ExitCode dryRun(SitePlanRuns sitePlans) throws ApplyFailure, QueryFault, RecorderFault {
        List<Stage> stages = plan.stages();
        for (int i = 0; i < stages.size(); i++) {
            Stage stage = stages.get(i);
            console.println("Stage " + (i + 1) + "/" + stages.size() + ": " + Messages.escapeControls(stage.title())
                    + " [" + stage.id() + "]");
            if (stages.subList(0, i + 1).stream().allMatch(earlier -> earlier.plan() != null)) {
                sitePlans.apply(stage);
            }
        }
        console.say("Dry run complete. No changes were made.");
        return ExitCode.OK;
    }

    private void saveTopologyCopy(MirroredFile file) {
        Path copy = JournalFile.topologyCopyPath(options.file());
        try {
            if (!options.file().equals("-")) {
                AtomicFile.write(copy, Files.readString(Path.of(file.name())));
            }
        } catch (IOException e) {
            console.say("Warning: cannot copy the topology to " + copy
                    + ". Do not edit it until this plan is fully applied.");
        }
    }

    private void journalStart(JournalFile journal, Consent consent) throws RecorderFault {
        Instant now = console.clock().now();
        console.say((journal.progress.runs() == 0 ? "Applying" : "Resuming") + " plan " + Plan.shortId(planId) + ": "
                + Messages.escapeControls(plan.title()) + ". Journal: " + journal.name);
        if (journal.progress.opened().isEmpty()) {
            journal.write(new Entry.Opened(
                    now,
                    planId,
                    plan.cluster(),
                    plan.operation().name().toLowerCase(Locale.ROOT),
                    "",
                    plan.stages().size()));
        }
        identity.journalStart(journal, consent, now);
    }

    private Entry.Stopped stopped(String reason, ExitCode code) {
        return new Entry.Stopped(console.clock().now(), null, reason, code.number());
    }

    private void handleInterrupt(JournalFile journal) {
        journal.closeWith(stopped("interrupted", ExitCode.STOPPED));
        console.say("Apply interrupted. Streams may be parked. Run this command again to resume.");
        console.err().flush();
    }
}

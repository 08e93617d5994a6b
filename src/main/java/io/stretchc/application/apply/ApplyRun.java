package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.application.lab.LabChange;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.LostServers;
import io.stretchc.application.session.RequiredCredentials;
import io.stretchc.application.session.SplitBrainPreflight;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.observe.Observer;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.diag.Messages;
import io.stretchc.nats.ClusterLock;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.LocalHost;
import io.stretchc.platform.system.OnExit;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.ObservedProgress;
import io.stretchc.recovery.run.PlannedEnd;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.StreamSettingConflicts;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;

/** One run of {@code apply}, from its options to its exit code. */
public final class ApplyRun {
    private static final int THREADS = 32;
    /** After a longer wait for a person, servers may have come back. */
    private static final Duration LATELY = Duration.ofSeconds(1);

    private final Console console;
    private final ApplyOptions options;
    private final Plan plan;
    private final String id;
    private final ApplyBackups backups;
    private final TopologyComparison comparison;
    private final String run = UUID.randomUUID().toString().substring(0, 8);
    private final String by;
    private long answering;
    /** The entries of an earlier run whose journal is missing; they go into the new journal. */
    private List<Entry> reconstructed = List.of();

    public ApplyRun(Console console, ApplyOptions options, Plan plan, String id, TopologyComparison comparison) {
        this.comparison = comparison;
        this.console = console;
        this.options = options;
        this.plan = plan;
        this.id = id;
        this.backups = new ApplyBackups(plan, options.backups());
        String user = console.environment().getOrDefault("USER", "");
        this.by = user.isEmpty() ? System.getProperty("user.name", "?") : user;
    }

    public ExitCode run() throws QueryFault, CredentialsException, RecorderFault {
        try {
            if (plan.isEmpty()) {
                new Approval(console, options, plan, id, new Progress(), by).checkId();
                console.say("Nothing to do: this plan has no steps, so the cluster was not contacted.");
                return ExitCode.OK;
            }
            try (var journal = JournalFile.open(options, id, console.err())) {
                boolean begun = journal.progress.anyCalled();
                var source = new PlanTopology(console, options, plan, begun);
                LiveTopology topology = source.find();
                try (var cluster =
                        new ApplyCluster(options.connection(), console, topology.topology(), plan, backups, holder())) {
                    return run(source, topology, journal, cluster);
                }
            }
        } catch (ApplyFailure e) {
            console.say((e.kind() == ApplyFailure.Kind.REFUSED ? "refused: " : "stretchc: ") + e.getMessage());
            return ExitCode.of(e);
        }
    }

    private ExitCode run(PlanTopology source, LiveTopology topology, JournalFile journal, ApplyCluster cluster)
            throws ApplyFailure, RecorderFault, QueryFault, CredentialsException {
        Progress progress = journal.progress;
        Optional<Entry.Finished> finished = progress.finished();
        if (finished.isPresent()) {
            Instant end = finished.get().at().truncatedTo(ChronoUnit.SECONDS);
            if (finished.get().broken().isEmpty()) {
                console.say("Nothing to do: this plan was applied to its end at " + end
                        + ". `stretchc verify` shows the state of the cluster now. If the same has happened again,"
                        + " make the plan again with `-o`.");
                return ExitCode.OK;
            }
            console.say("All steps of this plan were done at " + end
                    + ", but not everything held that must hold at the end. It is checked again:");
            finished.get().broken().forEach(b -> console.say("  " + b));
        }
        var approval = new Approval(console, options, plan, id, progress, by);
        var drivers = new Drivers(console, options, plan, id, topology, progress);
        Driver driver = drivers.driver();
        drivers.current(source.place().toString());
        if (!options.dryRun()) {
            approval.early(driver);
        }
        backups.check(progress);
        SortedSet<String> accounts = accounts(progress);
        cluster.open(accounts);
        LostServers lost = lost(topology);
        var splitBrain = new SplitBrainPreflight(
                topology, options.connection().logins(console, topology.topology()), console.clock());
        ClusterSnapshot seen = cluster.look();
        if (!options.dryRun() && !options.noLock()) {
            cluster.lock();
            seen = cluster.look(); // the previous holder may have changed the cluster until now
        }
        Optional<String> split = splitBrain.refusal(seen);
        if (split.isPresent()) {
            throw ApplyFailure.refused("%s", split.get());
        }
        boolean resumesFromJournal = touched(progress);
        var staleness = new StalePlanCheck(comparison, plan, source, topology, backups, seen);
        StreamSettingConflicts.check(plan, progress, seen);
        if (!resumesFromJournal) {
            reconstructed = reconstructProgress(topology, seen);
        }
        staleness.checkConfigurations(progress, Progress.of(reconstructed));
        if (!reconstructed.isEmpty()) {
            staleness.checkResumedRun();
            reconstructed.forEach(progress::add);
            console.say("The cluster shows that this plan was begun, and there is no journal of that run. Resuming"
                    + " from the observed state.");
        } else if (!resumesFromJournal) {
            Optional<String> nothingLeft = staleness.checkNewRun();
            if (nothingLeft.isPresent()) {
                console.say("Nothing to do: " + nothingLeft.get());
                return ExitCode.OK;
            }
        }
        reach(cluster, accounts, seen);
        if (options.dryRun()) {
            return dryRun(seen, progress);
        }
        long asked = console.clock().nanos();
        Consent consent = approval.consent(driver);
        answering = console.clock().nanos() - asked;
        if (answering > LATELY.toNanos()) {
            lost = lost(topology);
        }
        stillLost(lost, seen);
        source.keep();
        if (options.backupTo() != null && !resumesFromJournal) {
            var backup = new BackupBeforeApply(console, options.connection(), topology.topology());
            if (touched(progress)) {
                backup.takeUnlessPresent(options.backupTo(), seen);
            } else {
                backup.take(options.backupTo(), seen);
            }
        }
        if (topology.lab().isEmpty() || (!plan.scenario().changesTopology() && knows(topology))) {
            return next(source, carryOut(topology, journal, cluster, driver, consent));
        }
        try {
            var change = new LabChange(console, topology.lab().get());
            change.begin(topology, source.place());
            ExitCode code = carryOut(topology, journal, cluster, driver, consent);
            boolean everyStep = code == ExitCode.OK || code == ExitCode.DIFFERENT;
            if (everyStep
                    && plan.scenario().changesTopology()
                    && !plan.scenario().partial()) {
                change.end(topology, source.place());
            }
            return next(source, code);
        } catch (LocalServerException e) {
            throw ApplyFailure.stopped("%s", e.getMessage());
        }
    }

    private List<Entry> reconstructProgress(LiveTopology topology, ClusterSnapshot seen) {
        return ObservedProgress.reconstruct(
                plan,
                topology.topology().backbone(),
                seen,
                endCheck(topology),
                console.clock().now());
    }

    private PlannedEnd endCheck(LiveTopology topology) {
        return new PlannedEnd(topology.topology(), plan, new CompiledComparison(topology, console));
    }

    /** Returns whether the lab has every server of the topology; it lacks some after a new generation was declared. */
    private static boolean knows(LiveTopology topology) {
        return topology.lab().stream()
                .allMatch(lab -> topology.topology()
                        .backbone()
                        .all()
                        .allMatch(m -> lab.servers().stream()
                                .anyMatch(s -> s.name().equals(m.name()) && s.role() == m.role())));
    }

    private LostServers lost(LiveTopology topology) throws CredentialsException {
        return new LostServers(topology, options.connection().logins(console, topology.topology()));
    }

    /** Refuses while a server that the plan treats as lost answers at its own address, whatever addresses the login has. */
    private void stillLost(LostServers lost, ClusterSnapshot seen) throws ApplyFailure {
        Optional<String> alive = lost.refusal(plan, seen);
        if (alive.isPresent()) {
            throw ApplyFailure.refused("%s", alive.get());
        }
    }

    /** Returns whether the steps done so far may have changed the cluster; copying stores changes nothing. */
    private boolean touched(Progress progress) {
        return progress.hasAnyRepair()
                || plan.steps().stream().anyMatch(s -> s.action().copies().isEmpty() && progress.called(s.id()));
    }

    private ExitCode carryOut(
            LiveTopology topology, JournalFile journal, ApplyCluster cluster, Driver driver, Consent consent)
            throws ApplyFailure, RecorderFault {
        Progress progress = journal.progress;
        boolean resumed = progress.runs() > 0;
        opened(journal, consent);
        long done = plan.steps().stream().filter(s -> progress.done(s.id())).count();
        console.say((resumed ? "continuing " : "applying ") + Plan.shortId(id) + ": "
                + (plan.steps().size() - done) + " of " + plan.steps().size() + " steps to do; journal: "
                + journal.name);
        ExecutorService threads = Threads.pool("apply", THREADS);
        var onExit = new OnExit(() -> interrupted(journal), ExitCode.STOPPED.number());
        try {
            var setup = new Engine.Setup(
                    plan,
                    topology.topology(),
                    cluster,
                    driver,
                    journal::write,
                    console.clock(),
                    console,
                    endCheck(topology),
                    consent,
                    options.moves(),
                    options.moveMegabytes() * 1_000_000);
            String pause = options.pauseAfter();
            return ended(new Engine(setup, progress, threads).run(pause == null ? null : new StepId(pause)), journal);
        } catch (ApplyFailure e) {
            journal.close(new Entry.Stopped(
                    console.clock().now(), null, e.getMessage(), ExitCode.of(e).number()));
            throw e;
        } catch (RecorderFault e) {
            throw ApplyFailure.stopped("""
                    %s Everything that was done is in the journal. Fix the cause, then run apply again: it continues where
                    it stopped.""", e.getMessage());
        } finally {
            threads.shutdownNow();
            onExit.close();
        }
    }

    /** Writes the beginning of the run into the journal. When this fails, nothing was done yet. */
    private void opened(JournalFile journal, Consent consent) throws ApplyFailure, RecorderFault {
        Progress progress = journal.progress;
        boolean resumed = progress.runs() > 0;
        Instant now = console.clock().now();
        Scenario what = plan.scenario();
        int steps = plan.steps().size();
        try {
            if (progress.opened().isEmpty()) {
                journal.write(new Entry.Opened(now, id, plan.cluster(), what.word(), what.subject(), steps));
            }
            journal.write(new Entry.Run(now, run, by));
            if (progress.approved().isEmpty()) {
                journal.write(new Entry.Approved(now, consent.how(), by));
            }
            for (var attested : consent.attested().entrySet()) {
                if (progress.attested(attested.getKey()).isEmpty()) {
                    journal.write(new Entry.Attested(now, attested.getKey(), attested.getValue(), by));
                }
            }
            for (Entry entry : reconstructed) {
                journal.write(entry);
            }
        } catch (RecorderFault e) {
            if (resumed) {
                throw ApplyFailure.stopped("""
                        %s Nothing more was done. Free some space, then run apply again: it continues where it
                        stopped.""", e.getMessage());
            }
            throw new RecorderFault(e.getMessage() + JournalFile.NOTHING_DONE);
        }
    }

    /** Handles Ctrl-C: no further step is begun, and the exit code says so. */
    private void interrupted(JournalFile journal) {
        journal.close(new Entry.Stopped(console.clock().now(), null, "interrupted", ExitCode.STOPPED.number()));
        console.say("interrupted; run apply again to continue.");
        console.err().flush();
    }

    private ExitCode ended(Engine.End end, JournalFile journal) throws RecorderFault {
        if (end instanceof Engine.End.Paused paused) {
            journal.write(new Entry.Stopped(
                    console.clock().now(), paused.after(), "paused, as requested", ExitCode.STOPPED.number()));
            console.say("paused after " + Messages.of(paused.after()) + "; run apply again to continue.");
            return ExitCode.STOPPED;
        }
        List<String> broken = ((Engine.End.Finished) end).broken();
        Collection<StepId> skipped = journal.progress.skipped();
        String steps = skipped.isEmpty()
                ? "all " + plan.steps().size() + " steps"
                : Messages.text(
                        "%s of %s steps, with %s skipped",
                        plan.steps().size() - skipped.size(), plan.steps().size(), skipped);
        console.say("done: " + steps
                + (broken.isEmpty()
                        ? ", and the cluster is as this plan leaves it."
                        : ". These conditions should hold at the end, but do not:"));
        broken.forEach(b -> console.say("  " + b));
        took(journal.progress);
        return broken.isEmpty() ? ExitCode.OK : ExitCode.DIFFERENT;
    }

    /** Names the command that follows a plan that was carried out. */
    private ExitCode next(PlanTopology source, ExitCode code) {
        if (code == ExitCode.OK || code == ExitCode.DIFFERENT) {
            String about = ShownWord.of(source.place().toString())
                    + options.connection().typed();
            console.say("Next: stretchc "
                    + (plan.scenario().relieved().isEmpty()
                            ? "status"
                            : "ok-to-stop "
                                    + plan.scenario().relieved().stream()
                                            .map(s -> ShownWord.of(s.text()))
                                            .collect(Collectors.joining(" ")))
                    + " " + about);
        }
        return code;
    }

    /** Reports how long the run took since the program began, without the time in which a person approved it. */
    private void took(Progress progress) {
        double all = (console.clock().nanos() - console.clock().begun() - answering) / 1e9;
        progress.finished().ifPresent(f -> {
            double before = Math.max(0, all - f.millis() / 1e3);
            console.say(String.format(
                    Locale.ROOT,
                    "%s took %.1f s. stretchc itself used %.1f s of that: %.1f s to look at the cluster and to"
                            + " check the plan, and %.1f s during the steps; the rest was waiting for the"
                            + " cluster.",
                    progress.runs() > 1 ? "This run" : "All of this",
                    all,
                    before + f.addedMillis() / 1e3,
                    before,
                    f.addedMillis() / 1e3));
        });
    }

    /** This run as another one names it when it cannot get the lock. */
    private ClusterLock.Holder holder() {
        Instant now = console.clock().now();
        String description = Messages.text(
                "run %s of %s on %s, process %s, plan %s, started at %s",
                run,
                by,
                LocalHost.name(console.environment()),
                String.valueOf(ProcessHandle.current().pid()),
                Plan.shortId(id),
                now.truncatedTo(ChronoUnit.SECONDS));
        return new ClusterLock.Holder(description, now);
    }

    /** The accounts in which the steps that are left work. */
    private SortedSet<String> accounts(Progress progress) {
        return RequiredCredentials.accounts(
                plan.steps().stream().filter(step -> !progress.done(step.id())).toList());
    }

    /** Tries the logins. One that is refused may be to an account that the plan has yet to bring to a server. */
    private static void reach(ApplyCluster cluster, SortedSet<String> accounts, ClusterSnapshot seen)
            throws ApplyFailure, QueryFault {
        LiveAccounts live = cluster.accounts();
        List<String> missing = accounts.stream()
                .filter(account -> !live.reaches(account))
                .map(live::missing)
                .toList();
        if (!missing.isEmpty()) {
            throw ApplyFailure.refused(
                    "No changes were made: the plan changes streams of accounts whose credentials are missing.%s",
                    missing.stream().map(line -> "\n  " + line).collect(Collectors.joining()));
        }
        for (String account : accounts) {
            try {
                cluster.account(account);
            } catch (QueryFault e) {
                if (seen.members().stream().noneMatch(s -> Observer.lacks(s, account))) {
                    throw e;
                }
            }
        }
    }

    private ExitCode dryRun(ClusterSnapshot seen, Progress progress) {
        int n = 0;
        for (Step step : plan.steps()) {
            n++;
            Optional<Condition> unmet =
                    step.before().stream().filter(c -> !c.holds(seen)).findFirst();
            boolean awaits = !step.after().isEmpty();
            String state = "can be done now";
            if (progress.state(step.id()) == StepState.SKIPPED) {
                state = "skipped by an earlier run";
            } else if (progress.done(step.id())) {
                state = "done by an earlier run";
            } else if (awaits && step.after().stream().allMatch(c -> c.holds(seen))) {
                state = "already holds";
            } else if (unmet.isPresent()) {
                state = "waits for: " + unmet.get().sentence();
            } else if (awaits && step.action().is(WAITS)) {
                state = "waits for: " + step.after().get(0).sentence();
            }
            console.println("[" + n + "/" + plan.steps().size() + "] " + step.id() + ": " + state);
        }
        console.say("This was a dry run: nothing was changed and nothing was written.");
        return ExitCode.OK;
    }
}

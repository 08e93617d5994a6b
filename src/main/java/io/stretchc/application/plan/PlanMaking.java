package io.stretchc.application.plan;

import io.stretchc.application.apply.JournalFile;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.LostServers;
import io.stretchc.application.session.PlanFile;
import io.stretchc.application.session.RequiredCredentials;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.UnsafePlanException;
import io.stretchc.release.Technique;
import io.stretchc.render.PlanView;
import io.stretchc.render.TextPlan;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Observes the cluster, makes a plan, and writes it or says why there is none. */
public final class PlanMaking {
    private static final String KEPT = "plan.yaml";

    private final Console console;
    private final PlanRequest options;
    private final PlanVerifier verifier;
    private boolean written;

    public PlanMaking(Console console, PlanRequest options) {
        this(console, options, Simulator::prove);
    }

    public PlanMaking(Console console, PlanRequest options, PlanVerifier.Prover prover) {
        this.console = console;
        this.verifier = new PlanVerifier(prover);
        this.options = options;
    }

    /** What a plan is to achieve. */
    @FunctionalInterface
    public interface Purpose {
        /** The plan for a cluster in this state. */
        PlanResult of(LiveTopology topology, PlanInput input);
    }

    /** The purpose of a scenario. */
    public static Purpose of(Scenario scenario) {
        return (topology, input) -> Planner.plan(input.about(scenario.site()), scenario);
    }

    /**
     * Makes the plan that is due.
     *
     * @param answers what no look can show
     */
    public ExitCode due(
            ConfigChangePlanner change,
            RecommendationPresenter.Answers answers,
            @Nullable Technique technique,
            @Nullable String backups) {
        String file = Objects.requireNonNullElse(options.output(), KEPT);
        try {
            if (options.snapshot() == null
                    && answers.equals(RecommendationPresenter.Answers.NONE)
                    && JournalFile.begun(file)
                    && !changed(file)) {
                console.say("refused: The plan " + Messages.of(file) + " was begun, and is not at its end.\n"
                        + "  To continue it:\n      stretchc apply " + ShownWord.of(file)
                        + options.connection().typed()
                        + "\n  To plan anew from what is there now:\n      stretchc plan " + typed()
                        + " -o new-plan.yaml");
                return ExitCode.REFUSED;
            }
        } catch (IOException | InvalidPathException e) {
            // a file that cannot be read is no plan that was begun
        }
        return make(new RecommendationPresenter(console, verifier, change, answers, typed()), technique, backups);
    }

    /** The purpose of relieving servers, which are named or in named sites, before they are stopped. */
    public static Purpose stop(List<String> names) {
        return (topology, input) -> {
            ClusterModel cluster =
                    topology.adopting(input.snapshot()).topology().backbone();
            var servers = new ArrayList<ServerName>();
            for (String name : FailureScope.parts(FailureScope.named(names))) {
                List<ServerName> here = cluster.named(name);
                if (here.isEmpty()) {
                    return new PlanResult.Refused(List.of(new Refusal(
                            Refusal.Reason.UNKNOWN_SERVER,
                            "The topology has no server or site " + Messages.of(name) + ".",
                            "Name servers or sites, joined by commas.")));
                }
                servers.addAll(here);
            }
            return Planner.plan(
                    input, new Scenario.Evacuate(servers.stream().distinct().toList()));
        };
    }

    /**
     * The purpose of giving all servers another release.
     *
     * @param direct whether they skip the release between
     */
    public Purpose upgrade(ServerVersion to, boolean direct) {
        return (topology, input) -> {
            LiveTopology.loadFor(to, options.file(), console); // its servers would not start with one that has faults
            return Planner.plan(input, new Scenario.Upgrade(to, direct));
        };
    }

    public ExitCode make(Purpose purpose) {
        return make(purpose, null, null);
    }

    /**
     * Makes the plan of a purpose.
     *
     * @param technique for a quorum; null for the best one
     * @param backups directory with backups of streams that may be lost; null for none
     */
    public ExitCode make(Purpose purpose, @Nullable Technique technique, @Nullable String backups) {
        ExitCode code = made(purpose, technique, backups);
        String file = options.output();
        if (!written && file != null && !file.equals("-") && new File(file).exists()) {
            console.say("The file " + Messages.of(file) + " was not written: it still holds the plan of before.");
        }
        return code;
    }

    private ExitCode made(Purpose purpose, @Nullable Technique technique, @Nullable String backups) {
        Future<SnapshotCodec.Reading.Good> reading =
                options.snapshot() == null ? null : SnapshotFile.begin(options.snapshot(), console);
        try {
            LiveTopology topology = reading == null
                    ? LiveTopology.load(options.file(), console, options.connection())
                    : LiveTopology.load(options.file(), console);
            LostServers lost = reading == null
                    ? new LostServers(topology, options.connection().logins(console, topology.topology()))
                    : null;
            PlanInput input = input(topology, technique, reading);
            if (backups != null) {
                input = new PlanBackups(backups, console, new ArrayList<>()).into(input);
            }
            console.waits("the plan is made");
            PlanResult result = purpose.of(topology, input);
            if (lost != null && result instanceof PlanResult.Planned planned) {
                Optional<String> alive = lost.refusal(planned.plan(), input.snapshot());
                if (alive.isPresent()) {
                    console.say("refused: " + alive.get());
                    return ExitCode.REFUSED;
                }
            }
            console.waits("the plan is proved");
            result = verifier.verify(input, result);
            return say(
                    topology,
                    (purpose instanceof RecommendationPresenter && result instanceof PlanResult.NothingToDo)
                                    || (purpose instanceof ConfigChangePlanner change
                                            && change.targets().isEmpty())
                            ? release(result, topology, input)
                            : result,
                    input);
        } catch (UnsafePlanException bug) {
            PlannerBugReport.lines(bug).forEach(console::say);
            return ExitCode.BUG;
        } catch (QueryFault | CredentialsException | BackupException e) {
            return console.end(ExitCode.of(e), e.getMessage());
        } catch (IOException e) {
            throw CommandExitException.unwritten(options.output(), e);
        }
    }

    /** Returns whether the topology was edited since a plan was begun, which would bring the old one back. */
    private boolean changed(String plan) throws IOException {
        Path begun = JournalFile.topologyOf(plan);
        return Files.isRegularFile(begun)
                && !options.file().equals("-")
                && Files.mismatch(begun, Path.of(options.file())) >= 0;
    }

    /** What ends a further command about the same cluster: the topology and the options of the login. */
    private String typed() {
        return ShownWord.of(options.file()) + options.connection().typed();
    }

    /** Says that a change of the topology leaves the release of the servers as it is. */
    private PlanResult release(PlanResult result, LiveTopology topology, PlanInput input) {
        Optional<String> upgrade =
                result instanceof PlanResult.Refused ? Optional.empty() : topology.release(input.snapshot(), typed());
        if (upgrade.isPresent() && result instanceof PlanResult.NothingToDo) {
            return new PlanResult.NothingToDo("Only the release differs from the topology. " + upgrade.get());
        }
        upgrade.ifPresent(u -> console.say("This plan does not change the release of the servers. " + u));
        return result;
    }

    private PlanInput input(
            LiveTopology topology, @Nullable Technique technique, @Nullable Future<SnapshotCodec.Reading.Good> reading)
            throws QueryFault, CredentialsException {
        Plan.Source source = new Plan.Source(name(options.file()), topology.hash());
        if (reading != null) {
            SnapshotCodec.Reading.Good read = Threads.result(reading);
            return new PlanInput(topology.topology(), source, read.snapshot(), read.fingerprint(), technique);
        }
        try (var live = new LiveSource(options.connection(), console, topology.topology())) {
            ClusterSnapshot seen = live.look();
            return new PlanInput(topology.topology(), source, seen, new SnapshotCodec().fingerprint(seen), technique);
        }
    }

    private ExitCode say(LiveTopology topology, PlanResult result, PlanInput input) throws IOException {
        if (result instanceof PlanResult.NothingToDo nothing) {
            console.say("Nothing to do: " + nothing.why());
            if (options.output() != null && !options.applied()) {
                Plan empty = Plan.empty(input, nothing.why());
                try (PlanSpool text = spool(empty)) {
                    write(text);
                }
            }
            return ExitCode.OK;
        }
        if (result instanceof PlanResult.Refused refused) {
            for (Refusal r :
                    refused.reasons().stream().map(r -> r.typed(typed())).toList()) {
                console.say("refused: " + r.sentence());
                if (!r.wayOut().isEmpty()) {
                    console.say("  " + r.wayOut());
                }
            }
            return ExitCode.REFUSED;
        }
        Plan plan = ((PlanResult.Planned) result).plan();
        Path file = output();
        try (PlanSpool text = spool(plan)) {

            if (options.output() == null && console.terminal().out()) {
                console.print(TextPlan.summary(new PlanView(plan, text.id(), KEPT), console.screen()));
                console.say("This is a summary, and no file was written. Before you apply it, give the command again"
                        + " with `-o " + KEPT + "`.");
                return options.detailed() ? ExitCode.DIFFERENT : ExitCode.OK;
            }
            write(text);
            if (options.applied()) {
                console.print(TextPlan.summary(new PlanView(plan, text.id(), ""), console.screen()));
                return ExitCode.DIFFERENT;
            }
            console.say("plan with " + plan.steps().size() + " steps, " + Plan.shortId(text.id()));
        }
        if (topology.lab().isEmpty()) {
            console.say(RequiredCredentials.of(plan, topology.topology().backbone()));
        }
        if (file != null) {
            console.say("Read it with: stretchc show " + Messages.plain(String.valueOf(options.output())));
            boolean found = PlanFile.topologies(plan, file.toString()).stream().anyMatch(Files::isRegularFile);
            if (!found && !options.file().equals("-")) {
                console.say("To apply it, add the topology: `--topology " + ShownWord.of(options.file()) + "`.");
            }
        }
        return options.detailed() ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private PlanSpool spool(Plan plan) throws IOException {
        Path file = output();
        return new PlanSpool(plan, file == null ? null : AtomicFile.beside(file));
    }

    private void write(PlanSpool text) throws IOException {
        Path file = output();
        if (file == null) {
            text.copyTo(console.out());
        } else {
            JournalFile.renew(file.toString(), console.err());
            text.moveTo(file);
            written = true;
        }
    }

    /** The file that the plan is written to; empty for standard output. */
    private @Nullable Path output() throws IOException {
        if (options.output() == null || options.output().equals("-")) {
            return null;
        }
        try {
            return Path.of(options.output());
        } catch (InvalidPathException e) {
            throw new IOException("not a path", e);
        }
    }

    /** The name without its directory, which differs from machine to machine. */
    private static String name(String file) {
        Path name = Path.of(file).getFileName();
        return name == null ? file : name.toString();
    }
}

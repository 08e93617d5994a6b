package io.stretchc.application.drill;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.drill.codec.CommandOutput;
import io.stretchc.drill.random.RandomDrill;
import io.stretchc.drill.random.RandomDrillStream;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.drill.report.Milestone;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.KnownReleases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The person on duty in a night at random, who types what the commands suggest: apply again after a stop, plan again after a
 * refusal, and then whatever {@code status} calls the next step. A way that leads nowhere for minutes is a wedge.
 */
final class SimulatedOperator {
    private static final long PATIENCE_MINUTES = 10;
    private static final long BETWEEN_MILLIS = 3000;
    private static final int SAME_PLAN = 2;

    /** How often a refusal is met again before it counts as final; elections, and what leaders report, take up to a minute. */
    private static final int SAME_REFUSAL = 20;

    private static final String PLAN = "stretchc plan ";

    /** A command in a sentence, or on a line of its own. */
    private static final Pattern OTHER_PLAN = Pattern.compile("(?:`|^)(" + PLAN + "[^`]+)");

    /** The servers for which stand-ins are missing. */
    private static final Pattern WITHOUT_STAND_IN =
            Pattern.compile("the topology declares none for (`.*?`)\\. If the lost servers can start");

    private final DrillSession night;
    private final RandomDrill chosen;
    private final FaultInjector wayOutTroubles;
    private final FaultInjector wayBackTroubles;
    private final List<RandomDrillStream> streams;
    private ServerVersion release;
    private int plans;
    private int applied;

    SimulatedOperator(DrillSession night, RandomDrill chosen) {
        this.night = night;
        this.chosen = chosen;
        this.wayOutTroubles = new FaultInjector(night, chosen, false);
        this.wayBackTroubles = new FaultInjector(night, chosen, true);
        this.streams = chosen.streams();
        this.release = night.version();
    }

    /** Changes the cluster, and does what {@code status} suggests until it is what the topology declares. */
    void change(RandomDrill.Change change, boolean wayBack) throws DrillException {
        if (change.kind() == TopologyChange.MAINTENANCE) {
            maintain(change.site().text(), wayBack ? wayBackTroubles : wayOutTroubles);
        } else if (night.topologyFile()
                .editIfValid(d -> d.change(change.kind(), change.site().text()), night.shell())) {
            carriedOut(change.kind() == TopologyChange.UPGRADE ? upgrade() : List.of(), wayBack);
        } else {
            night.shell().report("left out, since the topology does not permit it: " + change.title());
        }
        followed(wayBack);
    }

    /** A lab runs the release that it was started with, whatever its topology declares. */
    private List<String> upgrade() {
        release = KnownReleases.newestOfNext(release).orElse(release);
        return List.of("--release", release.toString());
    }

    /**
     * Relieves a site, or one server of it where a stream needs the others, stops it and starts it again. If the site is lost
     * meanwhile, there is nothing left to relieve.
     */
    private void maintain(String site, FaultInjector troubles) throws DrillException {
        String who = site;
        DrillShell.CommandResult said = DrillShell.CommandResult.ofAction("");
        for (int i = 0; i < SAME_REFUSAL && !troubles.hasLostSite(); i++) {
            said = tried(List.of("--stop", who), troubles);
            if (said.exitCode() == 0) {
                List<Integer> may = List.of(0, ExitCode.DIFFERENT.number(), ExitCode.REFUSED.number());
                var words = new ArrayList<>(List.of("ok-to-stop", "--singles-may-pause")); // these stay where they are
                words.addAll(who.equals(site) ? List.of("--site", site) : List.of(who));
                said = night.shell().run("ok to stop", may, night.commandLine(words));
            }
            if (said.exitCode() == 0) {
                night.runLabCommand("stop", "stop", who);
                DrillShell.pause(DrillSession.HOLD_MILLIS);
                night.runLabCommand("start", "start", who);
                troubles.injectRemaining();
                return;
            }
            String refusal = said.summary();
            night.shell().report(refusal);
            if (refusal.contains("Stop fewer servers at a time")) {
                who = night.labState().servers().stream()
                        .filter(s -> s.role() == Role.SERVER && s.place().equals(site))
                        .map(s -> s.name().text())
                        .findFirst()
                        .orElse(site);
            }
            DrillShell.pause(BETWEEN_MILLIS);
            troubles.undoExpired();
        }
        if (!troubles.hasLostSite()) {
            throw new DrillException("Wedged: `plan --stop " + site + "` does not relieve it: " + said.summary(), true);
        }
    }

    /**
     * Makes a plan and carries it out, as often as it takes; when a refusal names another plan, that one first.
     *
     * @return whether there was anything to do, or something went wrong since
     */
    boolean carriedOut(List<String> asked, boolean wayBack) throws DrillException {
        FaultInjector troubles = wayBack ? wayBackTroubles : wayOutTroubles;
        long end = end();
        List<String> scenario = asked;
        String last = "";
        var heard = new HashSet<String>();
        int same = 0;
        int before = applied;
        while (System.nanoTime() < end && same < SAME_REFUSAL) {
            DrillShell.CommandResult said = tried(scenario, troubles);
            if (said.exitCode() == 0 || said.exitCode() == ExitCode.DIFFERENT.number()) {
                if (scenario.equals(asked)) {
                    return troubles.injectRemaining() || applied > before;
                }
                scenario = asked;
                continue;
            }
            last = said.summary();
            same = heard.add(last) ? 0 : same + 1;
            if (same == 0) {
                night.shell().report(last);
            }
            if (last.contains("`stretchc status` shows")) {
                beginAnew();
            }
            declareStandIns(last);
            List<String> others = said.lastLines().stream()
                    .flatMap(l -> OTHER_PLAN.matcher(l).results())
                    .map(m -> m.group(1))
                    .toList();
            scenario = others.isEmpty() ? asked : words(answered(others).substring(PLAN.length()));
            DrillShell.pause(BETWEEN_MILLIS);
            troubles.undoExpired();
        }
        throw new DrillException("Wedged: `plan " + String.join(" ", scenario) + "` leads nowhere: " + last, true);
    }

    /** Plans and applies once. */
    private DrillShell.CommandResult tried(List<String> scenario, FaultInjector troubles) throws DrillException {
        plans++;
        String name = scenario.isEmpty() ? "due" : scenario.get(0).replaceFirst("^-+", "");
        Path to = night.outputDirectory().resolve(plans + "-" + name + "-plan.yaml");
        var words = new ArrayList<>(List.of("plan"));
        words.addAll(scenario);
        DrillShell.CommandResult said = night.shell()
                .run(
                        "plan " + name,
                        List.of(0, ExitCode.REFUSED.number()),
                        night.commandLine(words, "-o", to.toString()));
        check(said);
        if (plans == 1 && said.exitCode() == 0) {
            night.mark(Milestone.Kind.PLANNED);
        }
        return said.exitCode() == 0 && Files.exists(to) ? applied(to, troubles) : said;
    }

    /** The words of a suggested command, without the topology and the login. */
    private List<String> words(String command) {
        return Stream.of(command.split(" ", -1))
                .takeWhile(w -> !w.equals(night.topologyPath()))
                .toList();
    }

    private DrillShell.CommandResult applied(Path made, FaultInjector troubles) throws DrillException {
        applied++;
        var apply = new DrillApply(night, made, troubles);
        night.results().recordFirstPlan(apply.plan);
        troubles.trackProgressOf(apply.plan);
        ClusterSnapshot before = night.observe();
        DrillShell.CommandResult said = apply.run(SAME_PLAN, true);
        check(said);
        night.results().recordMemoryStreamsLostByRestart(before, apply);
        return said;
    }

    /**
     * Gives streams back their replicas, as the plan of the recovery asks for, and types what {@code status} suggests until it
     * suggests no plan any more, and there is nothing to do.
     */
    void followed(boolean wayBack) throws DrillException {
        long end = end();
        String last = "";
        while (System.nanoTime() < end) {
            DrillShell.CommandResult said =
                    night.shell().run("status", List.of(0), night.commandLine(List.of("status"), "--format", "json"));
            Optional<CommandOutput.Status> status = CommandOutput.read(CommandOutput.Status.class, said.out());
            boolean scaled = night.streams().restoreReplicas(streams, night.observe());
            if (status.isPresent()) {
                List<String> plans = status.get().commands().stream()
                        .filter(c -> c.startsWith(PLAN))
                        .toList();
                boolean healthy = scaled && status.get().state().equals("healthy");
                if (plans.isEmpty() && healthy && !carriedOut(List.of(), wayBack)) {
                    return;
                }
                last = status.get().state() + ": " + status.get().headline();
                night.shell().report(last);
                if (declareStandIns(status.get().advice())) {
                    carriedOut(List.of(), wayBack);
                } else if (!plans.isEmpty()) {
                    carriedOut(words(answered(plans).substring(PLAN.length())), wayBack);
                } else {
                    beginAnew();
                }
            }
            DrillShell.pause(BETWEEN_MILLIS);
            (wayBack ? wayBackTroubles : wayOutTroubles).undoExpired();
        }
        throw new DrillException(
                "Wedged: `status` was followed for " + PATIENCE_MINUTES + " minutes and still says " + last, true);
    }

    /** One command, or the one for what the person knows about the lost servers. */
    private String answered(List<String> plans) {
        String known = chosen.permanentLoss() ? " --lost " : " --away ";
        return plans.stream().filter(p -> p.contains(known)).findFirst().orElse(plans.get(0));
    }

    /** Declares the stand-ins that are missing, as a person does who is told so; returns whether there were any. */
    private boolean declareStandIns(String advice) throws DrillException {
        Matcher missing = WITHOUT_STAND_IN.matcher(advice.replaceAll("\\s+", " "));
        if (!missing.find()) {
            return false;
        }
        List<String> servers = List.of(missing.group(1).replace("`", "").split(", "));
        night.shell().report("declaring stand-ins for " + String.join(", ", servers));
        night.topologyFile().edit(d -> d.declareStandIns(servers));
        return true;
    }

    /** Streams of which no copy is left have no backup here: they are deleted and created anew, with those that copy from them. */
    private void beginAnew() throws DrillException {
        List<String> dead = night.observe().streams().stream()
                .filter(s -> s.members().isEmpty())
                .map(StreamState::name)
                .toList();
        List<RandomDrillStream> anew = streams.stream()
                .filter(s -> dead.contains(s.name()) || (s.origin() != null && dead.contains(s.origin())))
                .toList();
        if (!anew.isEmpty()) {
            night.shell()
                    .report("no copy is left; created anew: "
                            + anew.stream().map(RandomDrillStream::name).collect(Collectors.joining(", ")));
            DrillCluster cluster = night.cluster();
            anew.forEach(s -> cluster.request("STREAM.DELETE." + s.name(), ""));
            night.streams().create(anew);
        }
    }

    private static long end() {
        return System.nanoTime() + TimeUnit.MINUTES.toNanos(PATIENCE_MINUTES);
    }

    /** Ends the night when a command fails in a way for which there is no state of the cluster to blame. */
    private void check(DrillShell.CommandResult said) throws DrillException {
        boolean bug = said.exitCode() == ExitCode.BUG.number();
        if (bug) { // to plan from it again, without the lab
            String to = night.outputDirectory().resolve("bug.json").toString();
            night.shell().run("snapshot", List.of(0), night.commandLine(List.of("observe"), "-o", to));
        }
        if (bug || said.exitCode() == ExitCode.USAGE.number() || said.exitCode() == ExitCode.INVALID.number()) {
            throw said.fault(bug);
        }
    }
}

package io.stretchc.application.drill;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Labs;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.drill.codec.CommandOutput;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.drill.report.AuditFacts;
import io.stretchc.drill.report.Mark;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.codec.LedgerCodec;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.ClientView;
import io.stretchc.lab.ledger.LedgerException;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.release.Technique;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A drill in its lab: the actions that a drill script can take, each of which is recorded.
 *
 * @param declared the topology file, which scripts can change
 * @param topology the topology that the drill begins with
 * @param out the directory for the drill's files
 * @param lab the name of the lab
 */
record DrillSession(
        Console console,
        DrillRequest options,
        DrillTopology declared,
        ResolvedTopology topology,
        DrillStage stage,
        Path out,
        String lab,
        DrillShell shell,
        DrillRecord record) {
    static final long AFTER_MILLIS = 3000;

    private static final long WARM_UP_MILLIS = 4000;
    private static final String ALL_CURRENT = "IV203";
    private static final String LEADERS_AT_HOME = "IV208";
    private static final int TRIES = 4;
    private static final long WHOLE_AGAIN_SECONDS = 180;
    private static final int SETTLE_SECONDS = 60;

    /** Runs the whole drill: starts the lab and the load, plays the script, and checks the end state. */
    void hold(DrillScript script) throws DrillException {
        script.prepare(this);
        up();
        Process running = load(script.streams(streams()), script.kinds());
        script.play(this);
        boolean behind = verify(true);
        DrillShell.pause(AFTER_MILLIS);
        running.destroy(); // SIGTERM, upon which the load ends properly
        DrillShell.ended(running, "lab load", 3);
        mark(Mark.Kind.ENDED);
        if (behind) {
            verify(false);
        }
        script.loadEnded(this);
        audit();
    }

    ServerVersion version() {
        return Objects.requireNonNull(topology.backbone().version());
    }

    /** The topology file as it is now, as a user would name it. */
    String file() {
        return declared.file();
    }

    /** The directory for backups, if the drill makes any. */
    Path backups() {
        return out.resolve("backups");
    }

    DrillStreams streams() {
        return new DrillStreams(this);
    }

    /** Logs in to the servers that the lab has now. */
    DrillCluster cluster() throws DrillException {
        LabState state = state();
        return new DrillCluster(this, Labs.logins(state, state.backbone()));
    }

    /** Writes a topology with a change in the lost site, and uses it from now on. */
    void change(TopologyChange change) throws DrillException {
        if (!declared.edit(d -> d.change(change, stage.lost().text()))) {
            throw new DrillException("All servers of " + Messages.of(stage.lost())
                    + " have the same tags, so no two can exchange them. Name another site with `--lost`.");
        }
    }

    /** Lets clients write for some seconds. */
    void warmUp() throws DrillException {
        DrillShell.pause(WARM_UP_MILLIS);
    }

    /** Lets clients write for some seconds, and then records how the night begins. */
    void begin(Mark.Kind kind) throws DrillException {
        warmUp();
        mark(kind);
    }

    void mark(Mark.Kind kind) {
        record.mark(kind, Instant.now());
    }

    /**
     * Records what the loss of servers left.
     *
     * @param before the cluster before the loss
     * @param disks whether their disks are lost too
     */
    void lost(ClusterSnapshot before, List<ServerName> gone, boolean disks) throws DrillException {
        Instant at = Instant.now();
        record.lost(before, look(), gone, disks, at);
    }

    /** Reads the current state of the lab. */
    LabState state() throws DrillException {
        try {
            return Labs.of(console.environment()).select(lab);
        } catch (LocalServerException e) {
            throw new DrillException(e.getMessage());
        }
    }

    /** Observes the cluster once. */
    ClusterSnapshot look() throws DrillException {
        try {
            return cluster().look();
        } catch (QueryFault e) {
            throw new DrillException("The cluster cannot be observed: " + e.getMessage());
        }
    }

    /** The words of a command about the topology in this lab: the command with its arguments, and options. */
    List<String> words(List<String> command, String... options) {
        return all(command, List.of(file(), "--lab", lab), options);
    }

    /** Runs a command about servers of the lab. */
    void lab(String name, String action, String... words) throws DrillException {
        shell.must(name, all(List.of("lab", action), List.of(words), "--lab", lab));
    }

    private static List<String> all(List<String> first, List<String> then, String... last) {
        return Stream.of(first, then, List.of(last)).flatMap(List::stream).toList();
    }

    private void up() throws DrillException {
        var words = new ArrayList<>(List.of("lab", "up", file(), "--name", lab));
        words.addAll(List.of("--server-version", version().toString()));
        if (options.ports() != null) {
            words.addAll(List.of("--ports", options.ports().toString()));
        }
        if (options.networks()) {
            words.add("--netns");
        }
        if (options.distance() != null) {
            words.addAll(List.of(options.distance().toString().split(" ", -1)));
        }
        shell.must("lab", words);
    }

    /** Starts the load, and waits until every stream has taken a message. */
    private Process load(List<String> streams, String kinds) throws DrillException {
        var words = new ArrayList<>(words(List.of("lab", "load"), "--for", "6h", "--streams", kinds));
        words.addAll(List.of("--rate", String.valueOf(options.rate()), "--ledger", ledger().toString()));
        stage.tags().forEach(t -> words.addAll(List.of("--tag", t)));
        streams.forEach(s -> words.addAll(List.of("--stream", s)));
        stage.account().ifPresent(a -> words.addAll(List.of("--account", a)));
        shell.say("$ " + DrillShell.typed(words) + " &");
        shell.note("load", new DrillShell.Said(words, 0, "", ""), true, System.nanoTime());
        Process running = shell.start(out.resolve("load.log"), state().amongClients(), words);
        DrillShell.await(() -> {
            if (!running.isAlive()) {
                throw new DrillException(
                        "`lab load` ended with exit code " + running.exitValue() + "; load.log says why.");
            }
            boolean taken = load().filter(v -> v.streams(0, 0).stream().allMatch(s -> s.acked() > 0))
                    .isPresent();
            return taken ? "" : "the load did not get an ack from every stream; load.log says more";
        });
        return running;
    }

    private Path ledger() {
        return out.resolve("ledger.jsonl");
    }

    /** The load as its clients saw it so far; empty before it begins. */
    Optional<ClientView> load() {
        try (InputStream in = Files.newInputStream(ledger())) {
            return Optional.of(new ClientView(new LedgerCodec().read(in)));
        } catch (IOException | LedgerException e) {
            return Optional.empty();
        }
    }

    /** Moves every leader that has a healthy replica in the site into the site. */
    void gather() throws DrillException {
        shell.say("moving the leaders to " + stage.lost());
        long begin = System.nanoTime();
        String wanting = cluster().gather();
        String text =
                wanting.isEmpty() ? "all leaders that can be in the site are there" : "still elsewhere: " + wanting;
        shell.say(text);
        shell.note("leaders into the site", DrillShell.Said.of(text), wanting.isEmpty(), begin);
    }

    /** Kills the site and waits until its loss is observed. */
    void killSite() throws DrillException {
        mark(Mark.Kind.KILLED);
        lab("loss", "kill", stage.lost().text());
        long begin = System.nanoTime();
        cluster().awaitLoss();
        mark(Mark.Kind.DETECTED);
        var said = DrillShell.Said.of("no server of the site answers or is named as leader");
        shell.note("detection", said, true, begin);
    }

    /**
     * Carries out the plan of a change, or the one for the time after a loss.
     *
     * @param words the words after {@code plan}
     * @return whether there was one; otherwise it was refused, as this version must
     */
    boolean planned(String... words) throws DrillException {
        return carriedOut(List.of(words), Mark.Kind.PLANNED, Mark.Kind.APPLIED);
    }

    /** Carries out the plan for the way back. */
    void back(String... words) throws DrillException {
        carriedOut(List.of(words), Mark.Kind.BACK_PLANNED, Mark.Kind.BACK);
    }

    /** Moves streams and leaders home, if anything is elsewhere. */
    void home() throws DrillException {
        if (due("home")) {
            back("home");
        }
    }

    /** Plans and applies. A cluster under load can make a plan stale before it is applied; then the plan is made again, as a person would do. */
    private boolean carriedOut(List<String> words, Mark.Kind planned, Mark.Kind done) throws DrillException {
        int runs = 0;
        for (int i = 1; ; i++) {
            Path file = out.resolve(record.nextPlan() + "-" + words.get(0) + "-plan.yaml");
            boolean made = plan(words, file);
            Instant ready = Instant.now();
            if (!made) {
                record.mark(planned, ready);
                return false;
            }
            var apply = new DrillApply(this, file, options.killApply() ? DrillApply.everyStep() : DrillApply.NONE);
            Plan plan = apply.plan;
            record.first(plan);
            if (plan.scenario().recovers()) {
                record.lossReport(plan);
            }
            DrillShell.Said said = apply.run(TRIES, i < TRIES);
            runs += apply.runs();
            if (said.exit() == ExitCode.REFUSED.number() && i < TRIES) {
                shell.say("the plan is stale: making it again");
                continue;
            }
            record.mark(planned, ready);
            record.applied.add(apply.applied(runs));
            html(file);
            if (planned == Mark.Kind.PLANNED) {
                apply.done(new StepId("await-leader")).ifPresent(at -> record.mark(Mark.Kind.META_LEADER, at));
            }
            if (said.exit() != 0) {
                throw said.fault(said.exit() == ExitCode.DIFFERENT.number());
            }
            mark(done);
            return true;
        }
    }

    /** Makes a plan; returns whether it did, or this version must refuse it. */
    private boolean plan(List<String> words, Path to) throws DrillException {
        List<Integer> may = List.of(0, ExitCode.REFUSED.number());
        List<String> line = words(all(List.of("plan"), words), "-o", to.toString());
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WHOLE_AGAIN_SECONDS);
        while (true) {
            DrillShell.Said said = shell.run("plan " + words.get(0), may, line);
            if (said.exit() == 0) {
                return true;
            }
            if (said.exit() == ExitCode.REFUSED.number() && words.get(0).equals("bridge") && cannotBridge()) {
                record.refused();
                return false;
            }
            if (!may.contains(said.exit()) || System.nanoTime() > end) {
                throw said.fault(false);
            }
            DrillShell.pause(2000); // streams are often whole again some seconds after a plan
        }
    }

    /** Returns whether there is anything to do for a plan. */
    boolean due(String... words) {
        List<String> line = words(all(List.of("plan"), List.of(words)), "--detailed-exitcode");
        return shell.quietly(line).exit() == ExitCode.DIFFERENT.number();
    }

    /**
     * Returns whether this version must refuse to bridge an absence: from 2.12.14 and 2.14.4 up to 2.15, only servers with the names of the lost ones give a quorum, and those cannot be withdrawn when the originals return.
     */
    boolean cannotBridge() {
        return Stream.of(Technique.ARBITER, Technique.NEW_SERVERS, Technique.RESCUE)
                .noneMatch(t -> t.worksOn(version()));
    }

    /** Writes a plan that was carried out as an HTML page, with the progress of its run. */
    private void html(Path plan) throws DrillException {
        List<String> words = List.of("show", plan.toString(), "--format", "html", "--journal", plan + ".journal.jsonl");
        write(plan.getFileName().toString().replace(".yaml", ".html"), shell.quietly(words));
    }

    private void write(String file, DrillShell.Said said) throws DrillException {
        try {
            Files.writeString(out.resolve(file), said.out(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new DrillException("The file " + file + " cannot be written.");
        }
    }

    /**
     * Checks the invariants. Under load a single observation can find a replica one message behind, so an invariant counts as broken only when it stays broken for a while. A site that was started by hand has its leaders where elections put them.
     *
     * @return whether replicas were behind all the time, which on a busy machine each observation can find under load, so that it must be looked at again without
     */
    private boolean verify(boolean loaded) throws DrillException {
        List<Integer> may = List.of(0, ExitCode.DIFFERENT.number());
        var found = new TreeMap<String, String>();
        DrillShell.missing(SETTLE_SECONDS, 0, () -> {
            DrillShell.Said said = shell.run("verify", may, words(List.of("verify"), "--format", "json"));
            found.clear();
            found.putAll(CommandOutput.broken(said.out())
                    .filter(f -> may.contains(said.exit()))
                    .orElseThrow(() -> said.fault(false)));
            if (record.wasRefused()) {
                found.remove(LEADERS_AT_HOME);
            }
            if (!found.isEmpty()) {
                shell.say("still broken: " + listed(found));
            }
            return listed(found);
        });
        if (loaded) {
            mark(Mark.Kind.VERIFIED);
        }
        boolean behind = loaded && found.remove(ALL_CURRENT) != null;
        found.forEach((code, evidence) -> record.fault(code + " is broken: " + evidence, true));
        return behind;
    }

    private static String listed(Map<String, String> broken) {
        return broken.entrySet().stream()
                .map(e -> e.getKey() + " " + e.getValue())
                .collect(Collectors.joining("; "));
    }

    /** Waits until {@code verify} calls those invariants broken that the drill breaks on purpose. */
    void awaitBroken(Predicate<Set<String>> purpose) throws DrillException {
        long begin = System.nanoTime();
        DrillShell.await(() -> {
            DrillShell.Said said = shell.quietly(words(List.of("verify"), "--format", "json"));
            Optional<SortedMap<String, String>> broken = CommandOutput.broken(said.out());
            if (broken.isEmpty()) {
                return said.last();
            }
            if (!purpose.test(broken.get().keySet())) {
                return "`verify` calls other invariants broken than this drill breaks: " + listed(broken.get());
            }
            shell.note("verify, broken on purpose", said, true, begin);
            shell.say("broken on purpose: " + listed(broken.get()));
            return "";
        });
    }

    private void audit() throws DrillException {
        List<String> line = words(List.of("lab", "audit"), "--ledger", ledger().toString(), "--format", "json");
        DrillShell.Said said = shell.run("audit", List.of(0, ExitCode.DIFFERENT.number()), line);
        AuditFacts facts = CommandOutput.read(AuditFacts.class, said.out()).orElseThrow(() -> said.fault(false));
        record.audit(facts);
        write("audit.json", said);
        if (facts.verdict() == AuditReport.Verdict.OPEN) {
            throw new DrillException("At the end of the drill, a stream could not be read: " + said.last());
        }
    }
}

package io.stretchc.application.drill;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Labs;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.drill.codec.CommandOutput;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.drill.report.AuditOutput;
import io.stretchc.drill.report.Milestone;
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
 * @param topologyFile the topology file, which scripts can change
 * @param topology the topology that the drill begins with
 * @param outputDirectory the directory for the drill's files
 * @param labName the name of the lab
 */
record DrillSession(
        Console console,
        DrillRequest options,
        DrillTopology topologyFile,
        ResolvedTopology topology,
        DrillTarget target,
        Path outputDirectory,
        String labName,
        DrillShell shell,
        DrillResults results) {
    static final long HOLD_MILLIS = 3000;

    private static final long WARM_UP_MILLIS = 4000;
    private static final String REPLICAS_CURRENT_INVARIANT = "IV203";
    private static final String PREFERRED_LEADERS_INVARIANT = "IV208";
    private static final int MAX_APPLY_ATTEMPTS = 4;
    private static final long PLAN_RETRY_SECONDS = 180;
    private static final int VERIFY_RETRY_SECONDS = 60;

    /** Runs the whole drill: starts the lab and the load, plays the script, and checks the end state. */
    void run(DrillScript script) throws DrillException {
        script.prepare(this);
        startLab();
        Process loadProcess = startLoad(script.createStreams(streams()), script.loadStreamKinds());
        script.run(this);
        boolean replicasLagged = verify(true);
        DrillShell.pause(HOLD_MILLIS);
        loadProcess.destroy(); // SIGTERM, upon which the load ends properly
        DrillShell.awaitExit(loadProcess, "lab load", 3);
        mark(Milestone.Kind.LOAD_ENDED);
        if (replicasLagged) {
            verify(false);
        }
        script.verifyAfterLoad(this);
        audit();
    }

    ServerVersion version() {
        return Objects.requireNonNull(topology.backbone().version());
    }

    /** The topology file as it is now, as a user would name it. */
    String topologyPath() {
        return topologyFile.file();
    }

    /** The directory for backups, if the drill makes any. */
    Path backupDirectory() {
        return outputDirectory.resolve("backups");
    }

    DrillStreams streams() {
        return new DrillStreams(this);
    }

    /** Logs in to the servers that the lab has now. */
    DrillCluster cluster() throws DrillException {
        LabState state = labState();
        return new DrillCluster(this, Labs.logins(state, state.backbone()));
    }

    /** Writes a topology with a change in the lost site, and uses it from now on. */
    void changeTopology(TopologyChange change) throws DrillException {
        if (!topologyFile.edit(d -> d.change(change, target.site().text()))) {
            throw new DrillException("All servers of " + Messages.of(target.site())
                    + " have the same tags, so no two can exchange them. Name another site with `--lost`.");
        }
    }

    /** Lets clients write for some seconds. */
    void warmUp() throws DrillException {
        DrillShell.pause(WARM_UP_MILLIS);
    }

    /** Lets clients write for some seconds, and then records how the night begins. */
    void warmUpAndMark(Milestone.Kind kind) throws DrillException {
        warmUp();
        mark(kind);
    }

    void mark(Milestone.Kind kind) {
        results.mark(kind, Instant.now());
    }

    /**
     * Records what the loss of servers left.
     *
     * @param before the cluster before the loss
     * @param disks whether their disks are lost too
     */
    void recordServerLoss(ClusterSnapshot before, List<ServerName> lostServers, boolean disks) throws DrillException {
        Instant at = Instant.now();
        results.recordServerLoss(before, observe(), lostServers, disks, at);
    }

    /** Reads the current state of the lab. */
    LabState labState() throws DrillException {
        try {
            return Labs.of(console.environment()).select(labName);
        } catch (LocalServerException e) {
            throw new DrillException(e.getMessage());
        }
    }

    /** Observes the cluster once. */
    ClusterSnapshot observe() throws DrillException {
        try {
            return cluster().observe();
        } catch (QueryFault e) {
            throw new DrillException("The cluster cannot be observed: " + e.getMessage());
        }
    }

    /** The words of a command about the topology in this lab: the command with its arguments, and options. */
    List<String> commandLine(List<String> command, String... options) {
        return concat(command, List.of(topologyPath(), "--lab", labName), options);
    }

    /** Runs a command about servers of the lab. */
    void runLabCommand(String name, String action, String... arguments) throws DrillException {
        shell.runOrFail(name, concat(List.of("lab", action), List.of(arguments), "--lab", labName));
    }

    private static List<String> concat(List<String> first, List<String> then, String... last) {
        return Stream.of(first, then, List.of(last)).flatMap(List::stream).toList();
    }

    private void startLab() throws DrillException {
        var arguments = new ArrayList<>(List.of("lab", "up", topologyPath(), "--name", labName));
        arguments.addAll(List.of("--server-version", version().toString()));
        if (options.firstPort() != null) {
            arguments.addAll(List.of("--ports", options.firstPort().toString()));
        }
        if (options.useNamespaces()) {
            arguments.add("--netns");
        }
        if (options.distance() != null) {
            arguments.addAll(List.of(options.distance().toString().split(" ", -1)));
        }
        shell.runOrFail("lab", arguments);
    }

    /** Starts the load, and waits until every stream has taken a message. */
    private Process startLoad(List<String> streams, String kinds) throws DrillException {
        var arguments = new ArrayList<>(commandLine(List.of("lab", "load"), "--for", "6h", "--streams", kinds));
        arguments.addAll(List.of(
                "--rate",
                String.valueOf(options.rate()),
                "--ledger",
                ledgerFile().toString()));
        target.minorityElsewhereTags().forEach(t -> arguments.addAll(List.of("--tag", t)));
        streams.forEach(s -> arguments.addAll(List.of("--stream", s)));
        target.account().ifPresent(a -> arguments.addAll(List.of("--account", a)));
        shell.report("$ " + DrillShell.formatCommand(arguments) + " &");
        shell.recordStage("load", new DrillShell.CommandResult(arguments, 0, "", ""), true, System.nanoTime());
        Process loadProcess = shell.startProcess(
                outputDirectory.resolve("load.log"), labState().clientCommandPrefix(), arguments);
        DrillShell.await(() -> {
            if (!loadProcess.isAlive()) {
                throw new DrillException(
                        "`lab load` ended with exit code " + loadProcess.exitValue() + "; load.log says why.");
            }
            boolean allAcknowledged = readClientView()
                    .filter(v -> v.streams(0, 0).stream().allMatch(s -> s.acked() > 0))
                    .isPresent();
            return allAcknowledged ? "" : "the load did not get an ack from every stream; load.log says more";
        });
        return loadProcess;
    }

    private Path ledgerFile() {
        return outputDirectory.resolve("ledger.jsonl");
    }

    /** The load as its clients saw it so far; empty before it begins. */
    Optional<ClientView> readClientView() {
        try (InputStream in = Files.newInputStream(ledgerFile())) {
            return Optional.of(new ClientView(new LedgerCodec().read(in)));
        } catch (IOException | LedgerException e) {
            return Optional.empty();
        }
    }

    /** Moves every leader that has a healthy replica in the site into the site. */
    void moveLeadersIntoSite() throws DrillException {
        shell.report("moving the leaders to " + target.site());
        long startNanos = System.nanoTime();
        String elsewhere = cluster().moveLeadersIntoSite();
        String text =
                elsewhere.isEmpty() ? "all leaders that can be in the site are there" : "still elsewhere: " + elsewhere;
        shell.report(text);
        shell.recordStage(
                "leaders into the site", DrillShell.CommandResult.ofAction(text), elsewhere.isEmpty(), startNanos);
    }

    /** Kills the site and waits until its loss is observed. */
    void killSite() throws DrillException {
        mark(Milestone.Kind.KILLED);
        runLabCommand("loss", "kill", target.site().text());
        long startNanos = System.nanoTime();
        cluster().awaitLoss();
        mark(Milestone.Kind.DETECTED);
        var result = DrillShell.CommandResult.ofAction("no server of the site answers or is named as leader");
        shell.recordStage("detection", result, true, startNanos);
    }

    /**
     * Carries out the plan of a change, or the one for the time after a loss.
     *
     * @param arguments the words after {@code plan}
     * @return whether there was one; otherwise it was refused, as this version must
     */
    boolean planAndApply(String... arguments) throws DrillException {
        return planAndApplyWithRetries(List.of(arguments), Milestone.Kind.PLANNED, Milestone.Kind.APPLIED);
    }

    /** Carries out the plan for the way back. */
    void planAndApplyFailback(String... arguments) throws DrillException {
        planAndApplyWithRetries(List.of(arguments), Milestone.Kind.FAILBACK_PLANNED, Milestone.Kind.FAILBACK_APPLIED);
    }

    /** Moves streams and leaders home, if anything is elsewhere. */
    void restorePlacement() throws DrillException {
        if (hasWorkFor("home")) {
            planAndApplyFailback("home");
        }
    }

    /** Plans and applies. A cluster under load can make a plan stale before it is applied; then the plan is made again, as a person would do. */
    private boolean planAndApplyWithRetries(List<String> arguments, Milestone.Kind planned, Milestone.Kind done)
            throws DrillException {
        int runs = 0;
        for (int i = 1; ; i++) {
            Path file = outputDirectory.resolve(results.nextPlanNumber() + "-" + arguments.get(0) + "-plan.yaml");
            boolean made = createPlan(arguments, file);
            Instant ready = Instant.now();
            if (!made) {
                results.mark(planned, ready);
                return false;
            }
            var apply = new DrillApply(
                    this, file, options.killApply() ? DrillApply.killAtEveryStep() : DrillApply.NEVER_KILL);
            Plan plan = apply.plan;
            results.recordFirstPlan(plan);
            if (plan.scenario().recovers()) {
                results.recordLossReport(plan);
            }
            DrillShell.CommandResult result = apply.run(MAX_APPLY_ATTEMPTS, i < MAX_APPLY_ATTEMPTS);
            runs += apply.runs();
            if (result.exitCode() == ExitCode.REFUSED.number() && i < MAX_APPLY_ATTEMPTS) {
                shell.report("the plan is stale: making it again");
                continue;
            }
            results.mark(planned, ready);
            results.appliedPlans.add(apply.summarize(runs));
            writePlanPage(file);
            if (planned == Milestone.Kind.PLANNED) {
                apply.completionTime(new StepId("await-leader"))
                        .ifPresent(at -> results.mark(Milestone.Kind.META_LEADER_ELECTED, at));
            }
            if (result.exitCode() != 0) {
                throw result.fault(result.exitCode() == ExitCode.DIFFERENT.number());
            }
            mark(done);
            return true;
        }
    }

    /** Makes a plan; returns whether it did, or this version must refuse it. */
    private boolean createPlan(List<String> arguments, Path to) throws DrillException {
        List<Integer> expectedExitCodes = List.of(0, ExitCode.REFUSED.number());
        List<String> command = commandLine(concat(List.of("plan"), arguments), "-o", to.toString());
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PLAN_RETRY_SECONDS);
        while (true) {
            DrillShell.CommandResult result = shell.run("plan " + arguments.get(0), expectedExitCodes, command);
            if (result.exitCode() == 0) {
                return true;
            }
            if (result.exitCode() == ExitCode.REFUSED.number()
                    && arguments.get(0).equals("bridge")
                    && cannotBridge()) {
                results.recordExpectedRefusal();
                return false;
            }
            if (!expectedExitCodes.contains(result.exitCode()) || System.nanoTime() > deadline) {
                throw result.fault(false);
            }
            DrillShell.pause(2000); // streams are often whole again some seconds after a plan
        }
    }

    /** Returns whether there is anything to do for a plan. */
    boolean hasWorkFor(String... arguments) {
        List<String> command = commandLine(concat(List.of("plan"), List.of(arguments)), "--detailed-exitcode");
        return shell.runUnrecorded(command).exitCode() == ExitCode.DIFFERENT.number();
    }

    /**
     * Returns whether this version must refuse to bridge an absence: from 2.12.14 and 2.14.4 up to 2.15, only servers with the names of the lost ones give a quorum, and those cannot be withdrawn when the originals return.
     */
    boolean cannotBridge() {
        return Stream.of(Technique.ARBITER, Technique.NEW_SERVERS, Technique.RESCUE)
                .noneMatch(t -> t.worksOn(version()));
    }

    /** Writes a plan that was carried out as an HTML page, with the progress of its run. */
    private void writePlanPage(Path plan) throws DrillException {
        List<String> arguments =
                List.of("show", plan.toString(), "--format", "html", "--journal", plan + ".journal.jsonl");
        writeOutput(plan.getFileName().toString().replace(".yaml", ".html"), shell.runUnrecorded(arguments));
    }

    private void writeOutput(String file, DrillShell.CommandResult result) throws DrillException {
        try {
            Files.writeString(outputDirectory.resolve(file), result.out(), StandardCharsets.UTF_8);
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
        List<Integer> expectedExitCodes = List.of(0, ExitCode.DIFFERENT.number());
        var violations = new TreeMap<String, String>();
        DrillShell.poll(VERIFY_RETRY_SECONDS, 0, () -> {
            DrillShell.CommandResult result =
                    shell.run("verify", expectedExitCodes, commandLine(List.of("verify"), "--format", "json"));
            violations.clear();
            violations.putAll(CommandOutput.readViolations(result.out())
                    .filter(f -> expectedExitCodes.contains(result.exitCode()))
                    .orElseThrow(() -> result.fault(false)));
            if (results.wasRefused()) {
                violations.remove(PREFERRED_LEADERS_INVARIANT);
            }
            if (!violations.isEmpty()) {
                shell.report("still broken: " + describeViolations(violations));
            }
            return describeViolations(violations);
        });
        if (loaded) {
            mark(Milestone.Kind.VERIFIED);
        }
        boolean replicasLagged = loaded && violations.remove(REPLICAS_CURRENT_INVARIANT) != null;
        violations.forEach((code, evidence) -> results.fault(code + " is broken: " + evidence, true));
        return replicasLagged;
    }

    private static String describeViolations(Map<String, String> violations) {
        return violations.entrySet().stream()
                .map(e -> e.getKey() + " " + e.getValue())
                .collect(Collectors.joining("; "));
    }

    /** Waits until {@code verify} calls those invariants broken that the drill breaks on purpose. */
    void awaitViolations(Predicate<Set<String>> isIntended) throws DrillException {
        long startNanos = System.nanoTime();
        DrillShell.await(() -> {
            DrillShell.CommandResult result = shell.runUnrecorded(commandLine(List.of("verify"), "--format", "json"));
            Optional<SortedMap<String, String>> violations = CommandOutput.readViolations(result.out());
            if (violations.isEmpty()) {
                return result.summary();
            }
            if (!isIntended.test(violations.get().keySet())) {
                return "`verify` calls other invariants broken than this drill breaks: "
                        + describeViolations(violations.get());
            }
            shell.recordStage("verify, broken on purpose", result, true, startNanos);
            shell.report("broken on purpose: " + describeViolations(violations.get()));
            return "";
        });
    }

    private void audit() throws DrillException {
        List<String> command =
                commandLine(List.of("lab", "audit"), "--ledger", ledgerFile().toString(), "--format", "json");
        DrillShell.CommandResult result = shell.run("audit", List.of(0, ExitCode.DIFFERENT.number()), command);
        AuditOutput auditOutput =
                CommandOutput.read(AuditOutput.class, result.out()).orElseThrow(() -> result.fault(false));
        results.recordAudit(auditOutput);
        writeOutput("audit.json", result);
        if (auditOutput.verdict() == AuditReport.Verdict.OPEN) {
            throw new DrillException("At the end of the drill, a stream could not be read: " + result.summary());
        }
    }
}

package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillApplications.EndState;
import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.application.lab.LabAccess;
import io.stretchc.application.lab.LabCatalog;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.checks.InterestCleanup;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.drill.codec.CommandOutput;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.drill.report.AuditOutput;
import io.stretchc.drill.report.Milestone;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.codec.LedgerCodec;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.ClientView;
import io.stretchc.lab.ledger.LedgerException;
import io.stretchc.lab.load.Applications;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.release.Technique;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One drill in its lab. {@link #run} gives the sequence that all drills share; the other methods are the actions that a
 * {@link DrillScript} can take, each of which is recorded for the report.
 *
 * @param topologyFile the current topology file, which scripts can change
 * @param topology the topology with which the drill began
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
    private static final Duration WARM_UP_TIME = Duration.ofSeconds(4);
    private static final Duration HOLD_TIME = Duration.ofSeconds(3);
    private static final Duration LOAD_EXIT_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration VERIFY_RETRY_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration CLEANUP_POLL_INTERVAL = Duration.ofSeconds(5);
    private static final String REPLICAS_CURRENT_INVARIANT = "IV203";
    private static final String CONSUMERS_HEALTHY_INVARIANT = "IV210";
    private static final String PREFERRED_LEADERS_INVARIANT = "IV208";
    private static final String NOTHING_STRANDED_INVARIANT = "IV410";

    /** Starts the lab, and runs the script in it. */
    void run(DrillScript script) throws DrillException {
        script.prepare(this);
        startLab(script.labOptions(options));
        if (script.usesLoad()) {
            runUnderLoad(script);
        } else {
            script.run(this);
        }
    }

    /** Starts the load and the applications, runs the script, verifies the cluster, stops them and audits the ledger. */
    private void runUnderLoad(DrillScript script) throws DrillException {
        Process load = startLoad(script.createStreams(streams()), script.loadStreamKinds());
        var violations = new TreeMap<String, String>();
        DrillApplications.runDuring(this, target.account().orElse(""), EndState.HEALTHY, () -> {
            if (script.checksContents()) {
                DrillContents.runDuring(this, () -> script.run(this));
            } else {
                script.run(this);
            }
            progress().begin(DrillPhase.VERIFY);
            violations.putAll(findLastingViolations(Set.of()));
            mark(Milestone.Kind.VERIFIED);
        });
        // Under load on a busy machine, every observation can find a replica behind. That is checked again without
        // load.
        boolean replicasLagged = violations.remove(REPLICAS_CURRENT_INVARIANT) != null;
        recordViolations(violations);

        hold();
        stopLoad(load);
        if (replicasLagged) {
            recordViolations(findLastingViolations(violations.keySet()));
        }
        script.verifyAfterLoad(this);
        audit();
    }

    /** Returns the same drill with another site to disrupt. */
    DrillSession withTarget(DrillTarget other) {
        return new DrillSession(
                console, options, topologyFile, topology, other, outputDirectory, labName, shell, results);
    }

    ServerVersion version() {
        return Objects.requireNonNull(topology.backbone().version());
    }

    /** Returns the current topology file, as it is written on a command line. */
    String topologyPath() {
        return topologyFile.file();
    }

    /** Returns the directory for backups, which exists only if the script has made one. */
    Path backupDirectory() {
        return outputDirectory.resolve("backups");
    }

    DrillProgress progress() {
        return shell.progress();
    }

    /** Begins a phase that concerns the target site. */
    void beginInTarget(DrillPhase phase) {
        progress().begin(phase, target.label());
    }

    DrillStreams streams() {
        return new DrillStreams(this);
    }

    /** Returns direct access to the servers that the lab has now. */
    DrillCluster cluster() throws DrillException {
        LabState state = labState();
        return new DrillCluster(this, LabAccess.connectionSettingsFor(state, state.backbone()));
    }

    /** Writes a topology with a change in the target site, and uses it from now on. */
    void changeTopology(TopologyChange change) throws DrillException {
        boolean changed =
                topologyFile.edit(draft -> draft.change(change, target.site().text()));
        if (!changed) {
            throw new DrillException("Cannot swap tags: all servers in site " + Messages.quote(target.site())
                    + " have the same tags. Choose another site with `--lost`.");
        }
    }

    /** Lets the load run undisturbed for a few seconds, so that the report has a baseline. */
    void warmUp() throws DrillException {
        DrillShell.pause(WARM_UP_TIME);
    }

    void warmUpAndMark(Milestone.Kind kind) throws DrillException {
        warmUp();
        mark(kind);
    }

    /** Leaves the cluster in its current state for a few seconds, so that clients write in that state. */
    void hold() throws DrillException {
        DrillShell.pause(HOLD_TIME);
    }

    void mark(Milestone.Kind kind) {
        results.mark(kind, Instant.now());
    }

    /**
     * Observes the cluster and records which messages survived the loss of some servers.
     *
     * @param before the cluster before the loss
     */
    void recordServerLoss(ClusterSnapshot before, List<ServerName> lostServers, DrillResults.Disks disks)
            throws DrillException {
        Instant at = Instant.now();
        results.recordServerLoss(before, observe(), lostServers, disks, at);
    }

    LabState labState() throws DrillException {
        try {
            return LabCatalog.of(console.environment()).select(labName);
        } catch (LocalServerException e) {
            throw new DrillException(Messages.toOneLine(e.getMessage()));
        }
    }

    /** Returns the lab's servers in a site, without standbys. */
    List<ServerName> labServersIn(String site) throws DrillException {
        return labState().servers().stream()
                .filter(server ->
                        server.role() == Role.SERVER && server.location().equals(site))
                .map(LocalServer::name)
                .toList();
    }

    ClusterSnapshot observe() throws DrillException {
        try {
            return cluster().observe();
        } catch (QueryFault e) {
            throw new DrillException("Cannot query the cluster. " + Messages.toOneLine(e.getMessage()));
        }
    }

    /** Builds the command line {@code COMMAND... TOPOLOGY --lab NAME OPTIONS...}. */
    List<String> commandLine(List<String> command, String... extraOptions) {
        return concat(command, List.of(topologyPath(), "--lab", labName), extraOptions);
    }

    /** Runs {@code lab ACTION ARGUMENTS...}, and ends the drill unless it succeeds. */
    void runLabCommand(String stageName, String action, String... arguments) throws DrillException {
        shell.runOrFail(stageName, concat(List.of("lab", action), List.of(arguments), "--lab", labName));
    }

    private static List<String> concat(List<String> first, List<String> second, String... last) {
        return Stream.of(first, second, List.of(last)).flatMap(List::stream).toList();
    }

    private void startLab(List<String> labOptions) throws DrillException {
        progress().begin(DrillPhase.START_LAB, version());
        var arguments = new ArrayList<>(List.of("lab", "up", topologyPath(), "--name", labName));
        arguments.addAll(List.of("--server-version", version().toString()));
        if (options.firstPort() != null) {
            arguments.addAll(List.of("--ports", options.firstPort().toString()));
        }
        if (options.useNamespaces()) {
            arguments.add("--netns");
        }
        if (options.distance() != null) {
            arguments.addAll(options.distance().toOptions());
        }
        arguments.addAll(labOptions);
        shell.runOrFail("start lab", arguments);
    }

    /** Starts {@code lab load} in the background, and waits until every stream has acknowledged a message. */
    Process startLoad(List<String> existingStreams, String streamKinds) throws DrillException {
        progress().begin(DrillPhase.START_LOAD, options.rate());
        var arguments = new ArrayList<>(commandLine(List.of("lab", "load"), "--for", "6h", "--streams", streamKinds));
        arguments.addAll(List.of(
                "--rate",
                String.valueOf(options.rate()),
                "--ledger",
                ledgerFile().toString()));
        target.minorityElsewhereTags().forEach(tag -> arguments.addAll(List.of("--tag", tag)));
        existingStreams.forEach(stream -> arguments.addAll(List.of("--stream", stream)));
        target.account().ifPresent(account -> arguments.addAll(List.of("--account", account)));
        progress().command(DrillShell.formatCommand(arguments) + " &");
        shell.recordSuccess(
                "start load", new CommandResult(arguments, ExitCode.OK.number(), "", ""), System.nanoTime());
        Process load = shell.startProcess(
                outputDirectory.resolve("load.log"), labState().clientCommandPrefix(), arguments);
        DrillShell.await(() -> {
            if (!load.isAlive()) {
                throw new DrillException("`stretchc lab load` exited with code " + load.exitValue() + ". See "
                        + outputDirectory.resolve("load.log") + ".");
            }
            boolean allAcknowledged = readClientView()
                    .filter(view -> view.streams(0, 0).stream().allMatch(stream -> stream.acked() > 0))
                    .isPresent();
            return allAcknowledged ? "" : "a stream has not acknowledged any message (see load.log)";
        });
        return load;
    }

    void stopLoad(Process load) throws DrillException {
        load.destroy(); // On SIGTERM the load waits for outstanding acks and completes its ledger.
        DrillShell.awaitExit(load, "lab load", LOAD_EXIT_TIMEOUT);
        mark(Milestone.Kind.LOAD_ENDED);
    }

    private Path ledgerFile() {
        return outputDirectory.resolve("ledger.jsonl");
    }

    /** Reads the ledger as far as it is written; empty before the load has begun. */
    Optional<ClientView> readClientView() {
        try (InputStream in = Files.newInputStream(ledgerFile())) {
            return Optional.of(new ClientView(new LedgerCodec().read(in)));
        } catch (IOException | LedgerException e) {
            return Optional.empty();
        }
    }

    /** Moves as many leaders as possible into the target site, which makes its loss the worst case. */
    void moveLeadersIntoSite() throws DrillException {
        beginInTarget(DrillPhase.MOVE_LEADERS);
        long startNanos = System.nanoTime();
        String elsewhere = cluster().moveLeadersIntoSite();
        String text = elsewhere.isEmpty() ? "Moved all leaders that can move" : "Could not move " + elsewhere;
        progress().detail(text);
        shell.recordStage("move leaders", CommandResult.ofAction(text), elsewhere.isEmpty(), startNanos);
    }

    /** Kills the servers of the target site, and waits until the survivors have noticed. */
    void killSite() throws DrillException {
        beginInTarget(DrillPhase.KILL);
        mark(Milestone.Kind.KILLED);
        runLabCommand("kill", "kill", target.site().text());
        long startNanos = System.nanoTime();
        cluster().awaitLoss();
        mark(Milestone.Kind.DETECTED);
        var result = CommandResult.ofAction("The killed servers are unreachable, and none is reported as meta leader");
        shell.recordSuccess("detection", result, startNanos);
    }

    /**
     * Creates and applies the plan for a change or a failover.
     *
     * @return false if it is a temporary failover, which this server version does not support
     */
    boolean planAndApply(DrillPlan plan) throws DrillException {
        return planAndApplyOnce(plan, Milestone.Kind.PLANNED, Milestone.Kind.APPLIED);
    }

    /** Creates and applies the plan that undoes a change or a failover. */
    void planAndApplyFailback(DrillPlan plan) throws DrillException {
        planAndApplyOnce(plan, Milestone.Kind.FAILBACK_PLANNED, Milestone.Kind.FAILBACK_APPLIED);
    }

    /** Moves streams and leaders back to their preferred placement, if any are elsewhere. */
    void restorePlacement() throws DrillException {
        if (hasWorkFor(DrillPlan.PLACEMENT)) {
            progress().begin(DrillPhase.REBALANCE);
            planAndApplyFailback(DrillPlan.PLACEMENT);
        }
    }

    /** A plan that needs a second {@code apply} fails the drill, and so does one that is refused. */
    private boolean planAndApplyOnce(DrillPlan plan, Milestone.Kind planned, Milestone.Kind applied)
            throws DrillException {
        Path planFile = outputDirectory.resolve(results.nextPlanNumber() + "-" + plan.name() + "-plan.yaml");
        boolean created = createPlan(plan, planFile);
        mark(planned);
        if (!created) {
            return false;
        }
        var apply = new DrillApply(
                this, planFile, options.killApply() ? DrillApply.killAtEveryStep() : DrillApply.NEVER_KILL);
        results.recordFirstPlan(apply.plan());
        results.recordApprovedPlan(apply.plan());
        if (apply.plan().scenario().recovers()) {
            results.recordLossReport(apply.plan());
        }
        CommandResult result = apply.run(failure -> false);
        results.recordAppliedPlan(apply.summarize());
        writePlanPage(planFile);
        if (planned == Milestone.Kind.PLANNED) {
            apply.completionTime(new StepId("await-leader"))
                    .ifPresent(at -> results.mark(Milestone.Kind.META_LEADER_ELECTED, at));
        }
        if (result.hasExitCode(ExitCode.DIFFERENT)) {
            throw result.toViolation();
        }
        if (!result.isSuccess()) {
            throw result.toFailure();
        }
        mark(applied);
        return true;
    }

    /**
     * Creates a plan.
     *
     * @return false if it is a temporary failover, which this server version does not support
     */
    private boolean createPlan(DrillPlan plan, Path planFile) throws DrillException {
        List<String> command = commandLine(plan.command(), "-o", planFile.toString());
        boolean mustBeRefused = plan.isTemporaryFailover() && !supportsTemporaryFailover();
        CommandResult result =
                shell.run("plan " + plan.name(), command, mustBeRefused ? ExitCode.REFUSED : ExitCode.OK);
        if (result.isSuccess()) {
            return true;
        }
        if (!result.hasExitCode(ExitCode.REFUSED)) {
            throw result.toFailure();
        }
        if (!mustBeRefused) {
            throw result.toRefusedPlan();
        }
        results.recordExpectedRefusal();
        return false;
    }

    /** Returns whether the plan would have steps. */
    boolean hasWorkFor(DrillPlan plan) {
        List<String> command = commandLine(plan.command(), "--detailed-exitcode");
        return shell.runUnrecorded(command).hasExitCode(ExitCode.DIFFERENT);
    }

    /**
     * Returns whether the server version can run without a site that will return with its data. From 2.12.14 and 2.14.4
     * up to 2.15 it cannot: only stand-ins restore the quorum, and they cannot be withdrawn when the originals return.
     */
    boolean supportsTemporaryFailover() {
        return Stream.of(Technique.ARBITER, Technique.NEW_SERVERS, Technique.RESCUE)
                .anyMatch(technique -> technique.worksOn(version()));
    }

    /** Writes an applied plan, with the progress from its journal, as an HTML page. */
    private void writePlanPage(Path planFile) throws DrillException {
        List<String> arguments =
                List.of("show", planFile.toString(), "--format", "html", "--journal", planFile + ".journal.jsonl");
        writeOutput(planFile.getFileName().toString().replace(".yaml", ".html"), shell.runUnrecorded(arguments));
    }

    private void writeOutput(String fileName, CommandResult result) throws DrillException {
        try {
            Files.writeString(outputDirectory.resolve(fileName), result.out(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new DrillException("Cannot write " + Messages.quote(fileName) + ".");
        }
    }

    /** Returns the evidence of the invariants that stay violated, by code. */
    private SortedMap<String, String> findLastingViolations(Set<String> recorded) throws DrillException {
        SortedMap<String, String> violations = verifyRepeatedly(recorded);
        if (violations.containsKey(CONSUMERS_HEALTHY_INVARIANT) && deleteExpiredConsumers()) {
            violations = verifyRepeatedly(recorded);
        }
        if (violations.containsKey(NOTHING_STRANDED_INVARIANT) && awaitQueueCleanup()) {
            violations.remove(NOTHING_STRANDED_INVARIANT);
        }
        return violations;
    }

    /**
     * Waits for the periodic cleanup of nats-server, which removes the messages of a work queue that were acknowledged
     * while it had no leader. No other check gains time by that.
     *
     * @return whether the work queues are known to have no stranded messages now
     */
    private boolean awaitQueueCleanup() throws DrillException {
        progress().notice(Messages.format("""
                Warning: check IV410 failed. A work queue can keep messages that were acknowledged while it had no
                leader, until the next cleanup of nats-server. Waiting up to %s s for it.""", InterestCleanup.LONGEST_WAIT.toSeconds()));
        String missing = DrillShell.poll(InterestCleanup.LONGEST_WAIT, CLEANUP_POLL_INTERVAL, () -> {
            CommandResult result = shell.run("await queue cleanup", verifyCommand(), ExitCode.OK, ExitCode.DIFFERENT);
            return CommandOutput.holds(result.out(), NOTHING_STRANDED_INVARIANT) ? "" : "the cleanup";
        });
        return missing.isEmpty();
    }

    /**
     * Runs {@code verify} until it passes, for up to a minute: under load, a single observation can find a replica one
     * message behind.
     *
     * @param recorded the checks that have failed for that long already, and are left out
     */
    private SortedMap<String, String> verifyRepeatedly(Set<String> recorded) throws DrillException {
        var violations = new TreeMap<String, String>();
        DrillShell.poll(VERIFY_RETRY_TIMEOUT, Duration.ZERO, () -> {
            CommandResult result = shell.run("verify", verifyCommand(), ExitCode.OK, ExitCode.DIFFERENT);
            if (!result.hasExitCode(ExitCode.OK, ExitCode.DIFFERENT)) {
                throw result.toFailure();
            }
            violations.clear();
            violations.putAll(CommandOutput.readViolations(result.out()).orElseThrow(result::toFailure));
            violations.keySet().removeAll(recorded);
            if (results.wasRefused()) {
                // The site was started manually, so leaders are wherever elections put them.
                violations.remove(PREFERRED_LEADERS_INVARIANT);
            }
            if (!violations.isEmpty()) {
                progress().detail("Checks that still fail: " + describeViolations(violations));
            }
            return describeViolations(violations);
        });
        return violations;
    }

    /**
     * Does what {@code status} advises for the applications' consumers that have expired, but are still listed.
     *
     * @return whether any was deleted
     */
    private boolean deleteExpiredConsumers() throws DrillException {
        long startNanos = System.nanoTime();
        List<String> deleted =
                new ExpiredConsumers(cluster()::request).deleteAmong(observe().streams());
        if (deleted.isEmpty()) {
            return false;
        }
        String text = Messages.format("""
                Warning: check IV210 failed for %s. [This ephemeral consumer had|These ephemeral consumers had] expired,
                but nats-server still listed [it|them]. The drill has deleted [it|them], as `status` advises.""", deleted);
        progress().notice(text);
        shell.recordSuccess("delete expired consumers", CommandResult.ofAction(text), startNanos);
        return true;
    }

    private List<String> verifyCommand() {
        return commandLine(List.of("verify"), "--format", "json");
    }

    private void recordViolations(Map<String, String> violations) {
        violations.forEach((code, evidence) -> results.recordViolation("Check " + code + " failed: " + evidence));
    }

    private static String describeViolations(Map<String, String> violations) {
        return violations.entrySet().stream()
                .map(violation -> violation.getKey() + " " + violation.getValue())
                .collect(Collectors.joining("; "));
    }

    /**
     * Waits until {@code verify} reports the violations that the script causes on purpose. The streams of jobs count
     * only at the end of the drill: for minutes, the meta leader can place new ones on a server that was killed.
     *
     * @param isIntended tests the codes of all violated invariants
     */
    void awaitViolations(Predicate<Set<String>> isIntended) throws DrillException {
        long startNanos = System.nanoTime();
        DrillShell.await(() -> {
            CommandResult result = shell.runUnrecorded(verifyCommand());
            Optional<SortedMap<String, String>> violations =
                    CommandOutput.readViolationsExcept(result.out(), Applications::isJobStream);
            if (violations.isEmpty()) {
                return result.summary();
            }
            String description = describeViolations(violations.get());
            if (!isIntended.test(violations.get().keySet())) {
                return "`verify` does not report the failures that this drill expects; it reports "
                        + (description.isEmpty() ? "none" : description);
            }
            shell.recordSuccess("verify (expected failures)", result, startNanos);
            progress().detail("Checks that fail as expected: " + description);
            return "";
        });
    }

    private void audit() throws DrillException {
        progress().begin(DrillPhase.AUDIT);
        List<String> command =
                commandLine(List.of("lab", "audit"), "--ledger", ledgerFile().toString(), "--format", "json");
        CommandResult result = shell.run("audit", command, ExitCode.OK, ExitCode.DIFFERENT);
        AuditOutput output = CommandOutput.read(AuditOutput.class, result.out()).orElseThrow(result::toFailure);
        results.recordAudit(output);
        writeOutput("audit.json", result);
        if (output.verdict() == AuditReport.Verdict.INCONCLUSIVE) {
            throw new DrillException("The audit is inconclusive: a stream could not be read. See "
                    + outputDirectory.resolve("audit.json") + ".");
        }
    }
}

package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.codec.CommandOutput;
import io.stretchc.drill.codec.CommandOutput.Status;
import io.stretchc.drill.random.InjectedFault.Phase;
import io.stretchc.drill.random.RandomDrill;
import io.stretchc.drill.random.RandomDrillStream;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.drill.report.Milestone;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Acts as the on-call operator of a random drill, who does only what stretchc suggests: resumes an {@code apply} that
 * a fault has stopped, plans again after a refusal, and follows the next steps of {@code status}. If that does not lead
 * to a healthy cluster within ten minutes, the cluster is wedged and the drill fails. So it does if an {@code apply}
 * stops or is refused although no fault was injected since its plan.
 *
 * <p>Decisions rest on exit codes, the JSON of {@code status} and observations. The only thing taken from the text of a
 * refusal is a suggested command line, which is run as printed; see {@link SuggestedPlans}.
 */
final class SimulatedOperator {
    private static final Duration WEDGE_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(3);

    /** How often a refusal may repeat before it is final. Elections and the reports of leaders take up to a minute. */
    private static final int MAX_REPEATED_REFUSALS = 20;

    private final DrillSession session;
    private final RandomDrill drill;
    private final FaultInjector firstPhaseFaults;
    private final FaultInjector secondPhaseFaults;
    private ServerVersion runningVersion;
    private int planAttempts;
    private int applyAttempts;

    SimulatedOperator(DrillSession session, RandomDrill drill) {
        this.session = session;
        this.drill = drill;
        this.firstPhaseFaults = new FaultInjector(session, drill, Phase.FIRST);
        this.secondPhaseFaults = new FaultInjector(session, drill, Phase.SECOND);
        this.runningVersion = session.version();
    }

    /** Makes a planned change, and follows {@code status} until the cluster matches the topology. */
    void makeChange(RandomDrill.Change change, Phase phase) throws DrillException {
        String site = change.site().text();
        session.progress().begin(DrillPhase.CHANGE, change.title());
        if (change.kind() == TopologyChange.MAINTENANCE) {
            drainAndRestart(site, faultsOf(phase));
        } else if (!session.topologyFile().editIfValid(draft -> draft.change(change.kind(), site), session.shell())) {
            session.progress().notice("Skipping this change: the topology would be invalid or unchanged");
        } else if (change.kind() == TopologyChange.UPGRADE) {
            // A lab keeps the version that it was started with, whatever its topology declares.
            runningVersion = KnownVersions.newestOfNextMinor(runningVersion).orElse(runningVersion);
            planAndApply(List.of("--upgrade-to", runningVersion.toString()), phase);
        } else {
            planAndApply(List.of(), phase);
        }
        followStatusUntilHealthy(phase);
    }

    /**
     * Drains a site, stops it and starts it again. If even a healthy cluster cannot do without the site, only its first
     * server is drained. If a site is lost meanwhile, the maintenance is abandoned.
     */
    private void drainAndRestart(String site, FaultInjector faults) throws DrillException {
        String target = site;
        String lastRefusal = "";
        for (int attempt = 0; attempt < MAX_REPEATED_REFUSALS && !faults.hasLostSite(); attempt++) {
            int appliesBefore = applyAttempts;
            CommandResult result = planAndApplyOnce(List.of("--drain", target), faults);
            boolean planRefused = result.hasExitCode(ExitCode.REFUSED) && applyAttempts == appliesBefore;
            if (result.isSuccess()) {
                result = runOkToStop(target.equals(site) ? List.of("--site", site) : List.of(target));
            }
            if (result.isSuccess()) {
                session.runLabCommand("stop", "stop", target);
                session.hold();
                session.runLabCommand("start", "start", target);
                faults.injectRemaining();
                return;
            }
            lastRefusal = result.summary();
            session.progress().detail(lastRefusal);
            if (planRefused && readStatus().filter(Status::isHealthy).isPresent()) {
                target = session.labServersIn(site).stream()
                        .map(ServerName::text)
                        .findFirst()
                        .orElse(site);
            }
            DrillShell.pause(RETRY_INTERVAL);
            faults.undoExpired();
        }
        if (!faults.hasLostSite()) {
            throw DrillException.violation(
                    "Site " + Messages.quote(site) + " could not be drained. The last error was:\n" + lastRefusal);
        }
    }

    private CommandResult runOkToStop(List<String> selection) {
        // Single-replica streams and consumers may still be on the server.
        var command = new ArrayList<>(List.of("ok-to-stop", "--singles-may-pause"));
        command.addAll(selection);
        return session.shell()
                .run("ok-to-stop", session.commandLine(command), ExitCode.OK, ExitCode.DIFFERENT, ExitCode.REFUSED);
    }

    /**
     * Creates and applies a plan, as often as it takes. If a refusal suggests another plan, that one is applied first.
     *
     * @param requested the arguments after {@code plan}; empty for the plan that stretchc recommends
     * @return whether a plan was applied or a fault was injected, so that the cluster must be checked again
     */
    boolean planAndApply(List<String> requested, Phase phase) throws DrillException {
        FaultInjector faults = faultsOf(phase);
        long deadline = System.nanoTime() + WEDGE_TIMEOUT.toNanos();
        int appliesBefore = applyAttempts;
        List<String> arguments = requested;
        var refusalsSeen = new HashSet<String>();
        String lastRefusal = "";
        int repeats = 0;
        while (System.nanoTime() < deadline && repeats < MAX_REPEATED_REFUSALS) {
            CommandResult result = planAndApplyOnce(arguments, faults);
            if (result.hasExitCode(ExitCode.OK, ExitCode.DIFFERENT)) {
                if (arguments.equals(requested)) {
                    return faults.injectRemaining() || applyAttempts > appliesBefore;
                }
                arguments = requested;
                continue;
            }
            lastRefusal = result.summary();
            if (refusalsSeen.add(lastRefusal)) {
                repeats = 0;
                session.progress().detail(lastRefusal);
            } else {
                repeats++;
                recreateStreamsThatBlockPlans();
            }
            declareStandIns(readStatus().map(Status::serversWithoutStandIn).orElse(List.of()));
            arguments = suggestedPlans().findIn(result).orElse(requested);
            DrillShell.pause(RETRY_INTERVAL);
            faults.undoExpired();
        }
        throw DrillException.violation("The cluster is stuck: `" + ("plan " + String.join(" ", arguments)).strip()
                + "` makes no progress. The last error was:\n" + lastRefusal);
    }

    /**
     * Recreates the streams without replicas, once planning again has not helped. While the meta group counts a server
     * that is down, that server may still have them, and a new stream could be placed on it.
     */
    private void recreateStreamsThatBlockPlans() throws DrillException {
        if (session.observe().meta().members().stream().allMatch(Member::keepsUp)) {
            recreateStreamsWithoutReplicas();
        }
    }

    /** Returns the result of {@code apply}, or that of {@code plan} if there was nothing to apply. */
    private CommandResult planAndApplyOnce(List<String> arguments, FaultInjector faults) throws DrillException {
        long startNanos = System.nanoTime();
        planAttempts++;
        String name = arguments.isEmpty() ? "next" : arguments.get(0).replaceFirst("^-+", "");
        Path planFile = session.outputDirectory().resolve(planAttempts + "-" + name + "-plan.yaml");
        var command = new ArrayList<>(List.of("plan"));
        command.addAll(arguments);
        CommandResult result = session.shell()
                .run(
                        "plan " + name,
                        session.commandLine(command, "-o", planFile.toString()),
                        ExitCode.OK,
                        ExitCode.REFUSED);
        checkNotFatal(result);
        if (!result.isSuccess()) {
            return result;
        }
        if (planAttempts == 1) {
            session.mark(Milestone.Kind.PLANNED);
        }
        var apply = new DrillApply(session, planFile, faults);
        // If there is nothing to do, `plan` writes a plan without steps.
        return apply.plan().steps().isEmpty() ? result : run(apply, faults, startNanos);
    }

    private CommandResult run(DrillApply apply, FaultInjector faults, long plannedNanos) throws DrillException {
        applyAttempts++;
        session.results().recordFirstPlan(apply.plan());
        faults.trackProgressOf(apply.plan());
        ClusterSnapshot before = session.observe();
        Predicate<CommandResult> isInterruptedByFault = exit -> exit.hasExitCode(ExitCode.STOPPED, ExitCode.REFUSED)
                && (firstPhaseFaults.hasDisturbedSince(plannedNanos)
                        || secondPhaseFaults.hasDisturbedSince(plannedNanos));
        CommandResult result = apply.run(isInterruptedByFault);
        if (result.hasExitCode(ExitCode.STOPPED) && isInterruptedByFault.test(result)) {
            session.progress().detail("A fault has stopped apply; resuming it: " + result.summary());
            result = apply.run(isInterruptedByFault);
        }
        checkNotFatal(result);
        if (result.hasExitCode(ExitCode.STOPPED, ExitCode.REFUSED) && !isInterruptedByFault.test(result)) {
            throw result.toFailure();
        }
        session.results().recordMemoryStreamsLostByRestart(before, apply);
        return result;
    }

    /**
     * Follows the next steps of {@code status} until the cluster is healthy and {@code plan} has nothing to do.
     * Undeclared streams that a recovery scaled down are scaled up again.
     */
    void followStatusUntilHealthy(Phase phase) throws DrillException {
        long deadline = System.nanoTime() + WEDGE_TIMEOUT.toNanos();
        String lastStatus = "";
        while (System.nanoTime() < deadline) {
            CommandResult result = session.shell().run("status", statusCommand(), ExitCode.OK);
            Status status = CommandOutput.read(Status.class, result.out()).orElse(null);
            boolean replicasRestored = session.streams().restoreReplicas(drill.streams(), session.observe());
            if (status != null) {
                Optional<List<String>> suggestedPlan = suggestedPlans().choose(status.planCommands());
                boolean healthy = replicasRestored && status.isHealthy() && suggestedPlan.isEmpty();
                if (healthy && !planAndApply(List.of(), phase)) {
                    return;
                }
                lastStatus = status.state() + ": " + status.headline();
                session.progress().detail(lastStatus);
                if (!status.serversWithoutStandIn().isEmpty()) {
                    declareStandIns(status.serversWithoutStandIn());
                    planAndApply(List.of(), phase);
                } else if (suggestedPlan.isPresent()) {
                    planAndApply(suggestedPlan.get(), phase);
                } else {
                    recreateStreamsWithoutReplicas();
                }
            }
            DrillShell.pause(RETRY_INTERVAL);
            faultsOf(phase).undoExpired();
        }
        throw DrillException.violation("The cluster is stuck: it is not healthy after following `status` for "
                + WEDGE_TIMEOUT.toMinutes() + " minutes. The last status was:\n" + lastStatus);
    }

    private List<String> statusCommand() {
        return session.commandLine(List.of("status"), "--format", "json");
    }

    private Optional<Status> readStatus() {
        return CommandOutput.read(
                Status.class, session.shell().runUnrecorded(statusCommand()).out());
    }

    /** The result must not be kept, because each change of the topology is written to a new file. */
    private SuggestedPlans suggestedPlans() {
        return new SuggestedPlans(session.topologyPath(), drill.permanentLoss());
    }

    private void declareStandIns(List<String> servers) throws DrillException {
        if (!servers.isEmpty()) {
            session.progress().detail("Declaring stand-ins for " + String.join(", ", servers));
            session.topologyFile().edit(draft -> draft.declareStandIns(servers));
        }
    }

    /**
     * Deletes and recreates the streams that have no replica left, and those that mirror or source them. A random drill
     * has no backups. Without a meta leader, streams can be neither listed completely nor created.
     */
    private void recreateStreamsWithoutReplicas() throws DrillException {
        ClusterSnapshot snapshot = session.observe();
        if (snapshot.meta().live().leader() == null) {
            return;
        }
        List<String> lost = snapshot.streams().stream()
                .filter(stream -> stream.members().isEmpty())
                .map(StreamState::name)
                .toList();
        List<RandomDrillStream> affected = drill.streams().stream()
                .filter(stream ->
                        lost.contains(stream.name()) || (stream.origin() != null && lost.contains(stream.origin())))
                .toList();
        if (affected.isEmpty()) {
            return;
        }
        String names = affected.stream().map(RandomDrillStream::name).collect(Collectors.joining(", "));
        session.progress().detail("Recreating streams that have no replica left: " + names);
        DrillCluster cluster = session.cluster();
        affected.forEach(stream -> cluster.request("STREAM.DELETE." + stream.name(), ""));
        session.streams().create(affected);
    }

    private FaultInjector faultsOf(Phase phase) {
        return phase == Phase.FIRST ? firstPhaseFaults : secondPhaseFaults;
    }

    /** Ends the drill if a command failed in a way that no state of the cluster explains. */
    private void checkNotFatal(CommandResult result) throws DrillException {
        if (result.hasExitCode(ExitCode.BUG)) {
            // The snapshot lets a developer reproduce the bug without the lab.
            String snapshotFile = session.outputDirectory().resolve("bug.json").toString();
            session.shell().run("snapshot", session.commandLine(List.of("observe"), "-o", snapshotFile), ExitCode.OK);
            throw result.toViolation();
        }
        if (result.hasExitCode(ExitCode.USAGE, ExitCode.INVALID)) {
            throw result.toFailure();
        }
    }
}

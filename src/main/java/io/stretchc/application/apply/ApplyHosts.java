package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.driver.HostException;
import io.stretchc.driver.HostProblem;
import io.stretchc.driver.Hosts;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.hosts.HostWording;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.PlanGoal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The hosts of one run of {@code apply}: their inspection, their lock and their checks. Only the ssh and Kubernetes drivers have any. */
final class ApplyHosts implements AutoCloseable {
    private final Console console;
    private final Plan plan;
    private final LiveTopology topology;
    private Hosts.@Nullable Lock lock;

    /** Begins to inspect the hosts. */
    ApplyHosts(Console console, Plan plan, LiveTopology declared, Path file) {
        this.console = console;
        this.plan = plan;
        if (LiveHosts.areUsedBy(declared)) {
            LiveHosts hosts = LiveHosts.inspect(console, declared.topology(), file.toString());
            hosts.hosts()
                    .addHosts(PlanGoal.of(plan).leavingServers().stream()
                            .map(Scenario.Former::host)
                            .toList());
            topology = declared.withHosts(hosts);
        } else {
            topology = declared;
        }
    }

    LiveTopology topology() {
        return topology;
    }

    /** Returns whether the process or the command driver starts the servers. Neither has hosts to inspect or to lock. */
    boolean areAbsent() {
        return usesDriver(Lifecycle.Kind.PROCESS) || usesDriver(Lifecycle.Kind.COMMAND);
    }

    private boolean usesDriver(Lifecycle.Kind kind) {
        return topology.localCluster().isEmpty()
                && topology.topology().source().lifecycle().kind() == kind;
    }

    /** Lifecycle commands start a server on any store, even that of a lost one, so they only deploy what does not run. */
    void checkClusterIsNew(ClusterSnapshot snapshot) throws ApplyFailure {
        Optional<Scenario.Start> start = PlanGoal.of(plan).startRequest();
        if (start.filter(Scenario.Start::isFirstDeployment).isPresent()
                && usesDriver(Lifecycle.Kind.COMMAND)
                && snapshot.meta().live().leader() != null) {
            throw ApplyFailure.refused(Reason.PLAN_NO_LONGER_POSSIBLE, """
                    the plan deploys a new cluster, but this one has a meta leader

                    No changes were made. Create a new plan, without `--first-deployment`.""");
        }
    }

    /** Takes the lock of a plan that may begin while the cluster is down. */
    Hosts.Lock lock() throws ApplyFailure {
        Hosts hosts = requireHosts().hosts();
        try {
            lock = hosts.lock().orElseThrow(() -> ApplyFailure.refused(Reason.LOCK_HELD, """
                    another apply is working on the %s

                    No changes were made. Wait until it has finished, then run this command again.""", places()));
        } catch (HostException e) {
            requireHosts().warnOfUnreachableHosts("the lock cannot be taken");
            throw new ApplyFailure(
                    ApplyFailure.Kind.UNREACHABLE,
                    Reason.LOCK_UNKNOWN,
                    "cannot lock the " + places() + "\n\nNo changes were made. " + e.getMessage());
        }
        hosts.refreshAll(); // The previous holder may have changed them until now.
        return lock;
    }

    /** Refuses to start servers if the hosts have changed in a way that forbids it. */
    void checkStartIsSafe() throws ApplyFailure {
        Optional<Scenario.Start> start = PlanGoal.of(plan).startRequest();
        if (start.isPresent() && !areAbsent()) {
            Optional<Refusal> obstacle = requireHosts().diagnose().findObstacle(start.get());
            if (obstacle.isPresent()) {
                throw ApplyFailure.refused(
                        Reason.PLAN_NO_LONGER_POSSIBLE,
                        """
                        the state of the %s does not allow this plan

                        No changes were made. %s %s""",
                        places(),
                        obstacle.get().problem(),
                        obstacle.get().remedy());
            }
        }
    }

    /** Checks every host that the remaining steps touch. A dry run is refused like any other. */
    void runPreflight(ServerRuntime driver, Progress progress) throws ApplyFailure {
        console.showActivity("Checking the " + places());
        refuseIfBlocked(driver.preflight(plan.steps().stream()
                .filter(step -> !progress.isDone(step.id()))
                .toList()));
    }

    /** Checks the hosts for a later stage. The secrets that it does not list may be those that an earlier stage replaces. */
    void runPreflightAhead(ServerRuntime driver) throws ApplyFailure {
        refuseIfBlocked(driver.preflight(plan.steps()).stream()
                .filter(problem -> problem.kind() != HostProblem.Kind.UNPLANNED_CHANGE)
                .toList());
    }

    private void refuseIfBlocked(List<HostProblem> problems) throws ApplyFailure {
        problems.stream()
                .filter(problem -> !problem.blocksApply())
                .forEach(problem -> console.say("Warning: " + problem.describe()));
        List<HostProblem> obstacles =
                problems.stream().filter(HostProblem::blocksApply).toList();
        if (!obstacles.isEmpty()) {
            throw ApplyFailure.refused(Reason.HOST_NOT_READY, """
                    the %s are not ready for this plan

                    This run made no changes. Problems:%s

                    Fix them, then run this command again.""", places(), listProblems(obstacles));
        }
    }

    /** Lists a problem that several hosts share only once. */
    private static String listProblems(List<HostProblem> problems) {
        var hostsByText = new LinkedHashMap<String, List<String>>();
        problems.forEach(problem -> hostsByText
                .computeIfAbsent(problem.text(), text -> new ArrayList<>())
                .add(problem.host()));
        return hostsByText.entrySet().stream()
                .map(entry -> "\n  - " + Messages.quoteAll(entry.getValue()) + ": " + entry.getKey())
                .collect(Collectors.joining());
    }

    private String places() {
        return HostWording.of(topology.topology().source()).places();
    }

    private LiveHosts requireHosts() throws ApplyFailure {
        return topology.hosts().orElseThrow(() -> ApplyFailure.refused(Reason.DRIVER_UNAVAILABLE, """
                the plan is for a driver, but a lab runs this topology

                Stop the lab with `stretchc lab down`, then run this command again."""));
    }

    @Override
    public void close() {
        if (lock != null) {
            lock.close();
        }
        topology.hosts().ifPresent(LiveHosts::close);
    }
}

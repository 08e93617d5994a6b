package io.stretchc.application.plan;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.FileArgument;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.SplitRisk;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.PlanVerifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The first deployment with a driver that inspects no hosts. The process driver finds its stores on this machine. The
 * command driver cannot tell a new cluster from an unreachable one, so the operator must request the plan.
 */
public final class FirstDeployment {
    private FirstDeployment() {}

    /** Returns whether the process driver is to run a topology of which no server has a store yet. */
    public static boolean isPending(LiveTopology topology) {
        return topology.localCluster().isEmpty()
                && topology.topology().source().lifecycle().kind() == Lifecycle.Kind.PROCESS
                && topology.topology().backbone().servers().stream()
                        .noneMatch(server -> Files.exists(Path.of(server.storeDir(), "jetstream")));
    }

    /** Returns the goal of an operator who says that the servers have never run. */
    public static PlanCreator.Goal requestedGoal() {
        return new PlanCreator.Goal() {
            @Override
            public PlanResult plan(LiveTopology topology, PlanInput observed) {
                return new PlanResult.Refused(List.of(Refusal.of(
                        Refusal.Reason.PRECONDITION_UNMET,
                        """
                        The cluster is not new: %s [responds|respond].

                        Run this command without `--first-deployment`. If a deployment was interrupted, apply its
                        plan again.""",
                        observed.snapshot().servers().stream()
                                .map(ServerState::name)
                                .toList())));
            }

            @Override
            public boolean requestsFirstDeployment() {
                return true;
            }
        };
    }

    /** Ends the command unless {@link #requestedGoal} suits this topology and source of observations. */
    static void checkRequest(LiveTopology topology, PlanRequest request) {
        ClusterModel cluster = topology.topology().backbone();
        if (topology.topology().source().lifecycle().kind() != Lifecycle.Kind.COMMAND
                || topology.localCluster().isPresent()
                || cluster.isMirroredSite()
                || cluster.version() == null
                || request.snapshot() != null) {
            throw new CommandExitException(ExitCode.USAGE, """
                    --first-deployment needs `lifecycle.kind: command` and `cluster.server_version`

                    It does not work with mirrored clusters, a lab or --snapshot. The process, SSH and Kubernetes drivers
                    recognize a new cluster without it.""");
        }
    }

    /**
     * Refuses a first deployment if the servers that {@code --from} describes may run unseen. Only the addresses of the
     * new topology were tried, so their silence says nothing about a cluster that has none of them.
     */
    static Optional<PlanResult> refuseBeside(String from, ClusterModel cluster, Console console) {
        if (!FileArgument.kindOf(from).describesServers()
                && !Collections.disjoint(
                        clientAddresses(cluster),
                        clientAddresses(TopologyLoader.read(console, from, cluster.version())
                                .backbone()))) {
            return Optional.empty();
        }
        return Optional.of(new PlanResult.Refused(
                List.of(Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                This plan would deploy a second, empty cluster: no server runs at an address of the topology, and the
                servers of %s may run elsewhere.

                To keep the streams, replace or move the servers one at a time, with one plan for each. To deploy an
                empty cluster, run this command without `--from`.""", Messages.quote(from)))));
    }

    /** Refuses to start new clusters that could each elect a meta leader, also beside running ones. */
    static Optional<PlanResult> refuseSplitRisk(Plan plan, PlanInput input) {
        ClusterModel backbone = input.topology().backbone();
        boolean startsNewCluster = plan.scenario().changesTopology()
                && plan.steps().stream()
                        .flatMap(step -> Stream.ofNullable(step.action().startedServer()))
                        .flatMap(name -> backbone.server(name).stream())
                        .anyMatch(server -> hasNoPeer(server.cluster(), backbone, input.snapshot()));
        return SplitRisk.findUnaccepted(input.topology())
                .filter(risk -> plan.scenario().isFirstDeployment() || startsNewCluster)
                .map(risk -> new PlanResult.Refused(
                        List.of(new Refusal(Refusal.Reason.PRECONDITION_UNMET, risk.describe(), risk.remedy()))));
    }

    private static boolean hasNoPeer(String cluster, ClusterModel backbone, ClusterSnapshot snapshot) {
        return backbone.servers().stream()
                .filter(server -> server.cluster().equals(cluster))
                .noneMatch(server -> snapshot.meta().hasMember(server.name()));
    }

    private static List<HostPort> clientAddresses(ClusterModel cluster) {
        return cluster.servers().stream().map(ServerModel::clientAddress).toList();
    }

    /** Plans the start of all servers, and the creation of the streams. */
    public static PlanResult plan(PlanInput input, PlanVerifier verifier) {
        List<ServerLocation> servers = input.topology().backbone().servers().stream()
                .map(ServerLocation::of)
                .toList();
        return verifier.verify(
                input, Planner.plan(input, new Scenario.Start(servers, /* isFirstDeployment= */ true, null)));
    }
}

package io.stretchc.recovery.plan.hosts;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the hosts know of the lost clusters of a super-cluster. Their peers stay in the meta group, so no snapshot shows
 * whether they were declared lost. Their stores hold the only replicas of their streams.
 */
public record LostClusterHosts(ResolvedTopology topology, HostInventory inventory) {
    /** Returns the servers that were declared lost with their whole cluster, and have yet to rejoin with their stores. */
    public List<ServerLocation> findAbsentMembers(ClusterSnapshot observed) {
        List<ServerModel> lost =
                regularServers().filter(this::isLostWithItsCluster).toList();
        ClusterSnapshot snapshot = observed.withMemberNames(ServerModel.names(lost));
        List<ServerModel> absent = lost.stream()
                .filter(server -> snapshot.server(server.name()).isEmpty())
                .filter(server -> !server.votes() || snapshot.meta().mayHaveMember(server.name()))
                .toList();
        return absent.stream().anyMatch(ServerModel::votes)
                ? absent.stream().map(ServerLocation::of).toList()
                : List.of();
    }

    /** The other servers of the cluster may have returned already. */
    private boolean isLostWithItsCluster(ServerModel server) {
        long epoch = inventory.lossEpoch(ServerLocation.of(server));
        return isLost(server)
                && peersOf(server).allMatch(peer -> inventory.lossEpoch(ServerLocation.of(peer)) >= epoch);
    }

    /** Returns all servers that are declared lost, as a scope in which a site stands for all of its servers. */
    public SiteName findLostScope() {
        return FailureScope.encode(regularServers()
                .filter(this::isLost)
                .map(server -> regularServers()
                                .filter(other -> Objects.equals(other.declaredSite(), server.declaredSite()))
                                .allMatch(this::isLost)
                        ? String.valueOf(server.declaredSite())
                        : server.name().text())
                .toList());
    }

    /** Returns the regular servers of a scope if they include a whole cluster; otherwise none. */
    public List<ServerLocation> findServersIfWholeCluster(SiteName scope) {
        List<String> names = FailureScope.decode(scope);
        List<ServerModel> servers = regularServers()
                .filter(server ->
                        names.contains(server.name().text()) || names.contains(String.valueOf(server.declaredSite())))
                .toList();
        return servers.stream().anyMatch(server -> peersOf(server).allMatch(servers::contains))
                ? servers.stream().map(ServerLocation::of).toList()
                : List.of();
    }

    /** Returns whether a scope includes a whole cluster, and no host has the record of a loss of one of its servers. */
    public boolean isLossUnrecorded(SiteName scope) {
        return !findServersIfWholeCluster(scope).stream().allMatch(inventory::isLost);
    }

    /** Refuses a plan that would start a server of a lost cluster without the data that it expects. */
    public Optional<Refusal> findMissingStores(Plan plan) {
        List<ServerLocation> empty = regularServers()
                .filter(server -> server.votes() && isLostWithItsCluster(server) && startsWithStore(server, plan))
                .map(ServerLocation::of)
                .filter(server -> inventory.isInspected(server.host())
                        && inventory.findData(server).isEmpty())
                .toList();
        if (empty.isEmpty()) {
            return Optional.empty();
        }
        List<ServerName> names = ServerLocation.names(empty);
        return Optional.of(Refusal.of(
                Reason.NOT_READY_TO_REJOIN,
                """
                Streams could come back empty: %s [has|have] no data in [its store|their stores].

                Mount the [disk|disks], or restore the [store|stores], then run this command again. To make other
                changes until then: `stretchc plan --lost %s TOPOLOGY`.""",
                names,
                ShellWord.quote(findLostScope().text())));
    }

    /** Returns whether a plan starts a server with its store although it was lost and is not among these members. */
    public boolean revivesOthersThan(List<ServerLocation> members, Plan plan) {
        return regularServers()
                .anyMatch(server -> isLost(server)
                        && !members.contains(ServerLocation.of(server))
                        && startsWithStore(server, plan));
    }

    private static boolean startsWithStore(ServerModel server, Plan plan) {
        return plan.steps().stream()
                .map(Step::action)
                .anyMatch(action -> server.name().equals(action.startedServer())
                        && action.role() == server.role()
                        && !action.needsEmptyStore());
    }

    private boolean isLost(ServerModel server) {
        return inventory.isLost(ServerLocation.of(server));
    }

    private Stream<ServerModel> peersOf(ServerModel server) {
        return regularServers().filter(peer -> peer.cluster().equals(server.cluster()));
    }

    /** A single cluster is never lost as a whole, since nothing would be left to fail over to. */
    private Stream<ServerModel> regularServers() {
        ClusterModel cluster = topology.backbone();
        return cluster.isSuperCluster() ? cluster.servers().stream().filter(ServerModel::isDeclared) : Stream.empty();
    }
}

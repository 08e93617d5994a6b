package io.stretchc.change.diff;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.MemberCluster;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the lists of gateways between the clusters of a topology. A server cannot reload another list. */
public final class GatewayLists {
    private static final String ADDRESSES = "gateway.gateways.*.urls";

    private GatewayLists() {}

    /** Replaces the variables that hold the gateways of the topology's own clusters by their addresses. */
    static ConfBlock withDerivedAddresses(ConfBlock compiled, ClusterModel cluster) {
        ConfBlock gateway = compiled.block("gateway");
        if (!cluster.isSuperCluster() || gateway.list("gateways").isEmpty()) {
            return compiled;
        }
        List<Object> remotes = gateway.list("gateways").stream()
                .map(remote -> withDerivedAddresses(remote, findDerived(cluster)))
                .toList();
        return compiled.with("gateway", gateway.with("gateways", remotes));
    }

    private static Object withDerivedAddresses(Object remote, List<MemberCluster> derived) {
        for (MemberCluster member : derived) {
            if (remote instanceof ConfBlock block
                    && member.name().equals(block.text("name"))
                    && block.get("urls") instanceof UnresolvedVariable) {
                return block.with("urls", RouteLists.urlsOf(member.gateways()));
            }
        }
        return remote;
    }

    /** Returns the clusters whose gateway addresses the topology does not declare. */
    private static List<MemberCluster> findDerived(ClusterModel cluster) {
        List<String> declared = Stream.ofNullable(cluster.gateway())
                .flatMap(gateway -> gateway.clusters().stream())
                .map(GatewaySpec.Remote::name)
                .toList();
        return cluster.memberClusters().stream()
                .filter(member -> !declared.contains(member.name()))
                .toList();
    }

    /**
     * Returns the addresses that a server must drop from its gateways. Its report does not tell listed addresses from
     * discovered ones. But the gateways of a cluster are derived from the same servers as its routes, and those are
     * reported as listed.
     */
    static List<SettingChange> findDropped(ServerState server, TargetConfiguration compiled, ClusterSnapshot snapshot) {
        var changes = new ArrayList<SettingChange>();
        for (MemberCluster member : findDerived(compiled.cluster())) {
            if (!listsAddressesOf(compiled.settings(), member)) {
                continue;
            }
            Set<String> hosts = findHostsOfDroppedRoutes(member, snapshot);
            List<String> wanted =
                    member.gateways().stream().map(HostPort::toString).toList();
            List<String> dropped = server.remoteGateways().entrySet().stream()
                    .filter(entry -> entry.getValue().equals(member.name()))
                    .map(Map.Entry::getKey)
                    .filter(address -> !wanted.contains(address) && hosts.contains(HostPort.parseHost(address)))
                    .toList();
            if (!dropped.isEmpty()) {
                changes.add(new SettingChange(
                        "gateway.gateways." + member.name() + ".urls",
                        ADDRESSES,
                        SettingChange.How.CHANGED,
                        String.join(", ", RouteLists.urlsOf(dropped)),
                        ""));
            }
        }
        return changes;
    }

    private static boolean listsAddressesOf(ConfBlock compiled, MemberCluster member) {
        return compiled.block("gateway").list("gateways").stream()
                .anyMatch(remote -> remote instanceof ConfBlock block
                        && member.name().equals(block.text("name"))
                        && block.get("urls") instanceof List<?>);
    }

    private static Set<String> findHostsOfDroppedRoutes(MemberCluster member, ClusterSnapshot snapshot) {
        List<String> wanted = member.routes().stream().map(HostPort::toString).toList();
        return snapshot.servers().stream()
                .filter(server -> server.cluster().equals(member.name()))
                .flatMap(server -> Stream.ofNullable(server.live().settings()))
                .flatMap(settings ->
                        JsonText.texts(JsonText.parseOrMissing(settings).at("/cluster/routes")).stream())
                .map(url -> url.replaceFirst("^.*://", ""))
                .filter(route -> !wanted.contains(route))
                .map(HostPort::parseHost)
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether a running server lists the compiled gateways in another order, or only one of the lists has its own
     * cluster. That means the same, but nats-server refuses to reload it (2.9 to 2.15).
     */
    public static boolean isListedDifferently(ServerState running, ServerModel server, ClusterModel cluster) {
        JsonNode settings = JsonText.parseOrMissing(
                Objects.requireNonNullElse(running.live().settings(), "{}"));
        List<String> reported = settings.at("/gateway/gateways").findValuesAsText("name");
        List<String> compiled = cluster.gatewaysOf(server).stream()
                .map(GatewaySpec.Remote::name)
                .toList();
        return !reported.isEmpty() && !reported.equals(compiled);
    }
}

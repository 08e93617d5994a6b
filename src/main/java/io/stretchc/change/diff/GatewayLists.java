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
    static ConfBlock withDerivedAddresses(ConfBlock compiled, ClusterModel cluster, ServerModel server) {
        ConfBlock gateway = compiled.block("gateway");
        if (!cluster.isSuperCluster() || gateway.list("gateways").isEmpty()) {
            return compiled;
        }
        List<MemberCluster> derived = findDerived(cluster, server);
        List<Object> remotes = gateway.list("gateways").stream()
                .map(remote -> withDerivedAddresses(remote, derived))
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

    /** Returns the clusters for which a server lists the derived addresses, and no declared ones in their place. */
    private static List<MemberCluster> findDerived(ClusterModel cluster, ServerModel server) {
        List<GatewaySpec.Remote> listed = cluster.gatewaysOf(server);
        return cluster.memberClusters().stream()
                .filter(member -> listed.stream()
                        .anyMatch(remote -> remote.name().equals(member.name())
                                && remote.hosts().equals(textsOf(member.gateways()))))
                .toList();
    }

    private static List<String> textsOf(List<HostPort> addresses) {
        return addresses.stream().map(HostPort::toString).toList();
    }

    /**
     * Returns the addresses that a server must drop from its gateways. Its report does not tell listed addresses from
     * discovered ones. But the gateways of a cluster are derived from the same servers as its routes, and those are
     * reported as listed.
     */
    static List<SettingChange> findDropped(ServerState server, TargetConfiguration compiled, ClusterSnapshot snapshot) {
        var changes = new ArrayList<SettingChange>();
        for (MemberCluster member : findDerived(compiled.cluster(), compiled.server())) {
            if (!listsAddressesOf(compiled.settings(), member)) {
                continue;
            }
            Set<String> hosts = findHostsOfDroppedRoutes(member, snapshot);
            List<String> wanted = textsOf(member.gateways());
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
        List<String> wanted = textsOf(member.routes());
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
     * Returns whether only one of the running and the compiled configuration of a server lists a gateway to its own
     * cluster. nats-server ignores that entry, but refuses a reload that adds or removes it (2.9 to 2.15).
     */
    public static boolean differInOwnEntry(ServerState running, ServerModel server, ClusterModel cluster) {
        JsonNode settings = JsonText.parseOrMissing(
                Objects.requireNonNullElse(running.live().settings(), "{}"));
        List<String> reported = settings.at("/gateway/gateways").findValuesAsText("name");
        boolean isCompiled = cluster.gatewaysOf(server).stream()
                .anyMatch(remote -> remote.name().equals(server.cluster()));
        return !reported.isEmpty() && reported.contains(server.cluster()) != isCompiled;
    }
}

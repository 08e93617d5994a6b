package io.stretchc.compiler.resolve;

import io.stretchc.language.diag.Code;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.Optional;

/**
 * A cluster whose new servers may expect so few peers that they elect a meta leader apart from the clusters behind their
 * gateways. Once they connect, one side loses its streams.
 *
 * @param expectedPeers the fewest peers that the servers may expect
 * @param safePeers the fewest with which they wait for the other clusters
 * @param names the host names that cause the risk, because the version counts one only if it resolves at the start
 */
public record SplitRisk(String cluster, int expectedPeers, int safePeers, List<String> names) {
    /** Finds the first cluster with that risk. */
    public static Optional<SplitRisk> find(ClusterModel backbone) {
        return Grouping.byKey(backbone.voters(), ServerModel::cluster).stream()
                .map(servers -> servers.get(0))
                .flatMap(server -> find(backbone, server).stream())
                .findFirst();
    }

    /** Finds the risk unless the topology accepts it, as that of running clusters does. */
    public static Optional<SplitRisk> findUnaccepted(ResolvedTopology topology) {
        return topology.source().accepted().contains(Code.NW103.name()) ? Optional.empty() : find(topology.backbone());
    }

    private static Optional<SplitRisk> find(ClusterModel backbone, ServerModel server) {
        if (!backbone.isSuperCluster() && backbone.externalGateways().isEmpty()) {
            return Optional.empty();
        }
        var urls = new GatewayUrls(backbone, server);
        int listed = backbone.routesOf(server).size() + urls.count();
        boolean countsEveryName =
                backbone.version() != null && ServerFact.GATEWAY_NAMES_COUNT_ONCE.isTrueFor(backbone.version());
        List<String> names = countsEveryName || FirstElection.expectedPeers(listed) < urls.safeAddresses()
                ? List.of()
                : urls.hostNames();
        int expected = FirstElection.expectedPeers(listed - names.size());
        return expected >= urls.safeAddresses()
                ? Optional.empty()
                : Optional.of(new SplitRisk(
                        server.cluster(),
                        expected,
                        urls.safeAddresses(),
                        names.stream().distinct().toList()));
    }

    /** Returns the impact and the cause. */
    public String describe() {
        String cause = names.isEmpty()
                ? "With the listed routes and gateway URLs"
                : Messages.format("If %s [has|have] no DNS record at that time", names);
        return Messages.format("""
                Cluster `%s` may elect a meta leader of its own at its first start, and lose its streams when the
                gateways connect. %s, a new server expects %s peers instead of %s.""", cluster, cause, expectedPeers, safePeers);
    }

    /** Returns the ways out. */
    public String remedy() {
        String prevention = names.isEmpty()
                ? "Give every other cluster `hosts` in place of `urls`, or list more seed routes."
                : "Use IP addresses for the gateways, or declare nats-server 2.12.10, 2.14.2 or a later release.";
        return prevention + " If the clusters already share a meta leader, add"
                + " `accept: [{ code: NW103, reason: the clusters are running }]`.";
    }
}

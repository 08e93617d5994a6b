package io.stretchc.compiler.compile;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Generates a commented starter topology for {@code stretchc init}.
 *
 * @param cluster the name of the cluster
 * @param sites the names of the sites
 * @param version the nats-server version
 */
public record Scaffold(String cluster, List<String> sites, int serversPerSite, String version, Layout layout) {
    /** Where the servers run. */
    public enum Layout {
        /** All on this machine, with consecutive ports. */
        ONE_MACHINE,
        /** Each on a host of its own, with TLS, for the ssh driver. Standby servers share these hosts. */
        SSH_HOSTS
    }

    private static final int DEFAULT_PORT_OFFSET = 2;
    private static final int FIRST_CLIENT_PORT = 4220;
    private static final int FIRST_CLUSTER_PORT = 6220;
    private static final int FIRST_MONITOR_PORT = 8220;
    private static final int FIRST_LEAF_PORT = 7420;
    private static final int FIRST_GATEWAY_PORT = 7220;

    /** On one machine, the route ports of many servers would reach the usual gateway ports. */
    private static final int FIRST_LOCAL_GATEWAY_PORT = 10_220;

    private static final int SERVERS_PER_GROUP = 3;

    /** Renders one cluster that spans all sites. */
    public String render(Templates templates) {
        Map<String, Object> values = commonValues(sites.size() * serversPerSite);
        values.put("stretched", true);
        values.put("sites", siteValues(this::stretchedStandbyLines));
        return templates.scaffold().render(values);
    }

    /** Renders a super-cluster with one cluster in each site. The second site mirrors the stream of the first. */
    public String renderSuperCluster(Templates templates) {
        Map<String, Object> values = commonValues(serversPerSite);
        values.put("super_cluster", true);
        values.put("sites", siteValues(this::superClusterStandbyLines));
        values.put("second", sites.get(1));
        return templates.scaffold().render(values);
    }

    /** Renders two mirrored clusters, of which the first site is the primary. */
    public String renderMirrored(Templates templates) {
        Map<String, Object> values = commonValues(serversPerSite);
        values.put("mirrored", true);
        values.put("sites", siteValues(site -> List.of()));
        values.put(
                "listener",
                Collections.min(sites.stream().map(SiteName::new).toList()).text());
        return templates.scaffold().render(values);
    }

    private Map<String, Object> commonValues(int serversPerCluster) {
        boolean hasSyncInterval = ServerVersion.parse(version)
                .filter(v -> !ServerFact.SYNC_INTERVAL.isTrueFor(v))
                .isEmpty();
        var values = new HashMap<String, Object>(Map.of(
                "cluster",
                cluster,
                "version",
                version,
                "sync",
                hasSyncInterval,
                "count",
                Messages.formatCount(sites.size(), "site"),
                "replicas",
                serversPerCluster >= 3 ? 3 : 1,
                "ssh",
                layout == Layout.SSH_HOSTS,
                "context_tls",
                layout == Layout.SSH_HOSTS ? ", tls_ca: secrets/ca.crt" : "",
                "first",
                sites.get(0)));
        List.of("stretched", "mirrored", "super_cluster").forEach(shape -> values.put(shape, false));
        return values;
    }

    /**
     * Returns the sites, whose servers have consecutive ports on one host. Taken round-robin from the sites, every
     * three servers form a placement group, so that no site holds a complete group. Remaining servers join the last
     * group.
     */
    private List<Object> siteValues(IntFunction<List<String>> standbyLines) {
        var result = new ArrayList<Object>();
        int index = 0;
        int groups = Math.max(1, sites.size() * serversPerSite / SERVERS_PER_GROUP);
        for (int siteIndex = 0; siteIndex < sites.size(); siteIndex++) {
            String site = sites.get(siteIndex);
            var servers = new ArrayList<Object>();
            for (int i = 1; i <= serversPerSite; i++, index++) {
                servers.add(Map.of(
                        "name",
                        site + "_" + i,
                        "host",
                        hostName(site, i),
                        "client",
                        FIRST_CLIENT_PORT + index,
                        "cluster",
                        FIRST_CLUSTER_PORT + index,
                        "monitor",
                        FIRST_MONITOR_PORT + index,
                        "leaf",
                        FIRST_LEAF_PORT + index,
                        "gateway",
                        FIRST_LOCAL_GATEWAY_PORT + index,
                        "group",
                        1 + Math.min(((i - 1) * sites.size() + siteIndex) / SERVERS_PER_GROUP, groups - 1)));
            }
            result.add(Map.of(
                    "name",
                    site,
                    "cluster",
                    clusterOf(site),
                    "dc",
                    siteIndex + 1,
                    "servers",
                    servers,
                    "preferred",
                    siteIndex == 0,
                    "ready",
                    standbyLines.apply(siteIndex)));
        }
        return result;
    }

    /** Returns the name of a site's cluster in a super-cluster, which is also a part of the name of a variable. */
    public static String clusterOf(String site) {
        return site.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private List<String> stretchedStandbyLines(int site) {
        return ServerVersion.parse(version)
                .map(known -> standbyLines(site, Technique.bestOn(known), known, port -> ""))
                .orElse(List.of());
    }

    /** A whole cluster never has stand-ins, and after a rescue it needs as many arbiters as without one. */
    private List<String> superClusterStandbyLines(int site) {
        int firstGatewayPort = layout == Layout.SSH_HOSTS ? FIRST_GATEWAY_PORT : FIRST_LOCAL_GATEWAY_PORT;
        return ServerVersion.parse(version)
                .filter(known -> Technique.bestOn(known) != Technique.STAND_INS)
                .map(known -> standbyLines(
                        site,
                        Technique.RESCUE.worksOn(known) ? Technique.ARBITER : Technique.bestOn(known),
                        known,
                        port -> ", gateway: " + (firstGatewayPort + port)))
                .orElse(List.of());
    }

    /**
     * Returns the YAML lines for the standbys that a site needs for the loss of the next site; none if the surviving
     * sites keep the quorum. Their ports follow those of the servers.
     */
    private List<String> standbyLines(
            int site, Technique technique, ServerVersion parsedVersion, IntFunction<String> morePorts) {
        int survivors = (sites.size() - 1) * serversPerSite;
        int members = sites.size() * serversPerSite;
        if (sites.size() < 2 || Quorum.isReached(survivors, members)) {
            return List.of();
        }
        int needed = technique.serversNeeded(parsedVersion, members, survivors);
        String nextSite = sites.get((site + 1) % sites.size());
        var lines = new ArrayList<String>();
        for (int i = 1; i <= needed; i++) {
            boolean hasOwnHosts = layout == Layout.SSH_HOSTS;
            int port =
                    hasOwnHosts ? DEFAULT_PORT_OFFSET + 1 + (i - 1) / serversPerSite : members + site * needed + i - 1;
            String host = hasOwnHosts ? ", host: " + hostName(sites.get(site), 1 + (i - 1) % serversPerSite) : "";
            String identity = technique == Technique.STAND_INS
                    ? "for: " + nextSite + "_" + i
                    : "name: " + sites.get(site) + "_" + (serversPerSite + i);
            lines.add("  - { " + identity + host + ", ports: { client: " + (FIRST_CLIENT_PORT + port) + ", cluster: "
                    + (FIRST_CLUSTER_PORT + port) + ", monitor: " + (FIRST_MONITOR_PORT + port) + morePorts.apply(port)
                    + " } }");
        }
        if (!lines.isEmpty()) {
            lines.add(0, technique == Technique.STAND_INS ? "stand_ins:" : "arbiters:");
        }
        return lines;
    }

    private static String hostName(String site, int number) {
        return site.toLowerCase(Locale.ROOT).replace('_', '-') + "-" + number + ".example.com";
    }
}

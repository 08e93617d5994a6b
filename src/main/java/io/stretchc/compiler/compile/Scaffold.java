package io.stretchc.compiler.compile;

import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import java.util.ArrayList;
import java.util.List;

/**
 * A first topology with comments, to start from.
 *
 * @param sites names of the sites
 * @param serversPerSite number of servers in each site
 * @param version nats-server version
 */
public record Scaffold(String cluster, List<String> sites, int serversPerSite, String version) {
    private static final int CLIENT = 4220;
    private static final int CLUSTER = 6220;
    private static final int MONITOR = 8220;
    private static final int GROUP = 3;

    /** The topology as YAML. */
    public String render(Templates templates) {
        boolean sync = ServerVersion.parse(version)
                .filter(v -> !ServerFact.SYNC_INTERVAL.isTrueFor(v))
                .isEmpty();
        int replicas = sites.size() * serversPerSite >= 3 ? 3 : 1;
        return templates
                .scaffold()
                .render(fields(
                        "cluster", cluster,
                        "version", version,
                        "sync", sync,
                        "count", Messages.count(sites.size(), "site"),
                        "sites", siteValues(),
                        "replicas", replicas,
                        "first", sites.get(0)));
    }

    /**
     * The servers with consecutive ports on one host. Counting round the sites, every three servers form a group for
     * streams, so that no site has a whole group; servers left over join the last group.
     */
    private List<Object> siteValues() {
        var result = new ArrayList<Object>();
        int index = 0;
        int groups = Math.max(1, sites.size() * serversPerSite / GROUP);
        for (int s = 0; s < sites.size(); s++) {
            String site = sites.get(s);
            var servers = new ArrayList<Object>();
            for (int i = 1; i <= serversPerSite; i++, index++) {
                servers.add(fields(
                        "name", site + "_" + i,
                        "client", CLIENT + index,
                        "cluster", CLUSTER + index,
                        "monitor", MONITOR + index,
                        "group", 1 + Math.min(((i - 1) * sites.size() + s) / GROUP, groups - 1)));
            }
            result.add(fields("name", site, "dc", s + 1, "servers", servers, "preferred", s == 0, "ready", ready(s)));
        }
        return result;
    }

    /**
     * The servers that a site would keep ready for the loss of another, on this version; none where the other sites
     * hold a majority. Their ports follow those of the servers.
     */
    private List<String> ready(int site) {
        int alive = (sites.size() - 1) * serversPerSite;
        int members = sites.size() * serversPerSite;
        ServerVersion runs = ServerVersion.parse(version).orElse(null);
        if (runs == null || sites.size() < 2 || alive >= Quorum.of(members)) {
            return List.of();
        }
        Technique technique = Technique.bestOn(runs);
        int needed = technique.serversNeeded(runs, members, alive);
        String other = sites.get((site + 1) % sites.size());
        var lines = new ArrayList<String>();
        for (int i = 1; i <= needed; i++) {
            int port = members + site * needed + i - 1;
            String who = technique == Technique.STAND_INS
                    ? "for: " + other + "_" + i
                    : "name: " + sites.get(site) + "_" + (serversPerSite + i);
            lines.add("  - { " + who + ", ports: { client: " + (CLIENT + port) + ", cluster: " + (CLUSTER + port)
                    + ", monitor: " + (MONITOR + port) + " } }");
        }
        if (!lines.isEmpty()) {
            lines.add(0, technique == Technique.STAND_INS ? "stand_ins:" : "arbiters:");
        }
        return lines;
    }
}

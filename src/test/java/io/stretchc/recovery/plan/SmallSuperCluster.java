package io.stretchc.recovery.plan;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A super-cluster with a cluster in each of the sites a, b and c, and what is seen of it while some servers are dead.
 *
 * @param sizes the number of servers in the cluster of each site; 0 for no such site
 * @param isStretched whether each site also has one server of a cluster that spans them
 */
public record SmallSuperCluster(String version, List<Integer> sizes, boolean isStretched) {
    public static final String STRETCHED = "GLOBAL";
    private static final int ARBITERS_PER_SITE = 6;

    /** A stream that runs on these servers. */
    public record Placed(String name, String cluster, List<String> servers) {
        public StreamId id() {
            return new StreamId("APP", name);
        }

        String declaration(String declaredCluster) {
            return "{ name: %s, account: APP, subjects: [%s], replicas: %d, placement: %s }"
                    .formatted(name, name, servers.size(), declaredCluster);
        }
    }

    public static SmallSuperCluster of(String version, Integer... sizes) {
        return new SmallSuperCluster(version, List.of(sizes), /* isStretched= */ false);
    }

    /** Returns every shape with two or three sites of up to three servers. */
    public static List<SmallSuperCluster> all(String version) {
        var shapes = new ArrayList<SmallSuperCluster>();
        for (int a = 1; a <= 3; a++) {
            for (int b = 1; b <= 3; b++) {
                for (int c = 0; c <= b; c++) {
                    shapes.add(of(version, a, b, c));
                    shapes.add(new SmallSuperCluster(version, List.of(a, b, c), /* isStretched= */ true));
                }
            }
        }
        return shapes;
    }

    public List<String> sites() {
        return IntStream.range(0, sizes.size())
                .filter(index -> sizes.get(index) > 0)
                .mapToObj(SmallClusters::site)
                .toList();
    }

    public static String clusterOf(String site) {
        return site.toUpperCase(Locale.ROOT);
    }

    /** Returns the servers of the cluster that is only in this site. */
    public List<String> clusterServers(String site) {
        return IntStream.rangeClosed(1, sizes.get(site.charAt(0) - 'a'))
                .mapToObj(number -> site + "_" + number)
                .toList();
    }

    public List<String> siteServers(String site) {
        return isStretched ? Lists.concat(clusterServers(site), List.of(site + "_g")) : clusterServers(site);
    }

    /** Returns a stream with one replica in each cluster, and one with three where there are as many servers. */
    public List<Placed> streams() {
        var streams = new ArrayList<Placed>();
        for (String site : sites()) {
            List<String> servers = clusterServers(site);
            streams.add(new Placed("one-" + site, clusterOf(site), servers.subList(0, 1)));
            if (servers.size() == 3) {
                streams.add(new Placed("three-" + site, clusterOf(site), servers));
            }
        }
        if (isStretched && sites().size() == 3) {
            streams.add(new Placed(
                    "stretched",
                    STRETCHED,
                    sites().stream().map(site -> site + "_g").toList()));
        }
        return streams;
    }

    /** Returns the topology that declares each stream where it is. */
    public ResolvedTopology topology() {
        return topology(
                sites(),
                streams().stream()
                        .map(stream -> stream.declaration(stream.cluster()))
                        .toList());
    }

    /** Returns the topology of some of the sites, with these declarations of streams. */
    public ResolvedTopology topology(List<String> declaredSites, List<String> streams) {
        return Topologies.resolve(declare(declaredSites, streams));
    }

    /** Returns the text of that topology. */
    String declare(List<String> declaredSites, List<String> streams) {
        var text = new StringBuilder("""
                format: 1
                cluster: { name: WORLD, server_version: %s }
                defaults: { store_dir: "./data/{server}" }
                accounts: [{ name: SYS, system: true }, { name: APP }]
                streams: %s
                sites:
                """.formatted(version, streams));
        var placements = new ArrayList<String>();
        for (String site : declaredSites) {
            List<String> servers = siteServers(site).stream()
                    .map(name -> "{ name: %1$s, host: %2$s%3$s }"
                            .formatted(
                                    name, name.replace('_', '-'), name.endsWith("_g") ? ", cluster: " + STRETCHED : ""))
                    .toList();
            List<String> arbiters = IntStream.rangeClosed(1, ARBITERS_PER_SITE)
                    .mapToObj(number -> "{ name: %1$s_x%2$d, host: %1$s-x%2$d }".formatted(site, number))
                    .toList();
            text.append("  - { name: %s, cluster: %s, servers: %s, arbiters: %s }\n"
                    .formatted(site, clusterOf(site), servers, arbiters));
            placements.add("{ name: %1$s, cluster: %1$s }".formatted(clusterOf(site)));
        }
        if (isStretched) {
            placements.add("{ name: %1$s, cluster: %1$s }".formatted(STRETCHED));
        }
        return text + "placements: " + placements + "\n";
    }

    /** Returns what the servers that are not dead report. Without a leader, nobody lists the streams of dead servers. */
    public ClusterSnapshot observe(Collection<String> dead) {
        ResolvedTopology topology = topology();
        List<ServerModel> voters = topology.backbone().voters();
        List<ServerModel> alive = voters.stream()
                .filter(server -> !dead.contains(server.name().text()))
                .toList();
        ServerName leader =
                Quorum.isReached(alive.size(), voters.size()) ? alive.get(0).name() : null;
        var view = new ServerState.MetaView(leader, voters.size(), 0, false);
        List<ServerState> servers = alive.stream()
                .map(server -> new ServerState(
                        server.name(),
                        server.name().peerId(),
                        ServerVersion.parse(version).orElseThrow(),
                        server.cluster(),
                        null,
                        server.site(),
                        server.tags(),
                        ServerState.JetStream.ENABLED,
                        new ServerState.Live("N" + server.name(), "2026-01-01T00:00:00Z", null, view, 0, 0)))
                .toList();
        var meta = new MetaGroup(
                voters.size(),
                voters.stream()
                        .map(server -> member(server.name().text(), dead))
                        .toList(),
                new MetaGroup.Live(leader, Stream.ofNullable(leader).toList()));
        List<StreamState> streams = streams().stream()
                .filter(stream -> leader != null || !dead.containsAll(stream.servers()))
                .map(stream -> observe(stream, topology, dead, leader == null ? null : true))
                .toList();
        return new ClusterSnapshot("WORLD", null, servers, meta, streams, List.of())
                .withMemberClusters(topology.backbone().clusterNames());
    }

    private static StreamState observe(
            Placed stream, ResolvedTopology topology, Collection<String> dead, @Nullable Boolean listed) {
        List<ServerName> holders = Lists.without(stream.servers(), dead).stream()
                .map(ServerName::new)
                .toList();
        if (holders.isEmpty()) {
            var live = new StreamState.Live(listed, null, List.of(), null, List.of());
            return new StreamState("APP", stream.name(), StreamConfig.UNKNOWN, List.of(), List.of(), live);
        }
        StreamSpec spec =
                new DeclaredStreamIndex(topology).find("APP", stream.name()).orElseThrow();
        String json = StreamRequest.of(spec, List.of());
        return new StreamState(
                "APP",
                stream.name(),
                new StreamConfig(
                        stream.servers().size(), null, List.of(), List.of(stream.name()), "file", "limits", json),
                stream.servers().stream().map(server -> member(server, dead)).toList(),
                List.of(),
                new StreamState.Live(
                        listed,
                        Quorum.isReached(holders.size(), stream.servers().size()) ? holders.get(0) : null,
                        holders.stream()
                                .map(holder -> new StreamState.Replica(holder, 5, 50, 1, 5))
                                .toList(),
                        null,
                        List.of()));
    }

    private static Member member(String name, Collection<String> dead) {
        var server = new ServerName(name);
        return new Member(server, server.peerId(), new Member.Live(!dead.contains(name), false, 0, Duration.ZERO));
    }

    public static PlanInput input(ResolvedTopology topology, ClusterSnapshot snapshot) {
        return new PlanInput(topology, new Plan.Source("t.yaml", "sha256:t"), snapshot, "sha256:s", null);
    }

    /** Plans a scenario and verifies the plan, as {@code plan} does. An unsafe plan throws. */
    public static PlanResult plan(ResolvedTopology topology, ClusterSnapshot snapshot, Scenario scenario) {
        PlanInput input = input(topology, snapshot).withFailureScope(scenario.site());
        return new PlanVerifier().verify(input, Planner.plan(input, scenario));
    }
}

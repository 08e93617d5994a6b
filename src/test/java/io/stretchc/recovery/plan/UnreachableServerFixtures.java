package io.stretchc.recovery.plan;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.simulate.Worlds;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.KnownVersions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Fixtures for a cluster with one unreachable server, whose streams can fall back and move home again. */
public final class UnreachableServerFixtures {
    /** "Two of three available, the third from the region": its own site first, then the other one. */
    public static final ResolvedTopology TOPOLOGY = Topologies.resolve(text("[us, emea]"));

    /** The same cluster with a host for each server, which is named like it. */
    public static final String ON_OWN_HOSTS =
            text("[us, emea]").replaceAll("\\{ name: (us|emea)_(\\d),", "$0 host: $1-$2,");

    private static final Plan.Source SOURCE = Topologies.source(text("[us, emea]"));

    private UnreachableServerFixtures() {}

    /** The stretched cluster, its placement with these fallbacks. */
    public static String text(String fallbacks) {
        return Topologies.STRETCH.replace(
                "placements:\n  - { name: ha1, tags: [\"ha:1\"], preferred_site: emea }\n", """
                    placements:
                      - { name: ha1, tags: ["ha:1"], preferred_site: emea, fallbacks: %s }
                      - { name: us, tags: ["dc:1"] }
                      - { name: emea, tags: ["dc:2"] }
                    """.formatted(fallbacks));
    }

    /** On this version, without these servers. */
    public static World world(String version, String... dead) {
        var healthy = ClusterFixture.healthy();
        TOPOLOGY.backbone().servers().forEach(s -> healthy.server(s.name().text()).version = version);
        healthy.killed(dead);
        if (List.of(dead).contains("emea_1")) {
            healthy.claimedBy("us_1");
            healthy.stream("foo").leader = "us_1";
        }
        return World.of(healthy.snapshot(), TOPOLOGY);
    }

    public static PlanResult result(World world, Scenario scenario) {
        return result(world, TOPOLOGY, scenario);
    }

    public static PlanResult result(World world, ResolvedTopology topology, Scenario scenario) {
        return Planner.plan(new PlanInput(topology, SOURCE, AfterRecovery.observe(world), "sha256:s", null), scenario);
    }

    public static Plan fallback(String version) {
        return LostSite.planned(result(world(version, "us_2"), new Scenario.Fallback(List.of(), false)));
    }

    /** What the fallback made of it, and the silent server is back with what it had. */
    public static World back(String version) {
        return revived(AfterRecovery.after(world(version, "us_2"), fallback(version)), "us_2");
    }

    public static Plan undo(String version) {
        return LostSite.planned(result(back(version), new Scenario.Fallback(List.of(), true)));
    }

    public static Plan home(String version) {
        return LostSite.planned(result(back(version), new Scenario.Home()));
    }

    public static Plan replace(String version) {
        return LostSite.planned(result(world(version, "us_2"), new Scenario.Replace(new ServerName("us_2"), null)));
    }

    /** Two members came back empty, and one of them leads; the third still has all messages. */
    static World blankLeader(String version) {
        return World.of(blankLed(version).snapshot(), TOPOLOGY);
    }

    public static io.stretchc.cluster.status.ClusterFixture blankLed(String version) {
        var world = ClusterFixture.healthy();
        TOPOLOGY.backbone().servers().forEach(s -> world.server(s.name().text()).version = version);
        world.stream("foo").leader = "us_1";
        world.stream("foo").behind.add("emea_1");
        world.stream("foo").messages.putAll(Map.of("us_1", 0L, "us_2", 0L));
        return world;
    }

    public static PlanResult planned(ClusterFixture world, Scenario scenario) {
        return Planner.plan(new PlanInput(TOPOLOGY, SOURCE, world.snapshot(), "sha256:s", null), scenario);
    }

    public static Plan refill(String version) {
        return LostSite.planned(planned(blankLed(version), new Scenario.Refill()));
    }

    /** To the newest release, from a cluster in which no server is silent. */
    public static Plan upgrade(String version) {
        return LostSite.planned(result(world(version), new Scenario.Upgrade(KnownVersions.newest(), false)));
    }

    static PlannedScenario reboot(String version) {
        ResolvedTopology topology = Topologies.resolve(ON_OWN_HOSTS.replace("2.10.27", version));
        World world = World.of(AfterRecovery.observe(world(version)), topology);
        return new PlannedScenario(
                "reboot", world, topology, LostSite.planned(result(world, topology, rebootOf("us_1", "emea_1"))));
    }

    public static Scenario rebootOf(String... servers) {
        List<ServerName> targets = Stream.of(servers).map(ServerName::new).toList();
        return new Scenario.Converge(List.of(), List.of(), List.of(), targets, List.of(), List.of(), List.of())
                .rebooting(targets);
    }

    /** A member that has lost its store starts empty under its name. */
    static PlannedScenario rebuild(String version) {
        var scope = new SiteName("us_2");
        ResolvedTopology topology = FailureScope.regroupIfKnown(TOPOLOGY, scope);
        World world = World.of(AfterRecovery.observe(world(version, "us_2")), topology);
        var scenario = new Scenario.Restore(scope, /* sameNames= */ true);
        return new PlannedScenario("rebuild", world, topology, LostSite.planned(result(world, topology, scenario)));
    }

    private static final long KEPT = 7;

    /** Servers start again, with what they had, and catch up. */
    public static World revived(World world, String... names) {
        var nodes = new TreeMap<>(world.nodes());
        for (String name : names) {
            nodes.computeIfPresent(
                    new ServerName(name),
                    (k, n) -> new Node(k, n.site(), n.version(), n.tags(), n.role(), Node.State.UP));
        }
        var streams = new TreeMap<StreamId, StreamGroup>();
        world.streams().forEach((id, s) -> {
            var copies = new TreeMap<>(s.peers());
            long most = copies.values().stream()
                    .mapToLong(StreamGroup.Replica::lastSequence)
                    .filter(n -> n != Long.MAX_VALUE)
                    .max()
                    .orElse(KEPT);
            copies.replaceAll((k, c) -> new StreamGroup.Replica(most));
            ServerName leader = s.leader() == null ? copies.firstKey() : s.leader();
            streams.put(id, new StreamGroup(id, s.replicas(), s.tags(), copies, leader, s.recreated(), s.change()));
        });
        return Worlds.world(
                world.uniquePrefix(),
                nodes,
                world.standbys(),
                world.meta(),
                streams,
                new TreeSet<>(),
                world.attested(),
                world.removed());
    }
}

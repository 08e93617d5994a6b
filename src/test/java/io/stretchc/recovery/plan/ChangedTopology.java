package io.stretchc.recovery.plan;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A healthy cluster, and a topology in which servers, tags and streams have changed. */
public final class ChangedTopology {
    /**
     * {@code us_9} instead of {@code us_2}, another role for {@code us_3}, and {@code moves} in another place with more
     * replicas, a limit for {@code foo}, and a new mirror.
     */
    static final String TEXT = UnreachableServerFixtures.text("[us, emea]")
            .replaceFirst("  server_version: .*\n", "")
            .replace(
                    "{ name: us_2, ports: { client: 4221, cluster: 4241, monitor: 8221 }, tags: [\"ha:1\"] }",
                    "{ name: us_9, ports: { client: 4231, cluster: 4251, monitor: 8231 }, tags: [\"ha:1\"] }")
            .replace("monitor: 8222 }, tags: [\"ha:2\"]", "monitor: 8222 }, tags: [\"ha:1\"]")
            .replace("replicas: 3, placement: ha1 }\n", """
                    replicas: 3, placement: ha1, max_age: 1h }
                      - { name: copies, account: APP, mirror: { name: moves }, replicas: 1, placement: us }
                      - { name: moves, account: APP, subjects: ["moves.>"], replicas: 3, placement: emea }
                    """);

    public static final ResolvedTopology TOPOLOGY = Topologies.resolve(TEXT);

    private ChangedTopology() {}

    /** The cluster before the change, on this version. */
    public static ClusterFixture cluster(String version) {
        ClusterFixture world = ClusterFixture.healthy();
        UnreachableServerFixtures.TOPOLOGY
                .backbone()
                .servers()
                .forEach(s -> world.server(s.name().text()).version = version);
        var single = new ClusterFixture.Stream("us_2");
        single.replicas = 1;
        single.placement = List.of("dc:1");
        var moves = new ClusterFixture.Stream("us_1");
        moves.replicas = 1;
        moves.placement = List.of("dc:1");
        moves.subjects = List.of("moves.>");
        return world.with("single", single).with("moves", moves);
    }

    public static PlanResult result(ClusterFixture world, String reload, String restart) {
        return result(world, LostSite.change(names(reload), names(restart)));
    }

    public static PlanResult result(ClusterFixture world, Scenario.Converge converge) {
        return Planner.plan(
                new PlanInput(TOPOLOGY, Topologies.source(TEXT), world.snapshot(), "sha256:s", null), converge);
    }

    /** The change of these servers, which reload, and streams alone. */
    public static PlanResult part(ClusterFixture world, @Nullable String servers, @Nullable String streams) {
        List<ServerName> only = names(Objects.requireNonNullElse(servers, ""));
        List<StreamId> moved = List.of();
        if (streams != null) {
            List<String> path = List.of(streams.split("/"));
            moved = List.of(new StreamId(path.get(0), path.get(1)));
        }
        return result(world, new Scenario.Converge(only, List.of(), List.of(), only, moved, List.of(), List.of()));
    }

    private static List<ServerName> names(String names) {
        return names.isEmpty()
                ? List.of()
                : List.of(names.split(" ")).stream().map(ServerName::new).toList();
    }

    public static Plan plan(String version) {
        return LostSite.planned(result(cluster(version), "us_1 us_3 emea_1 emea_2", "emea_3"));
    }
}

package io.stretchc.recovery.plan;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.StreamId;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Fixtures for a cluster with streams of the account {@code SHOP}, for which there are no credentials. */
public final class Tenants {
    public static final String SHOP = "SHOP";
    public static final SiteName US = new SiteName("us");

    private Tenants() {}

    /** Returns a healthy cluster with the declared stream {@code foo}. */
    public static ClusterFixture healthy(String version) {
        ClusterFixture world = ClusterFixture.healthy();
        LostSite.RICH
                .backbone()
                .servers()
                .forEach(server -> world.server(server.name().text()).version = version);
        return world;
    }

    /** Adds a stream without a placement to the account {@code SHOP}. Its first server leads it. */
    public static ClusterFixture.Stream add(ClusterFixture world, String name, String... servers) {
        var stream = new ClusterFixture.Stream(servers[0], Arrays.copyOfRange(servers, 1, servers.length));
        stream.account = SHOP;
        stream.replicas = servers.length;
        stream.placement = List.of();
        world.with(name, stream);
        return stream;
    }

    /** Returns a cluster in which one stream needs two new servers, and one has a placement that the survivors cannot fill. */
    public static ClusterFixture lostSite(String version) {
        ClusterFixture world = healthy(version);
        add(world, "free", "us_1", "us_2", "emea_3");
        add(world, "tagged", "us_1", "us_2", "emea_1").placement = List.of("ha:1");
        return world.killed("us_1", "us_2", "us_3").leaderless();
    }

    /** Returns a cluster whose replicas are all in {@code emea}, except those of {@code foo}. */
    public static ClusterFixture crowded(String version) {
        ClusterFixture world = healthy(version);
        add(world, "orders", "emea_1", "emea_2", "emea_3");
        add(world, "carts", "emea_2", "emea_3");
        return world;
    }

    public static PlanInput input(ClusterSnapshot snapshot) {
        return new PlanInput(LostSite.RICH, LostSite.SOURCE, snapshot, "sha256:s", null)
                .withoutCredentialsFor(new TreeSet<>(Set.of(SHOP)));
    }

    /** Plans a scenario and simulates the plan. */
    public static PlanResult result(PlanInput input, Scenario scenario) {
        return new PlanVerifier().verify(input, Planner.plan(input, scenario));
    }

    public static Plan plan(ClusterFixture world, Scenario scenario) {
        return LostSite.planned(result(input(world.snapshot()), scenario));
    }

    public static StreamId id(String stream) {
        return new StreamId(SHOP, stream);
    }
}

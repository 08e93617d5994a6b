package io.stretchc.recovery.plan;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Fixtures for clusters with removed servers and stale peers. */
public final class StalePeerFixtures {
    private static final List<String> ALL = List.of("emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3");

    private StalePeerFixtures() {}

    /** Servers of {@code us} were killed and removed; the stream {@code foo} lost its replicas there. */
    public static ClusterFixture removed(String version, String... servers) {
        ClusterFixture world = ClusterFixture.healthy();
        ALL.forEach(s -> world.server(s).version = version);
        world.killed(servers);
        var left = new ArrayList<>(ALL);
        left.removeAll(Arrays.asList(servers));
        world.withMetaMembers(left.size(), left.toArray(String[]::new));
        ClusterFixture.Stream foo = world.stream("foo");
        foo.members.removeAll(Arrays.asList(servers));
        foo.leader = "emea_1";
        return world;
    }

    /**
     * A dead server that the topology does not have holds a replica of {@code foo}, a peer without a name is a member,
     * and an arbiter that bridged something is still up.
     */
    public static ClusterFixture traces(String version) {
        ClusterFixture world = ClusterFixture.healthy();
        ALL.forEach(s -> world.server(s).version = version);
        world.joined("emea_4");
        world.server("emea_4").version = version;
        var members = new ArrayList<>(ALL);
        members.addAll(List.of("emea_4", "us_9", "(AbCdEfGh)"));
        world.withMetaMembers(9, members.toArray(String[]::new));
        ClusterFixture.Stream foo = world.stream("foo");
        foo.members.remove("us_1");
        foo.messages.remove("us_1");
        foo.members.add("us_9");
        foo.behind.add("us_9");
        return world;
    }

    public static Plan readmit(String version) {
        return LostSite.planned(LostSite.result(
                removed(version, "us_1"),
                LostSite.RICH,
                new Scenario.Readmit(List.of(new ServerName("us_1")), false),
                null));
    }

    public static Plan purge(String version) {
        return LostSite.planned(LostSite.result(traces(version), LostSite.RICH, new Scenario.Purge(), null));
    }

    /** An arbiter that joined while {@code foo} lacked a peer has one of its replicas, and comes last among them. */
    public static ClusterFixture arbiterWithReplica(String version) {
        ClusterFixture world = ClusterFixture.healthy().joined("us_4");
        Stream.concat(ALL.stream(), Stream.of("us_4")).forEach(server -> world.server(server).version = version);
        return world.with("foo", new ClusterFixture.Stream("emea_1", "us_1", "us_4"));
    }
}

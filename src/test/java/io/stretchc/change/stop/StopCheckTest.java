package io.stretchc.change.stop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stretchc.change.stop.Obstacle.Kind;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StopCheckTest {
    @Test
    void aHealthyClusterCanSpareOneServer() {
        for (String server : List.of("us_1", "us_2", "us_3", "emea_1", "emea_2", "emea_3")) {
            assertThat(obstacleKinds(ClusterFixture.healthy(), server))
                    .as(server)
                    .isEmpty();
        }
    }

    @Test
    void twoServersOfOneStreamCannotBeStoppedAtOnce() {
        assertThat(obstacles(ClusterFixture.healthy(), "us_1", "us_2"))
                .extracting(Obstacle::kind, Obstacle::subject)
                .contains(tuple(Kind.NO_QUORUM, "stream APP/foo"));
        assertThat(obstacleKinds(ClusterFixture.healthy(), "us_1", "us_3")).isEmpty();
    }

    @Test
    void serversCannotStopIfTheMetaGroupWouldLackAQuorumOrALeader() {
        assertThat(obstacles(ClusterFixture.healthy(), "us_1", "us_3", "emea_2"))
                .extracting(Obstacle::subject)
                .contains("meta group");
        assertThat(obstacleKinds(ClusterFixture.healthy().leaderless(), "us_1")).contains(Kind.NO_META_LEADER);
    }

    @Test
    void aServerThatIsDownDoesNotCountTowardsTheQuorum() {
        ClusterFixture world = ClusterFixture.healthy().killed("us_1");
        world.stream("foo").leader = "emea_1";

        assertThat(obstacleKinds(world, "us_2")).contains(Kind.NO_QUORUM);
        assertThat(obstacleKinds(world, "us_1")).as("it holds nothing up").isEmpty();
        assertThat(obstacleKinds(world, "us_3"))
                .as("it has no copy of the stream")
                .isEmpty();
    }

    @Test
    void aLaggingReplicaDoesNotCountTowardsTheQuorum() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").behind.add("us_1");

        assertThat(obstacleKinds(world, "us_2")).contains(Kind.NO_QUORUM);
        assertThat(obstacleKinds(world, "us_1")).contains(Kind.NOT_CURRENT);
        assertThat(obstacleKinds(world, "us_3")).as("not its stream").isEmpty();
    }

    @Test
    void aReplicaThatKeepsUpCountsAlthoughEverySnapshotShowsALag() {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").following.addAll(List.of("us_1", "us_2"));

        assertThat(obstacleKinds(world, "us_2")).isEmpty();
        assertThat(CatchUp.of(ClusterFixture.TOPOLOGY, world.snapshot(), List.of(new ServerName("us_1")))
                        .isComplete())
                .isTrue();
    }

    @Test
    void aSingleReplicaIsAnObstacleUnlessItsPauseIsTolerated() {
        ClusterFixture world = ClusterFixture.healthy();
        var single = new ClusterFixture.Stream("us_3");
        single.replicas = 1;
        single.placement = List.of();
        world.with("single", single);

        assertThat(obstacles(world, "us_3"))
                .extracting(Obstacle::kind, Obstacle::subject)
                .contains(tuple(Kind.SINGLE_REPLICA, "stream APP/single"));
        assertThat(StopCheck.findObstacles(
                        ClusterFixture.TOPOLOGY,
                        world.snapshot(),
                        List.of(new ServerName("us_3")),
                        Set.of(StopTolerance.SINGLE_REPLICA_PAUSE)))
                .isEmpty();
        assertThat(obstacleKinds(world, "us_1")).isEmpty();
    }

    @Test
    void aSingleReplicaInMemoryIsAnObstacleEvenIfPausesAreTolerated() {
        ClusterFixture world = ClusterFixture.healthy();
        var cache = new ClusterFixture.Stream("us_3");
        cache.replicas = 1;
        cache.storage = "memory";
        world.with("cache", cache);

        assertThat(StopCheck.findObstacles(
                        ClusterFixture.TOPOLOGY,
                        world.snapshot(),
                        List.of(new ServerName("us_3")),
                        Set.of(StopTolerance.SINGLE_REPLICA_PAUSE)))
                .extracting(Obstacle::kind)
                .containsExactly(Kind.ONLY_IN_MEMORY);
    }

    @Test
    void replicasAreAdvisedOneAtATimeAndOnlyWhileAllAreCurrent() {
        ClusterFixture world = ClusterFixture.healthy();
        var cache = new ClusterFixture.Stream("us_3");
        cache.replicas = 1;
        cache.storage = "memory";
        assertThat(obstacles(world.with("cache", cache), "us_3").toString())
                .contains("declare them in the topology")
                .doesNotContain("--replicas");

        ClusterFixture newer = ClusterFixture.healthy().with("cache", cache);
        newer.snapshot().servers().forEach(server -> newer.server(server.name().text()).version = "2.12.15");
        assertThat(obstacles(newer, "us_3").toString())
                .contains("--replicas=2 cache")
                .doesNotContain("--replicas=3");

        var pair = new ClusterFixture.Stream("us_3", "emea_3");
        pair.replicas = 2;
        assertThat(obstacles(world.with("cache", pair), "us_3").toString()).contains("--replicas=3 cache");

        pair.consumerMembers = List.of("us_3");
        assertThat(obstacles(world, "us_3").toString()).doesNotContain("--replicas");
    }

    @Test
    void aStreamMoveOnOtherServersIsAnObstacle() {
        ClusterFixture world = ClusterFixture.healthy();
        world.with("moving", new ClusterFixture.Stream("emea_1", "emea_2", "emea_3", "us_3"));

        assertThat(obstacleKinds(world, "us_1")).containsExactly(Kind.MOVE_IN_FLIGHT);
    }

    @Test
    void mixedVersionsAreAnObstacle() {
        ClusterFixture world = ClusterFixture.healthy();
        world.server("us_3").version = "2.11.17";

        assertThat(obstacleKinds(world, "us_1")).containsExactly(Kind.MIXED_VERSIONS);
    }

    @Test
    void anObstacleInAnySnapshotIsReportedOnce() {
        var behind = new Obstacle(Kind.NOT_CURRENT, "stream APP/foo on us_2", "3 entries are missing");
        var further = new Obstacle(Kind.NOT_CURRENT, "stream APP/foo on us_2", "9 entries are missing");

        assertThat(StopCheck.merge(List.of(List.of(), List.of(behind), List.of(further))))
                .containsExactly(behind);
    }

    @Test
    void aSubsetOfTheServersIsAcceptedIfItIsLargeEnough() {
        ClusterFixture world = ClusterFixture.healthy();
        List<ServerName> site =
                Stream.of("us_1", "us_2", "us_3").map(ServerName::new).toList();
        var question = new StopQuestion(ClusterFixture.TOPOLOGY, List.of(world.snapshot()), Set.of());

        assertThat(question.answer(site, 3).isSafe()).isFalse();
        assertThat(question.answer(site, 3).servers()).isEqualTo(site);
        assertThat(question.answer(site, 1).isSafe()).isTrue();
        assertThat(question.answer(site, 1).servers()).containsExactly(site.get(0));
    }

    @Test
    void aServerHasCaughtUpWhenAllItsReplicasAreCurrent() {
        ClusterFixture world = ClusterFixture.healthy();
        assertThat(catchUpOf(world, "us_1").isComplete()).isTrue();

        world.stream("foo").behind.add("us_1");
        assertThat(catchUpOf(world, "us_1").isComplete()).isFalse();
        assertThat(catchUpOf(world, "us_3").isComplete()).as("it has no copy").isTrue();

        ClusterFixture down = ClusterFixture.healthy().killed("us_1");
        assertThat(catchUpOf(down, "us_1").unreachable()).containsExactly(new ServerName("us_1"));
        assertThat(catchUpOf(ClusterFixture.healthy().leaderless().withMetaMembers(6), "us_1")
                        .notCurrentInMetaGroup())
                .containsExactly(new ServerName("us_1"));
    }

    private static CatchUp catchUpOf(ClusterFixture world, String server) {
        return CatchUp.of(ClusterFixture.TOPOLOGY, world.snapshot(), List.of(new ServerName(server)));
    }

    private static List<Kind> obstacleKinds(ClusterFixture world, String... servers) {
        return obstacles(world, servers).stream().map(Obstacle::kind).toList();
    }

    private static List<Obstacle> obstacles(ClusterFixture world, String... servers) {
        return StopCheck.findObstacles(
                ClusterFixture.TOPOLOGY,
                world.snapshot(),
                Stream.of(servers).map(ServerName::new).toList(),
                Set.of());
    }
}

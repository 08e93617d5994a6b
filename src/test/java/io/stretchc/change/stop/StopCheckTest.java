package io.stretchc.change.stop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stretchc.change.stop.Obstacle.Kind;
import io.stretchc.cluster.status.World;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StopCheckTest {
    @Test
    void aHealthyClusterCanSpareOneServer() {
        for (String server : List.of("us_1", "us_2", "us_3", "emea_1", "emea_2", "emea_3")) {
            assertThat(kinds(World.healthy(), server)).as(server).isEmpty();
        }
    }

    @Test
    void twoServersOfOneStreamCannotBeStoppedAtOnce() {
        assertThat(of(World.healthy(), "us_1", "us_2"))
                .extracting(Obstacle::kind, Obstacle::subject)
                .contains(tuple(Kind.NO_QUORUM, "stream APP/foo"));
        assertThat(kinds(World.healthy(), "us_1", "us_3")).isEmpty();
    }

    @Test
    void theMetaGroupNeedsItsMajority() {
        assertThat(of(World.healthy(), "us_1", "us_3", "emea_2"))
                .extracting(Obstacle::subject)
                .contains("meta group");
        assertThat(kinds(World.healthy().leaderless(), "us_1")).contains(Kind.NO_META_LEADER);
    }

    @Test
    void aServerThatIsDownIsMissingAlready() {
        World world = World.healthy().killed("us_1");
        world.stream("foo").leader = "emea_1";

        assertThat(kinds(world, "us_2")).contains(Kind.NO_QUORUM);
        assertThat(kinds(world, "us_1")).as("it holds nothing up").isEmpty();
        assertThat(kinds(world, "us_3")).as("it has no copy of the stream").isEmpty();
    }

    @Test
    void aReplicaThatCatchesUpDoesNotCount() {
        World world = World.healthy();
        world.stream("foo").behind.add("us_1");

        assertThat(kinds(world, "us_2")).contains(Kind.NO_QUORUM);
        assertThat(kinds(world, "us_1")).contains(Kind.NOT_CURRENT);
        assertThat(kinds(world, "us_3")).as("not its stream").isEmpty();
    }

    @Test
    void aReplicaThatKeepsUpCountsThoughItIsBehindAtEachLook() {
        World world = World.healthy();
        world.stream("foo").following.addAll(List.of("us_1", "us_2"));

        assertThat(kinds(world, "us_2")).isEmpty();
        assertThat(CatchUp.of(World.TOPOLOGY, world.look(), List.of(new ServerName("us_1")))
                        .complete())
                .isTrue();
    }

    @Test
    void aStreamWithOneReplicaPausesOnlyIfItMay() {
        World world = World.healthy();
        var single = new World.Stream("us_3");
        single.replicas = 1;
        single.placement = List.of();
        world.with("single", single);

        assertThat(of(world, "us_3"))
                .extracting(Obstacle::kind, Obstacle::subject)
                .contains(tuple(Kind.SINGLE_REPLICA, "stream APP/single"));
        assertThat(StopCheck.findObstacles(
                        World.TOPOLOGY,
                        world.look(),
                        List.of(new ServerName("us_3")),
                        Set.of(StopTolerance.SINGLE_REPLICA_PAUSE)))
                .isEmpty();
        assertThat(kinds(world, "us_1")).isEmpty();
    }

    @Test
    void messagesInTheMemoryOfOneServerAreMoreThanAPause() {
        World world = World.healthy();
        var cache = new World.Stream("us_3");
        cache.replicas = 1;
        cache.storage = "memory";
        world.with("cache", cache);

        assertThat(StopCheck.findObstacles(
                        World.TOPOLOGY,
                        world.look(),
                        List.of(new ServerName("us_3")),
                        Set.of(StopTolerance.SINGLE_REPLICA_PAUSE)))
                .extracting(Obstacle::kind)
                .containsExactly(Kind.ONLY_IN_MEMORY);
    }

    @Test
    void aMoveAnywhereIsInTheWay() {
        World world = World.healthy();
        world.with("moving", new World.Stream("emea_1", "emea_2", "emea_3", "us_3"));

        assertThat(kinds(world, "us_1")).containsExactly(Kind.MOVE_IN_FLIGHT);
    }

    @Test
    void mixedVersionsAreSaid() {
        World world = World.healthy();
        world.server("us_3").version = "2.11.17";

        assertThat(kinds(world, "us_1")).containsExactly(Kind.MIXED_VERSIONS);
    }

    @Test
    void anObstacleOfOneLookCountsAndIsToldOnce() {
        var behind = new Obstacle(Kind.NOT_CURRENT, "stream APP/foo on us_2", "3 entries are missing");
        var further = new Obstacle(Kind.NOT_CURRENT, "stream APP/foo on us_2", "9 entries are missing");

        assertThat(StopCheck.merge(List.of(List.of(), List.of(behind), List.of(further))))
                .containsExactly(behind);
    }

    @Test
    void someOfThemMayDo() {
        World world = World.healthy();
        List<ServerName> site =
                Stream.of("us_1", "us_2", "us_3").map(ServerName::new).toList();
        var question = new StopQuestion(World.TOPOLOGY, List.of(world.look()), Set.of());

        assertThat(question.answer(site, 3).yes()).isFalse();
        assertThat(question.answer(site, 3).servers()).isEqualTo(site);
        assertThat(question.answer(site, 1).yes()).isTrue();
        assertThat(question.answer(site, 1).servers()).containsExactly(site.get(0));
    }

    @Test
    void aServerHasCaughtUpWhenEverythingOnItIsCurrent() {
        World world = World.healthy();
        assertThat(caughtUp(world, "us_1").complete()).isTrue();

        world.stream("foo").behind.add("us_1");
        assertThat(caughtUp(world, "us_1").complete()).isFalse();
        assertThat(caughtUp(world, "us_3").complete()).as("it has no copy").isTrue();

        World down = World.healthy().killed("us_1");
        assertThat(caughtUp(down, "us_1").silent()).containsExactly(new ServerName("us_1"));
        assertThat(caughtUp(World.healthy().leaderless().counting(6), "us_1").outside())
                .containsExactly(new ServerName("us_1"));
    }

    private static CatchUp caughtUp(World world, String server) {
        return CatchUp.of(World.TOPOLOGY, world.look(), List.of(new ServerName(server)));
    }

    private static List<Kind> kinds(World world, String... servers) {
        return of(world, servers).stream().map(Obstacle::kind).toList();
    }

    private static List<Obstacle> of(World world, String... servers) {
        return StopCheck.findObstacles(
                World.TOPOLOGY,
                world.look(),
                Stream.of(servers).map(ServerName::new).toList(),
                Set.of());
    }
}

package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.PreflightCheck;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorldReaderTest {
    private static final SiteName US = new SiteName("us");
    private static final SiteName EMEA = new SiteName("emea");

    @Test
    void aLostSiteIsUnreachableAndItsReplicasAreUnknown() {
        World world = lost();

        assertThat(world.unreachableSites()).containsExactly(US);
        assertThat(world.reachableServers()).containsExactlyElementsOf(Worlds.names("emea_1 emea_2 emea_3"));
        assertThat(world.meta().peers()).hasSize(6);
        assertThat(world.meta().leader()).isNull();
        assertThat(world.generation()).isEqualTo(Generation.EVERY_VOTE);
        assertThat(foo(world).peers().values()).containsExactly(new Replica(5), Replica.UNKNOWN, Replica.UNKNOWN);
        assertThat(foo(world).tags()).containsExactly("ha:1");
    }

    @Test
    void aHealthyClusterHasItsLeaderAndNoUnreachableSite() {
        World world = World.of(ClusterFixture.healthy().snapshot(), ClusterFixture.TOPOLOGY);

        assertThat(world.unreachableSites()).isEmpty();
        assertThat(world.meta().leader()).isEqualTo(new ServerName("emea_1"));
        assertThat(foo(world).leader()).isNotNull();
        assertThat(world.settled()).isEqualTo(world);
    }

    @Test
    void aRecoveryIsProvedFromASnapshot() {
        World world = lost();
        var foo = foo(world).id();
        var arbiter = new ServerName("emea_4");
        List<ServerName> alive = Worlds.names("emea_1 emea_2 emea_3");
        List<Action> plan = List.of(
                new PreflightCheck(List.of(US)),
                new AttestLost(US),
                new StartServer(arbiter, Role.ARBITER, EMEA, true),
                new AwaitMetaLeader(),
                new MoveStream(new StreamId(foo.account(), foo.name()), List.of("dc:2")),
                new AwaitStream(new StreamId(foo.account(), foo.name()), 3, 0),
                new RemovePeer(new ServerName("us_1")),
                new RemovePeer(new ServerName("us_2")),
                new RemovePeer(new ServerName("us_3")),
                new MoveMetaLeader(alive),
                new RemovePeer(arbiter),
                new StopServer(arbiter, Role.ARBITER));

        assertThat(BarePlans.prove(world, plan, ReferencePlans.losses(world), new Scenario.Recover(US))
                        .violations())
                .isEmpty();
    }

    private static World lost() {
        return World.of(
                ClusterFixture.healthy()
                        .killed("us_1", "us_2", "us_3")
                        .leaderless()
                        .snapshot(),
                ClusterFixture.TOPOLOGY);
    }

    private static StreamGroup foo(World world) {
        return world.streams().values().stream()
                .filter(s -> s.id().name().equals("foo") && !s.peers().isEmpty())
                .findFirst()
                .orElseThrow();
    }
}

package io.stretchc.cluster.status.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A site that was rebuilt under new server names. */
class ReplacementResolverTest {
    private static ClusterFixture replaced() {
        ClusterFixture world = ClusterFixture.healthy();
        world.killed("us_1", "us_2", "us_3");
        world.started("us_1.1").started("us_2.1").started("us_3.1");
        world.withMetaMembers(6, "emea_1", "emea_2", "emea_3", "us_1.1", "us_2.1", "us_3.1");
        world.claimedBy("emea_1");
        return world;
    }

    @Test
    void runningReplacementsTakeThePlaceOfLostServers() {
        ReplacementResolver resolved =
                ReplacementResolver.of(ClusterFixture.TOPOLOGY, replaced().snapshot());

        assertThat(resolved.topology().backbone().voters().stream()
                        .map(ServerModel::name)
                        .map(Object::toString))
                .containsExactly("emea_1", "emea_2", "emea_3", "us_1.1", "us_2.1", "us_3.1");
        assertThat(resolved.topology().backbone().standbys().stream()
                        .map(ServerModel::name)
                        .map(Object::toString))
                .doesNotContain("us_1.1", "us_2.1", "us_3.1");
        assertThat(resolved.notes()).hasSize(1);
        assertThat(resolved.notes().get(0))
                .contains("`us`", "`us_1.1`, `us_2.1`, `us_3.1`", "`generation: 1`", "`us_1`, `us_2`, `us_3`");
        var cluster = resolved.topology().backbone();
        var expected = new Census.ExpectedServers(
                cluster.name(),
                cluster.servers().stream().map(ServerModel::name).toList(),
                List.of(),
                /* gateways= */ List.of());
        assertThat(Census.of(replaced().snapshot(), expected).missing()).isEmpty();
        assertThat(Census.of(replaced().snapshot(), expected).undeclared()).isEmpty();
    }

    /** One server was added after an earlier rebuild of the site. */
    @Test
    void theServersOfASiteMayHaveDifferentGenerations() {
        ResolvedTopology topology = Topologies.resolve(Topologies.STRETCH
                .replace("{ name: us_1,", "{ name: us_1, generation: 1,")
                .replace("{ name: us_2,", "{ name: us_2, generation: 1,"));
        ClusterFixture world = ClusterFixture.healthy().killed("us_1", "us_2", "us_3");
        world.started("us_1.2").started("us_2.2").started("us_3.1");
        world.withMetaMembers(6, "emea_1", "emea_2", "emea_3", "us_1.2", "us_2.2", "us_3.1");

        ReplacementResolver resolved = ReplacementResolver.of(topology, world.snapshot());

        assertThat(resolved.topology().backbone().servers())
                .extracting(s -> s.name().text())
                .containsExactlyInAnyOrder("emea_1", "emea_2", "emea_3", "us_1.2", "us_2.2", "us_3.1");
        assertThat(topology.backbone().replacementsOf("us_1.1"))
                .extracting(s -> s.name().text())
                .containsExactly("us_1.2");
    }

    @Test
    void gapsAboutReplacedServersAreNotWarnings() {
        ClusterFixture world = replaced().gap("server us_1", "GAP_REASON").gap("server us_1.2", "GAP_REASON");
        var topology = ReplacementResolver.of(ClusterFixture.TOPOLOGY, world.snapshot())
                .topology();

        assertThat(StatusReader.read(topology, world.snapshot(), null, "stretch.yaml", List.of())
                        .warnings())
                .filteredOn(w -> w.contains("GAP_REASON"))
                .singleElement()
                .asString()
                .contains("us_1.2");
    }

    @Test
    void topologyIsUnchangedWhileAnOriginalServerRuns() {
        ClusterFixture world = replaced();
        world.started("us_2");

        assertThat(ReplacementResolver.of(ClusterFixture.TOPOLOGY, world.snapshot())
                        .topology())
                .isEqualTo(ClusterFixture.TOPOLOGY);
        assertThat(ReplacementResolver.of(
                                ClusterFixture.TOPOLOGY,
                                ClusterFixture.healthy().snapshot())
                        .topology())
                .isEqualTo(ClusterFixture.TOPOLOGY);
        assertThat(ReplacementResolver.of(
                                ClusterFixture.TOPOLOGY,
                                ClusterFixture.healthy().snapshot())
                        .notes())
                .isEmpty();
    }

    @Test
    void topologyIsUnchangedIfALostSiteHasNoRunningReplacements() {
        ClusterFixture world = ClusterFixture.healthy();
        world.killed("us_1", "us_2", "us_3").leaderless();

        assertThat(ReplacementResolver.of(ClusterFixture.TOPOLOGY, world.snapshot())
                        .topology())
                .isEqualTo(ClusterFixture.TOPOLOGY);
    }
}

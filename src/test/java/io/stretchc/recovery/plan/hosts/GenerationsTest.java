package io.stretchc.recovery.plan.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.context.Lists;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GenerationsTest {
    private static final List<String> FIRST = List.of("us_1.1", "us_2.1", "us_3.1");
    private static final List<String> SECOND = List.of("us_1.2", "us_2.2", "us_3.2");

    @Test
    void aClusterThatWasNeverRebuiltHasTheDeclaredNames() {
        assertThat(laterNames(Inventories.US, List.of())).isEmpty();
    }

    @Test
    void aRebuiltSiteHasTheNamesOfItsPeers() {
        assertThat(laterNames(SECOND, Lists.concat(Inventories.US, FIRST))).isEqualTo(SECOND);
    }

    @Test
    void aFailedOverSiteHasTheNamesThatWereDeclaredLost() {
        assertThat(laterNames(List.of(), Lists.concat(Inventories.US, FIRST))).isEqualTo(FIRST);
    }

    @Test
    void anUnfinishedFailbackKeepsTheNamesThatWereDeclaredLost() {
        assertThat(laterNames(List.of("us_1.1"), Inventories.US)).isEmpty();
        assertThat(laterNames(Lists.concat(FIRST, SECOND), FIRST)).isEqualTo(FIRST);
    }

    @Test
    void advancingEqualsTheEdit() {
        ResolvedTopology edited =
                Topologies.resolve(Inventories.TEXT.replace("name: us_2,", "name: us_2, generation: 2,"));

        assertThat(Generations.advance(Inventories.TOPOLOGY, List.of(new ServerName("us_2.2")))
                        .backbone()
                        .servers())
                .isEqualTo(edited.backbone().servers());
    }

    private static List<String> laterNames(List<String> peersInUs, List<String> lost) {
        String[] peers = Lists.concat(peersInUs, Inventories.EMEA).toArray(String[]::new);
        ClusterSnapshot snapshot = ClusterFixture.healthy()
                .killed("us_1", "us_2", "us_3")
                .withMetaMembers(peers.length, peers)
                .snapshot();
        HostInventory hosts = new Inventories().declareLost(lost, 1).build();
        return Generations.findLaterNames(Inventories.TOPOLOGY, snapshot, hosts).stream()
                .map(ServerName::text)
                .toList();
    }
}

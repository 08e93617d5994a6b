package io.stretchc.change.survival;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.check.DerivedStandbys;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the loss of a site does to a super-cluster, and which standbys it needs. */
final class SuperClusterSurvivalTest {
    private static final ServerVersion VERSION = new ServerVersion(2, 15, 4);
    private static final String TWO = """
            format: 1
            cluster: { name: WORLD, server_version: 2.15.4 }
            sites:
              - { name: east, cluster: EAST, servers: [{ name: e1, host: e1 }, { name: e2, host: e2 }, { name: e3, host: e3 }] }
              - { name: west, cluster: WEST, servers: [{ name: w1, host: w1 }, { name: w2, host: w2 }, { name: w3, host: w3 }] }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: S } }] }
              - { name: APP, users: [{ user: app, password: { env: A } }] }
            placements: [{ name: west, cluster: WEST }]
            streams:
              - { name: FIRST, account: APP, subjects: [a], replicas: 3 }
              - { name: WESTERN, account: APP, subjects: [b], replicas: 3, placement: west }
            """;
    private static final String WITH_STRETCHED = TWO.replace("e3 }]", "e3 }, { name: x1, host: x1, cluster: GLOBAL }]")
                    .replace("w3 }]", "w3 }, { name: x2, host: x2, cluster: GLOBAL }]")
                    .replace(
                            "accounts:",
                            "  - { name: south, cluster: GLOBAL, servers: [{ name: x3, host: x3 }] }\naccounts:")
                    .replace("WEST }]\nstreams:", "WEST }, { name: global, cluster: GLOBAL }]\nstreams:")
            + "  - { name: EVERYWHERE, account: APP, subjects: [c], replicas: 3, placement: global }\n";

    @Test
    void theLossOfASiteTakesOnlyTheStreamsOfItsOwnClusterOffline() {
        SurvivalTable table = SiteLossTables.ofDeclared(Topologies.resolve(WITH_STRETCHED));

        assertThat(table.losses())
                .map(row -> row.offline(RaftGroup.Kind.STREAM).stream()
                        .map(RaftGroup::name)
                        .toList())
                .containsExactly(List.of("FIRST"), List.of("WESTERN"), List.of());
        assertThat(table.losses()).map(row -> row.effect().harmed().size()).containsExactly(1, 1, 0);
        assertThat(table.losses()).map(row -> row.effect().votersLeft()).containsExactly(5, 5, 8);
    }

    @Test
    void aStretchedClusterIsLostWithItsOwnSitesAndItsServersElsewhere() {
        assertThat(LossCase.ofStretchedClusters(Topologies.resolve(WITH_STRETCHED)))
                .map(loss -> loss.servers().stream().map(ServerName::text).toList())
                .containsExactly(List.of("x1", "x2", "x3"));
    }

    @Test
    void theStreamsOfAClusterInOneSiteDoNotCountAgainstThatSite() {
        ResolvedTopology three = Topologies.resolve(WITH_STRETCHED);
        ResolvedTopology two = Topologies.resolve(TWO);

        assertThat(FaultTolerance.of(three, SimulatedLoss.ofDeclaredCluster(three, VERSION, Set.of()))
                        .sites()
                        .values())
                .containsOnly(true);
        assertThat(FaultTolerance.of(two, SimulatedLoss.ofDeclaredCluster(two, VERSION, Set.of()))
                        .sites()
                        .values())
                .containsOnly(false);
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, 1", "2.12.8, 3", "2.12.15, 0", "2.15.4, 1"})
    void aLostClusterGetsArbitersInTheOtherAndNeverStandIns(String version, int arbiters) {
        var standbys = new DerivedStandbys(
                Topologies.resolve(TWO), ServerVersion.parse(version).orElseThrow());

        assertThat(standbys.forLossOf(new SiteName("east")))
                .hasSize(arbiters)
                .allMatch(standby ->
                        standby.role() == Role.ARBITER && standby.cluster().equals("WEST"));
    }

    @Test
    void twoClustersRecoverOnlyWhereNoStandInsAreNeeded() {
        String withArbiters = TWO.replace("e3 }]", "e3 }], arbiters: [{ name: e4, host: e4 }]")
                .replace("w3 }]", "w3 }], arbiters: [{ name: w4, host: w4 }]");

        assertThat(SiteLossTables.ofDeclared(Topologies.resolve(withArbiters)).losses())
                .allMatch(row -> row.recovery() != null && row.recovery().steps() > 0);
        assertThat(SiteLossTables.ofDeclared(Topologies.resolve(withArbiters.replace("2.15.4", "2.12.15")))
                        .losses())
                .allMatch(row -> row.recoveryObstacle().isPresent());
    }

    @Test
    void aStandInForAnArbiterJoinsTheClusterOfThatArbiter() {
        String text = TWO.replace("e3 }]", "e3 }], arbiters: [{ name: e4, host: e4 }]")
                .replace("w3 }]", "w3 }], stand_ins: [{ for: e4, host: w4 }]");

        assertThat(Topologies.resolve(text).backbone().standbys(Role.STAND_IN))
                .map(ServerModel::cluster)
                .containsExactly("EAST");
    }
}

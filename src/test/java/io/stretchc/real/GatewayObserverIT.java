package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Observes two clusters that gateways link, over TLS and with an nkey. They are one meta group and give one snapshot.
 */
@ExtendWith(FixedPorts.class)
@Tag("long")
final class GatewayObserverIT {
    @Test
    void linkedClustersAreOneMetaGroupAndNotASecondCluster(@TempDir Path home) throws Exception {
        var production = ProductionFixture.create(home);
        Path binary = Binaries.of("2.12.15");
        Path seed = Files.writeString(
                home.resolve("admin.nk"), new String(production.admin().getSeed()));
        Path file = home.resolve("snapshot.json");
        try (var hub = RealCluster.boot(binary, production.out().resolve("PROD"), home, ProductionFixture.ENVIRONMENT);
                var apac = RealCluster.boot(binary, production.out().resolve("PROD-APAC"), home)) {
            assertThat(hub.names()).hasSize(6);
            assertThat(apac.names()).hasSize(2);

            await().untilAsserted(() -> {
                CommandRun run = CommandRun.run(
                        Map.of("HOME", home.toString()),
                        "observe",
                        home.resolve("production.yaml").toString(),
                        "--nkey",
                        seed.toString(),
                        "--tlsca",
                        home.resolve("tls/ca.crt").toString(),
                        "-o",
                        file.toString());

                assertThat(run.code()).as(run.err()).isZero();
                assertBothClustersObserved(ObservedCluster.readSnapshot(file));
            });

            CommandRun status = CommandRun.run(
                    Map.of("HOME", home.toString()),
                    "status",
                    home.resolve("production.yaml").toString(),
                    "--snapshot",
                    file.toString(),
                    "--format",
                    "json");
            CommandRun purge = CommandRun.run(
                    Map.of("HOME", home.toString()),
                    "plan",
                    "purge",
                    home.resolve("production.yaml").toString(),
                    "--snapshot",
                    file.toString());

            assertThat(status.json().at("/meta/live").asInt()).isEqualTo(8);
            assertThat(status.json().at("/meta/size").asInt()).isEqualTo(8);
            assertThat(Reports.texts(status.json().path("servers"), "name"))
                    .contains("east_1")
                    .doesNotContain("apac_1");
            assertThat(status.err()).contains("`PROD-APAC`");
            Reports.assertNothingPlanned(purge);
        }
    }

    private static void assertBothClustersObserved(ClusterSnapshot snapshot) {
        assertThat(snapshot.cluster()).isEqualTo("PROD");
        assertThat(snapshot.servers()).hasSize(8);
        assertThat(snapshot.ownClusterServers()).hasSize(6).allMatch(s -> s.site() != null);
        assertThat(snapshot.meta().live().leader()).isNotNull();
        assertThat(snapshot.meta().members())
                .allMatch(Member::keepsUp)
                .extracting(Member::label)
                .containsAll(List.of("apac_1", "apac_2", "east_1", "west_3"))
                .hasSize(8);
    }
}

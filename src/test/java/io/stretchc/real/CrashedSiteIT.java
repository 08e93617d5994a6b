package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.api.ClusterInfo;
import io.nats.client.api.Replica;
import io.stretchc.recovery.plan.Plan;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The crash of one of three sites that has two of the three replicas of a declared stream, and of a tenant's. {@code
 * -Dserver.version} selects the version.
 */
@Tag("failover")
final class CrashedSiteIT {
    private static final List<String> SURVIVORS = List.of("west_1", "west_2", "witness_1");
    private static final List<String> DECLARED = List.of("ORDERS", "EVENTS", "PAIR");

    /** No server marks a crashed one as offline by itself before this time. */
    private static final Duration EARLIEST_DETECTION = Duration.ofSeconds(140);

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    @Tag("long")
    void everyStreamGetsItsReplicasBackBeforeTheServersNoticeTheCrash() throws Exception {
        failOverAndBack(System.getProperty("server.version", "2.12.15"));
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void otherVersionsDoTheSame(String version) throws Exception {
        failOverAndBack(version);
    }

    private void failOverAndBack(String version) throws Exception {
        try (var cluster = SharedCluster.ofThreeSites(version, home, CrashedSiteIT::withPairInEast);
                TestClient app = cluster.connectAs("app")) {
            cluster.planAndApply();
            cluster.createStream("log", 3, "pair");
            cluster.removePlacement("log");
            app.connection().jetStream().publish("pair", "before".getBytes(UTF_8));
            await().untilAsserted(() -> assertThat(currentPeers(app, "PAIR")).hasSize(3));

            cluster.kill(List.of("east_1", "east_2"));
            Instant crash = Instant.now();
            Plan failover = cluster.planAndApply("--lost", "east");

            assertThat(Duration.between(crash, Instant.now())).isLessThan(EARLIEST_DETECTION);
            assertThat(failover.accountsWithoutCredentials()).containsExactly("SHOP");
            for (String stream : DECLARED) {
                await().untilAsserted(() ->
                        assertThat(currentPeers(app, stream)).as(stream).isEqualTo(SURVIVORS));
            }
            assertThat(app.connection()
                            .jetStream()
                            .publish("pair", "after".getBytes(UTF_8))
                            .getSeqno())
                    .isEqualTo(2);
            assertThat(cluster.publish("log")).isGreaterThan(1);
            assertThat(cluster.peers("log")).isEqualTo(SURVIVORS);
            cluster.createStream("new", 3);
            assertThat(cluster.stretchc("plan", "--lost", "east").toString()).contains("No changes");

            cluster.planAndApply();

            await().untilAsserted(() ->
                    assertThat(currentPeers(app, "ORDERS")).containsExactly("east_1.1", "west_1", "witness_1"));
            assertThat(app.connection()
                            .jetStreamManagement()
                            .getMessage("PAIR", 1)
                            .getData())
                    .asString(UTF_8)
                    .isEqualTo("before");
        }
    }

    private static String withPairInEast(String topology) {
        return topology.replaceAll("(client: |cluster: |:)279", "$1239")
                .replaceAll("(name: east_\\d, tags: \\[)", "$1pair, ")
                .replace("tags: [\"spread:1\", \"spread:2\"]", "tags: [pair, \"spread:1\", \"spread:2\"]")
                .replace("\nplacements:\n", "\nplacements:\n  - { name: pair, tags: [pair] }\n")
                .replace(
                        "\nstreams:\n",
                        "\nstreams:\n  - { name: PAIR, account: APP, subjects: [pair], replicas: 3, placement: pair }\n");
    }

    private static List<String> currentPeers(TestClient client, String stream) throws Exception {
        ClusterInfo group =
                client.connection().jetStreamManagement().getStreamInfo(stream).getClusterInfo();
        Stream<String> followers = Stream.ofNullable(group.getReplicas())
                .flatMap(List::stream)
                .filter(Replica::isCurrent)
                .map(Replica::getName);
        return Stream.concat(Stream.ofNullable(group.getLeader()), followers)
                .sorted()
                .toList();
    }
}

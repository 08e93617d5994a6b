package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes clusters with a topology each through the loss of one, and follows the way out of every refusal. */
@ExtendWith(FixedPorts.class)
@Tag("long")
@Tag("super-clusters")
final class SuperClusterIT {
    private static final int REFUSED = 4;
    private static final String EAST = "e1,e2,e3";
    private static final String[] ATTESTATION = {"--attest-lost", EAST, "--reason", "test"};
    private static final String REJOIN_ADVICE = Messages.joinLines("""
            Rename each store directory and keep it: it may have messages that exist nowhere else. The other servers
            reject removed names until they restart, so run `stretchc plan --restart` with the topology of each other
            cluster and apply those plans""");
    private static final String ORDERS = "{ name: ORDERS, account: APP, subjects: [orders], replicas: 3 }";
    private static final String KEPT = "{ name: KEPT, account: APP, subjects: [kept], replicas: 3 }";
    private static final String MIRROR = "{ name: ORDERS_DR, account: APP, mirror: { name: ORDERS }, replicas: 3 }";
    private static final String PROMOTED = "{ name: ORDERS_DR, account: APP, subjects: [orders], replicas: 3 }";
    private static final String SUCCESSOR =
            "{ name: ORDERS_2, account: APP, subjects: [orders], sources: [{ name: ORDERS_DR }], replicas: 3 }";

    @TempDir
    private Path home = Path.of("");

    @Test
    void writesMoveToTheMirrorOfALostClusterWhichThenRejoins() throws Exception {
        try (var clusters = new SuperCluster(home, "2.15.4", "east", "west")) {
            createStreams(clusters, ORDERS);
            assertStreamOfEastCannotBeDeclaredInWest(clusters);
            clusters.kill("east");

            failOverFromEast(clusters);
            takeOverSubjects(clusters, PROMOTED);
            assertAcknowledged(clusters.request("w1", "orders", "second"), "ORDERS_DR", 2);

            assertRemovedClusterIsToldToStop(clusters);
            rejoinEast(clusters);
            assertRefused(clusters.plan("east"), "overlap those of stream `APP/ORDERS_DR` in cluster `west`");
            clusters.declare("east", "{ name: BACK, account: APP, mirror: { name: ORDERS_DR }, replicas: 3 }");
            clusters.planAndApply("east");
            clusters.awaitMessages("e1", "BACK", 2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void oneOfThreeClustersIsDownThenLostAndThenRejoins(String version) throws Exception {
        try (var clusters = new SuperCluster(home, version, "east", "west", "south")) {
            createStreams(clusters, ORDERS + ", " + KEPT);
            assertStreamOfEastCannotBeDeclaredInWest(clusters);
            clusters.kill("east");
            assertEastIsOnlyUnreachable(clusters);

            failOverFromEast(clusters);
            takeOverSubjects(clusters, MIRROR + ", " + SUCCESSOR);
            clusters.awaitMessages("w1", "ORDERS_2", 1);
            assertAcknowledged(clusters.request("w1", "orders", "second"), "ORDERS_2", 2);

            rejoinEast(clusters);
            clusters.declare("east", KEPT);
            await().untilAsserted(() ->
                    assertThat(clusters.run("verify", "east").code()).isZero());
            assertAcknowledged(clusters.request("e1", "kept", "second"), "KEPT", 1);
        }
    }

    @Test
    void quorumReturnsWithNewServersWhereAFailoverNeedsStandIns() throws Exception {
        try (var clusters = new SuperCluster(home, "2.12.15", "east", "west")) {
            createStreams(clusters, ORDERS);
            clusters.kill("east");
            await().untilAsserted(() -> assertRefused(
                    clusters.plan("west", "--lost", EAST), "Start them with the configuration from that cluster's"));

            clusters.renameStores("east");
            clusters.start("east");
            clusters.awaitAllPeers();
            clusters.awaitMessages("e1", "ORDERS", 0);
            clusters.awaitMessages("w1", "ORDERS_DR", 1);
        }
    }

    private static void createStreams(SuperCluster clusters, String streamsOfEast) throws Exception {
        clusters.startAll();
        clusters.awaitAllPeers();
        clusters.declare("east", streamsOfEast);
        clusters.planAndApply("east");
        assertAcknowledged(clusters.request("e1", "orders", "first"), "ORDERS", 1);
        clusters.request("e1", "kept", "first");
        clusters.declare("west", MIRROR);
        clusters.planAndApply("west");
        clusters.awaitMessages("w1", "ORDERS_DR", 1);
    }

    private static void assertStreamOfEastCannotBeDeclaredInWest(SuperCluster clusters) throws IOException {
        clusters.declare("west", MIRROR + ", " + ORDERS);
        assertRefused(clusters.plan("west"), "already exists in cluster `east`");
        clusters.declare("west", MIRROR);
    }

    /** The stream of east is declared in west too, and another server fails meanwhile. */
    private static void assertEastIsOnlyUnreachable(SuperCluster clusters) throws IOException {
        clusters.declare("west", MIRROR + ", " + ORDERS);
        await().untilAsserted(() -> assertRefused(clusters.plan("west"), "may be intact", "--lost " + EAST));
        JsonNode simulated = clusters.run("simulate", "west", "--live", "--lose", "w1,w2", "--format", "json")
                .json();
        assertThat(simulated.at("/losses/0/meta/fate").asText()).isEqualTo("no_quorum");

        clusters.servers("west").kill("w3");
        await().untilAsserted(
                        () -> assertThat(clusters.plan("west", "--lost", "w3").unwrappedOut())
                                .contains("APP/ORDERS unknown unknown may be in another cluster")
                                .doesNotContain("EMPTY", "stream rm"));
        clusters.servers("west").start("servers/w3.conf");
        clusters.declare("west", MIRROR);
    }

    private static void failOverFromEast(SuperCluster clusters) throws IOException {
        await().untilAsserted(() -> assertRefused(
                clusters.plan("east", "--lost", "east", "--server", clusters.url("w1")),
                "`stretchc plan --lost " + EAST + "` with the topology of cluster"));
        CommandRun failover = await().until(() -> clusters.plan("west", "--lost", EAST), run -> run.code() == 0);
        assertThat(failover.unwrappedOut()).as("%s", failover).contains("APP/ORDERS unknown all messages");

        // The topologies have only the address of e1. West still knows that of e3, which was killed last.
        clusters.startPartitioned("east").kill("e1");
        await().untilAsserted(() ->
                assertRefused(clusters.plan("west", "--lost", EAST), "`e2` at gateway", "`e3` at gateway"));
        assertRefused(clusters.apply("west", failover, ATTESTATION), "`e3` at gateway");
        clusters.kill("east");

        CommandRun applied = clusters.apply("west", clusters.plan("west", "--lost", EAST), ATTESTATION);
        assertThat(applied.code()).as("%s", applied).isZero();
    }

    private static void takeOverSubjects(SuperCluster clusters, String streamsOfWest) throws Exception {
        clusters.declare("west", streamsOfWest);
        assertRefused(clusters.plan("west"), "nats stream rm -f --context=APP ORDERS");
        clusters.request("w1", "$JS.API.STREAM.DELETE.ORDERS", "");
        clusters.planAndApply("west");
    }

    private static void assertRemovedClusterIsToldToStop(SuperCluster clusters) throws IOException {
        clusters.start("east");
        await().untilAsserted(
                        () -> assertRefused(clusters.plan("east"), "Stop `e1`, `e2`, `e3` now. " + REJOIN_ADVICE));
        clusters.kill("east");
    }

    private static void rejoinEast(SuperCluster clusters) throws Exception {
        await().untilAsserted(
                        () -> assertRefused(clusters.plan("east", "--server", clusters.url("w1")), REJOIN_ADVICE));
        clusters.renameStores("east");
        clusters.clustersOtherThan("east").forEach(cluster -> clusters.planAndApply(cluster, "--restart"));
        clusters.start("east");
        clusters.awaitAllPeers();
    }

    private static void assertAcknowledged(JsonNode acknowledgement, String stream, int sequence) {
        assertThat(acknowledgement.path("stream").asText())
                .as("%s", acknowledgement)
                .isEqualTo(stream);
        assertThat(acknowledgement.path("seq").asInt()).isEqualTo(sequence);
    }

    private static void assertRefused(CommandRun run, String... texts) {
        assertThat(run.code()).as("%s", run).isEqualTo(REFUSED);
        assertThat(run.err().replaceAll("\\s+", " ")).contains(texts);
    }
}

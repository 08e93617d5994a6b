package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.language.topology.ServerName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An undeclared server holds a replica and dies. Then all other servers restart, and know it only by its peer id. A
 * purge must still remove it from the stream, the consumer and the meta group.
 */
@DisabledOnOs(OS.WINDOWS)
@Tag("failover")
final class NamelessPeerIT {
    private static final int PORTS = 22_700;
    private static final String LAB = "nameless";
    private static final String LAST_SERVER =
            "      - { name: us_3, tags: [\"ha:2\"], ports: { client: 4225, cluster: 4245, monitor: 8225 } }\n";
    private static final String UNDECLARED_SERVER =
            "      - { name: zz_9, tags: [\"ha:1\"], ports: { client: 4260, cluster: 4261, monitor: 8260 } }\n";
    private static final String PEER_ID = new ServerName("zz_9").peerId();

    /**
     * On 2.10.27 a stream does not accept a peer id (400/10040). The removal from the meta group replaces the replica.
     */
    @Test
    @Tag("long")
    void aNamelessPeerLeavesItsStreamThroughTheMetaGroupRemoval(@TempDir Path home) throws Exception {
        assertThat(purgeNamelessPeer("2.10.27", home))
                .contains("remove-peer-" + PEER_ID)
                .doesNotContain("remap-acc1-foo");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    void aNamelessPeerIsFirstRemovedFromItsStreamById(String version, @TempDir Path home) throws Exception {
        assertThat(purgeNamelessPeer(version, home)).contains("remap-acc1-foo", "remove-peer-" + PEER_ID);
    }

    /** Plans, applies and verifies the purge, and returns the text of the plan. */
    private static String purgeNamelessPeer(String version, Path home) throws IOException {
        Path extendedTopology = home.resolve("with.yaml");
        String topology = home.resolve("topology.yaml").toString();
        String text = Files.readString(Path.of("topologies/stretch.yaml"));
        Files.writeString(Path.of(topology), text);
        Files.writeString(extendedTopology, text.replace(LAST_SERVER, LAST_SERVER + UNDECLARED_SERVER));
        String plan = home.resolve("plan.yaml").toString();
        String ledger = home.resolve("ledger.jsonl").toString();
        try (var lab = BackupLab.up(home, extendedTopology.toString(), LAB, version, PORTS)) {
            lab.runOk(("lab load --lab " + LAB + " --streams none --stream foo --for 1s --rate 200 --ledger " + ledger
                            + " " + extendedTopology)
                    .split(" "));
            placeReplicaOnUndeclaredServer(lab);
            lab.runOk("lab", "kill", "zz_9", "--lab", LAB);
            lab.runOk("lab", "kill", "emea", "us", "--lab", LAB);
            lab.runOk("lab", "start", "emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3", "--lab", LAB);
            await().untilAsserted(() -> {
                CommandRun planned = lab.run("plan", "purge", topology, "--lab", LAB, "-o", plan);
                assertThat(planned.code()).as(planned.toString()).isZero();
                assertThat(Files.readString(Path.of(plan))).contains(PEER_ID);
            });
            String id = PlanFiles.readId(Path.of(plan));

            lab.runOk("apply", plan, "--topology", topology, "--lab", LAB, "--approve", id);

            await().untilAsserted(() -> {
                CommandRun verified = lab.run("verify", topology, "--lab", LAB);
                assertThat(verified.code()).as(verified.toString()).isZero();
            });
            assertThat(lab.streamPeers("foo", LAB)).doesNotContain("zz_9", "").hasSize(3);
            Reports.assertNoMessageLost(
                    lab.runOk("lab", "audit", topology, "--lab", LAB, "--ledger", ledger, "--format", "json"));
            return Files.readString(Path.of(plan));
        }
    }

    /**
     * Four servers match the stream's placement. If the undeclared one has no replica, removing another peer gives it
     * one.
     */
    private static void placeReplicaOnUndeclaredServer(BackupLab lab) throws IOException {
        if (!lab.streamPeers("foo", LAB).contains("zz_9")) {
            try (TestClient client = lab.client()) {
                client.connection()
                        .publish(
                                "$JS.API.STREAM.PEER.REMOVE.foo",
                                "{\"peer\":\"emea_1\"}".getBytes(StandardCharsets.UTF_8));
                await().until(() -> lab.streamPeers("foo", LAB).contains("zz_9"));
            }
        }
        await().untilAsserted(() -> {
            CommandRun verified = lab.run("verify", lab.topology(), "--lab", LAB, "--format", "json");
            assertThat(new VerifyReport(verified).holding())
                    .as(verified.toString())
                    .contains("IV203");
        });
    }
}

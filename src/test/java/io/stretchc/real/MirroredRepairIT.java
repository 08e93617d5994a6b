package io.stretchc.real;

import static io.stretchc.real.MirroredPair.EAST;
import static io.stretchc.real.MirroredPair.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.JetStreamManagement;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site that needs a repair gets it and the change of the topology in one plan. */
@Tag("long")
@Tag("mirrored")
final class MirroredRepairIT {
    private static final int FIRST_PORT = 25420;
    private static final int MESSAGES = 80;

    @Test
    void onePlanRepairsAndDeploys(@TempDir Path home) throws Exception {
        try (var pair = new MirroredPair(home, "2.15.4", 3, FIRST_PORT, """
                - { name: LEDGER, account: APP, subjects: [ledger], replicas: 3, max_bytes: 100KB }
                - { name: OTHER, account: APP, subjects: [other], replicas: 3, description: before }
                """)) {
            pair.deploy();
            JetStreamManagement primary = pair.connect(EAST).jetStreamManagement();
            JetStreamManagement standby = pair.connect(WEST).jetStreamManagement();
            for (int count = 0; count < MESSAGES; count++) {
                primary.jetStream().publish("ledger", new byte[1000]);
            }
            await().until(() -> standby.getStreamInfo("LEDGER").getStreamState().getMsgCount() == MESSAGES);
            String follower = primary.getStreamInfo("LEDGER")
                    .getClusterInfo()
                    .getReplicas()
                    .get(0)
                    .getName();
            pair.restartWithoutBlock(EAST, follower, "LEDGER", 2);
            await().until(() -> pair.run("status", "--format", "json").out().contains("copies_differ"));
            Path topology = home.resolve("t.yaml");
            Files.writeString(
                    topology, Files.readString(topology).replace("description: before", "description: after"));

            pair.planAndApply();

            assertThat(pair.run("status", "--format", "json").out()).doesNotContain("copies_differ");
            assertThat(pair.connect(EAST)
                            .jetStreamManagement()
                            .getStreamInfo("OTHER")
                            .getConfiguration()
                            .getDescription())
                    .isEqualTo("after");
        }
    }
}

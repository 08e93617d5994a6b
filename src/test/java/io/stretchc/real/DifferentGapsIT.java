package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.language.topology.ServerName;
import io.stretchc.real.FaultyCluster.Shape;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** One replica has a message that the others lack, and lacks one that they have, so all report the same counts. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class DifferentGapsIT {
    private static final int FIRST_PORT = 21_330;
    private static final String STREAM = "LEDGER";
    private static final int MESSAGES = 6;

    /** Under this limit a block has 32,000 bytes, and so room for only one of the messages. */
    private static final String SETTINGS = "subjects: [ledger], num_replicas: 3, max_bytes: 127000";

    private static final int MESSAGE_BYTES = 16_500;

    @TempDir
    Path home;

    @Test
    void theSizeRevealsItAndTheRepairKeepsWhatClientsRead() throws Exception {
        try (var cluster = new FaultyCluster(new Shape("2.12.15", 3, FIRST_PORT), home)) {
            cluster.createStream(STREAM, SETTINGS);
            for (int sequence = 1; sequence <= MESSAGES; sequence++) {
                assertThat(cluster.publish("ledger", MESSAGE_BYTES + sequence)).isTrue();
            }
            await().until(() -> Stream.of("n1", "n2", "n3")
                    .allMatch(server -> cluster.replicaState(server, STREAM)
                                    .path("messages")
                                    .asInt()
                            == MESSAGES));
            cluster.deleteBlock("n1", STREAM, 2);
            cluster.deleteBlock("n2", STREAM, 2);
            cluster.deleteBlock("n3", STREAM, 4);
            cluster.makeLeader(STREAM, "n1");

            CommandRun verified = cluster.query("verify");
            assertThat(verified.out()).as("%s", verified).contains("IV209", "different sizes");
            assertThat(verified.code()).isNotZero();

            assertSucceeds(cluster.plan());
            assertThat(cluster.lastPlan().steps())
                    .anyMatch(step -> step.action().serversToCopy().contains(new ServerName("n3")));
            assertSucceeds(cluster.applyLastPlan());
            assertThat(cluster.findUnreadable(STREAM, MESSAGES)).containsExactly(2L);
        }
    }
}

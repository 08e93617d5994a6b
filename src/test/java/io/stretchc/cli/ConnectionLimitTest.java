package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No plan leads to a server that rejects every client because of {@code max_connections: -1}. */
class ConnectionLimitTest {
    private static final String UNLIMITED =
            Topologies.STRETCH.replace("defaults:\n", "defaults:\n  limits: { max_connections: -1 }\n");

    @TempDir
    private Path work = Path.of("");

    @ParameterizedTest
    @CsvSource({"2.11.17, 0", "2.12.15, 4"})
    void upgradeIsRefusedIfTheNewVersionWouldRejectClients(String version, int exit) throws IOException {
        Invocation run = plan(UNLIMITED, UNLIMITED, "--upgrade-to", version);

        assertThat(run.exit()).as(run.err()).isEqualTo(exit);
        assertThat(run.err().contains("2147483647")).isEqualTo(exit != 0);
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, 0", "2.12.15, 4"})
    void changeIsRefusedIfTheRunningVersionWouldRejectClients(String version, int exit) throws IOException {
        String before = Topologies.STRETCH.replace("2.10.27", version);
        Path from = Files.writeString(work.resolve("before.yaml"), before);

        Invocation run = plan(before, UNLIMITED.replace("2.10.27", version), "--from", from.toString());

        assertThat(run.exit()).as(run.err()).isEqualTo(exit);
        assertThat(run.err().contains("including stretchc")).isEqualTo(exit != 0);
    }

    private Invocation plan(String running, String declared, String option, String value) throws IOException {
        Path snapshot = work.resolve("snapshot.json");
        try (OutputStream out = Files.newOutputStream(snapshot)) {
            new SnapshotCodec()
                    .write(ClusterFixture.of(Topologies.resolve(running)).snapshot(), out);
        }
        Path topology = Files.writeString(work.resolve("topology.yaml"), declared);
        return Invocation.of("plan", topology.toString(), "--snapshot", snapshot.toString(), option, value);
    }
}

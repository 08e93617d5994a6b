package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.Options;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.codec.SnapshotCodec.Reading;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The cluster of {@code stretch.yaml} on ports of its own, observed through {@code stretchc observe}. */
record ObservedCluster(Path home, Path topology, RealCluster cluster) implements AutoCloseable {
    static final List<String> SERVERS = List.of("emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3");
    static final Map<String, String> ENVIRONMENT = Map.of("STRETCH_LAB_PASSWORD", "stretch");

    /**
     * Compiles the topology and starts its servers.
     *
     * @param ports the first three digits of all ports, such as 161
     */
    static ObservedCluster boot(String version, Path home, int ports) throws IOException {
        var replaced = new LinkedHashMap<String, String>();
        replaced.put("client: 422", "client: " + ports + "2");
        replaced.put("cluster: 424", "cluster: " + ports + "4");
        replaced.put("monitor: 822", "monitor: " + ports + "6");
        Path out = CompiledTopologies.compileFile("topologies/stretch.yaml", home, replaced);
        return new ObservedCluster(
                home,
                home.resolve("stretch.yaml"),
                RealCluster.boot(Binaries.of(version), out.resolve("STRETCH"), home));
    }

    static Options.Builder clientOptions(int ports) {
        return RealCluster.clientOptions("nats://127.0.0.1:" + ports + "20", "nats://127.0.0.1:" + ports + "21");
    }

    ClusterSnapshot observe() {
        Path file = home.resolve("snapshot.json");
        CommandRun run = CommandRun.run(ENVIRONMENT, "observe", topology.toString(), "-o", file.toString());
        if (run.code() != 0) {
            throw new AssertionError("observe ended with " + run.code() + ": " + run.err());
        }
        return readSnapshot(file);
    }

    static ClusterSnapshot readSnapshot(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            Reading reading = new SnapshotCodec().read(in, Files.size(file));
            if (reading instanceof Reading.Good good) {
                return good.snapshot();
            }
            throw new AssertionError(reading);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Asserts that all six servers were seen without a gap, and that the meta group and each stream have a leader. */
    static void assertComplete(ClusterSnapshot snapshot, int streams) {
        assertThat(snapshot.ownClusterServers()).hasSize(SERVERS.size());
        assertThat(snapshot.meta().size()).isEqualTo(SERVERS.size());
        assertThat(snapshot.meta().live().leader()).isNotNull();
        assertThat(snapshot.streams())
                .hasSize(streams)
                .allMatch(stream -> stream.live().leader() != null);
        assertThat(snapshot.gaps()).isEmpty();
    }

    static StreamState findStream(ClusterSnapshot snapshot, String name) {
        return snapshot.streams().stream()
                .filter(s -> s.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no stream " + name));
    }

    @Override
    public void close() {
        cluster.close();
    }
}

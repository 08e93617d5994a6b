package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Observes a server with more accounts than one reply of JSZ has. */
@ExtendWith(FixedPorts.class)
final class ManyAccountsIT {

    private static final int PORT = 21251;
    private static final Map<String, String> ENVIRONMENT = Map.of("PROBE_PASSWORD", ProbeClient.PASSWORD);

    @Test
    void everyStreamIsObservedAlthoughTheFirstPageIsUnsorted(@TempDir Path home) throws IOException {
        assertAllAreObserved("2.10.27", 100, home);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.15.4"})
    void everyStreamIsObservedBeyondTheDefaultLimit(String version, @TempDir Path home) throws IOException {
        assertAllAreObserved(version, 1100, home);
    }

    private static void assertAllAreObserved(String version, int count, Path home) throws IOException {
        String withoutTenants = """
                format: 1
                cluster: { name: C, server_version: %s }
                defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: ./store }
                sites: [{ name: main, servers: [{ name: n1, ports: { client: %s } }] }]
                accounts:
                %s""".formatted(version, PORT, AccountVariants.SYSTEM);
        List<String> accounts =
                IntStream.range(0, count).mapToObj(i -> "A" + i).sorted().toList();
        String tenants = accounts.stream()
                .map(name ->
                        "  - { name: %s, users: [{ user: %s, %s }] }\n".formatted(name, name, AccountVariants.PASSWORD))
                .collect(Collectors.joining());
        Path out = CompiledTopologies.compileText("all.yaml", withoutTenants + tenants, home);
        try (RealCluster server = RealCluster.boot(Binaries.of(version), out.resolve("C"), home, ENVIRONMENT)) {
            await().until(() -> server.log("n1").contains("Server is ready"));
            for (String account : accounts) {
                createStream(account);
            }
            // Without the credentials of the tenants, JSZ is the only source.
            Path topology = Files.writeString(home.resolve("system.yaml"), withoutTenants);
            Path file = home.resolve("snapshot.json");

            CommandRun run = CommandRun.run(ENVIRONMENT, "observe", topology.toString(), "-o", file.toString());

            assertThat(run.code()).as(run.err()).isZero();
            ClusterSnapshot snapshot = ObservedCluster.readSnapshot(file);
            assertThat(snapshot.partiallyObservedServers()).isEmpty();
            assertThat(snapshot.streams().stream().map(StreamState::account).sorted())
                    .containsExactlyElementsOf(accounts);
        }
    }

    private static void createStream(String user) throws IOException {
        try (var client = new ProbeClient(PORT, user)) {
            assertThat(client.ensureConnected()).isTrue();
            assertThat(client.request("$JS.API.STREAM.CREATE.S", "{\"name\":\"S\",\"storage\":\"memory\"}")
                            .has("error"))
                    .isFalse();
        }
    }
}

package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.compile.ConfigDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The configuration digest that stretchc computes equals the one that {@code nats-server -t} prints. */
final class ConfigDigestIT {
    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    void theDigestOfCompiledFilesMatchesTheServers(String version, @TempDir Path home) throws Exception {
        int compared = 0;
        for (String topology : List.of("stretch", "three-site", "cross-region", "leaf")) {
            Path directory = Files.createDirectory(home.resolve(topology));
            Path out = CompiledTopologies.compileFile("topologies/" + topology + ".yaml", directory, Map.of());
            for (Path server : findServerFiles(out)) {
                Path accounts = server.resolve("../../accounts.conf").normalize();
                var digest = ConfigDigest.of(Files.readString(server), Files.readString(accounts));
                if (digest.isPresent()) {
                    assertThat(testConfig(version, server, directory)).contains("(" + digest.get() + ")");
                    compared++;
                }
            }
        }
        assertThat(compared).isGreaterThan(30);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    void theDigestOfHandWrittenSettingsMatchesTheServers(String version, @TempDir Path home) throws Exception {
        for (String text : List.of(
                "max_payload: 8MB",
                "max_payload = 1k; debug: yes",
                "server_name: 'single' # b",
                "ping_max: 012\n// b",
                "\"port\" 4333, {",
                "{ \"port\": 4333, \"server_tags\": [ \"a:1\", b ] }",
                "cluster { name: $N, port: 6222 }\nN: x",
                "N: x\ncluster { name: $N, port: 6222 }",
                "accounts { A: { users [ {user: a, password: $2a$04$abc} ] } }")) {
            Path file = Files.writeString(home.resolve("one.conf"), text);

            ConfigDigest.of(text, "")
                    .ifPresent(digest -> assertThat(testConfigUnchecked(version, file, home))
                            .as(text)
                            .contains("(" + digest + ")"));
        }
    }

    private static String testConfigUnchecked(String version, Path file, Path directory) {
        try {
            return testConfig(version, file, directory);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<Path> findServerFiles(Path out) throws IOException {
        try (Stream<Path> files = Files.walk(out)) {
            return files.filter(f -> f.toString().endsWith(".conf") && !f.endsWith("accounts.conf"))
                    .sorted()
                    .toList();
        }
    }

    private static String testConfig(String version, Path file, Path directory)
            throws IOException, InterruptedException {
        Path log = directory.resolve("check.txt");
        Process process = new ProcessBuilder(Binaries.of(version).toString(), "-t", "-c", file.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        return Files.readString(log);
    }
}

package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Interrupts {@code lab load} with SIGINT while it writes to an existing stream. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
final class LoadInterruptIT {
    private static final int PORTS = 184;

    @Test
    void anInterruptedLoadLeavesACompleteLedger(@TempDir Path home) throws Exception {
        Path ledger = home.resolve("ledger.jsonl");
        var lines = new LedgerLines(ledger);
        try (var observed = ObservedCluster.boot("2.12.15", home, PORTS);
                var view = SystemView.connect(ObservedCluster.clientOptions(PORTS)
                        .userInfo("admin", "stretch")
                        .build());
                var user = TestClient.connect(ObservedCluster.clientOptions(PORTS)
                        .userInfo("acc1", "stretch")
                        .build())) {
            observed.cluster().awaitMetaGroup(view, ObservedCluster.SERVERS);
            TestStreams.createReplicated(user, "foo", "ha:1");
            Process load = startLoad(home, observed.topology(), ledger);
            await().until(() -> !load.isAlive() || lines.acked("foo").size() > 100);

            new ProcessBuilder("kill", "-INT", Long.toString(load.pid()))
                    .start()
                    .waitFor();

            assertThat(load.waitFor(3, TimeUnit.MINUTES)).isTrue();
            assertThat(load.exitValue()).isZero();
            String out = Files.readString(home.resolve("load.out"), StandardCharsets.UTF_8);
            assertThat(out).contains("foo ", "KV_LOAD ");
            assertThat(Files.getPosixFilePermissions(ledger)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            CommandRun audit = CommandRun.run(
                    ObservedCluster.ENVIRONMENT,
                    "lab",
                    "audit",
                    observed.topology().toString(),
                    "--ledger",
                    ledger.toString(),
                    "--format",
                    "json");
            assertThat(audit.code()).as(audit.toString()).isZero();
            JsonNode report = SystemView.parseJson(audit.out());
            assertThat(report.path("ledger_complete").asBoolean()).isTrue();
            assertThat(report.path("streams")).hasSize(2).allSatisfy(s -> {
                assertThat(s.path("acked").asLong())
                        .isPositive()
                        .isEqualTo(s.path("messages").asLong());
                assertThat(s.path("copies")).hasSize(3);
            });
            assertThat(CommandRun.run(
                                    ObservedCluster.ENVIRONMENT,
                                    "lab",
                                    "load",
                                    observed.topology().toString(),
                                    "--ledger",
                                    ledger.toString())
                            .err())
                    .contains(ledger.getFileName().toString(), "--ledger");
        }
    }

    private static Process startLoad(Path home, Path topology, Path ledger) throws Exception {
        var java = Path.of(System.getProperty("java.home"), "bin", "java");
        var builder = new ProcessBuilder(
                        "env",
                        "--default-signal=INT", // Background jobs of a shell, and their children, ignore SIGINT.
                        java.toString(),
                        "-jar",
                        "target/stretchc.jar",
                        "lab",
                        "load",
                        topology.toString(),
                        "--streams",
                        "kv",
                        "--stream",
                        "foo",
                        "--for",
                        "10m",
                        "--ledger",
                        ledger.toString())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("load.out").toFile());
        builder.environment().putAll(ObservedCluster.ENVIRONMENT);
        return builder.start();
    }
}

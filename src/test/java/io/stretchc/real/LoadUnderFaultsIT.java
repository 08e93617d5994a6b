package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills and restarts a stream's leader under load, and audits the ledger. */
@Tag("long")
final class LoadUnderFaultsIT {
    private static final int PORTS = 285;

    @ParameterizedTest
    @ValueSource(strings = "2.15.4")
    void nothingIsLostWhenOneServerDiesAndReturns(String version, @TempDir Path home) throws Exception {
        Path ledger = home.resolve("ledger.jsonl");
        var lines = new LedgerLines(ledger);
        try (var observed = ObservedCluster.boot(version, home, PORTS);
                var view = SystemView.connect(ObservedCluster.clientOptions(PORTS)
                        .userInfo("admin", "stretch")
                        .build());
                var user = TestClient.connect(ObservedCluster.clientOptions(PORTS)
                        .userInfo("acc1", "stretch")
                        .build())) {
            observed.cluster().awaitMetaGroup(view, ObservedCluster.SERVERS);
            var load = CompletableFuture.supplyAsync(() -> CommandRun.run(
                    ObservedCluster.ENVIRONMENT,
                    "lab",
                    "load",
                    observed.topology().toString(),
                    "--for",
                    "12s",
                    "--ledger",
                    ledger.toString()));
            await().until(() -> load.isDone() || lines.acked("LOAD_R3").size() > 100);

            String leader = TestStreams.awaitLeader(user, "LOAD_R3");
            observed.cluster().kill(leader);
            int before = lines.acked("LOAD_R3").size();
            await().until(() -> load.isDone() || lines.acked("LOAD_R3").size() > before + 100);
            observed.cluster().start("servers/" + leader + ".conf");

            CommandRun loaded = load.get();
            assertThat(loaded.code()).as(loaded.toString()).isZero();
            assertThat(loaded.out()).contains("LOAD_R1", "LOAD_R3", "KV_LOAD", "LOAD_WQ");
            CommandRun audit = CommandRun.run(
                    ObservedCluster.ENVIRONMENT,
                    "lab",
                    "audit",
                    observed.topology().toString(),
                    "--ledger",
                    ledger.toString(),
                    "--format",
                    "json",
                    "--patience",
                    "60s");
            assertThat(audit.code()).as(audit.toString()).isZero();
            JsonNode report = SystemView.parseJson(audit.out());
            assertThat(report.path("verdict").asText()).isEqualTo("kept");
            assertThat(report.path("ledger_complete").asBoolean()).isTrue();
            assertThat(report.path("streams")).hasSize(4).allSatisfy(s -> {
                assertThat(s.path("acked").asLong()).as("%s", s).isGreaterThan(100);
                assertThat(s.path("lost").path("messages").asLong()).isZero();
            });
            JsonNode r3 = report.path("streams").get(1);
            assertThat(r3.path("copies")).hasSize(3);
            assertThat(r3.path("longest_without_ack").path("seconds").asDouble())
                    .as("an election was felt")
                    .isGreaterThan(0.2);
        }
    }
}

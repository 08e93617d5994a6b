package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.JetStreamApiException;
import io.stretchc.lab.ledger.Payload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two of three replicas restart with empty disks while the third is down. Up to 2.14 they elect an empty leader, and
 * the messages acknowledged before are lost.
 */
@Tag("long")
@Tag("failover")
final class EmptyQuorumIT {
    private static final int PORTS = 183;
    private static final String STREAM = "LOAD_R3";

    @Test
    void theAuditReportsExactlyTheMessagesLostToAnEmptyQuorum(@TempDir Path home) throws Exception {
        Path ledger = home.resolve("ledger.jsonl");
        var lines = new LedgerLines(ledger);
        try (var observed = ObservedCluster.boot("2.10.27", home, PORTS);
                var view = SystemView.connect(ObservedCluster.clientOptions(PORTS)
                        .userInfo("admin", "stretch")
                        .build())) {
            observed.cluster().awaitMetaGroup(view, ObservedCluster.SERVERS);
            var load = CompletableFuture.supplyAsync(() -> CommandRun.run(
                    ObservedCluster.ENVIRONMENT,
                    "lab",
                    "load",
                    observed.topology().toString(),
                    "--streams",
                    "r3",
                    "--tag",
                    "ha:1",
                    "--rate",
                    "100",
                    "--for",
                    "22s",
                    "--ledger",
                    ledger.toString()));
            await().until(() -> load.isDone() || lines.acked(STREAM).size() > 200);

            observed.cluster().kill("emea_1");
            observed.cluster().kill("us_1");
            observed.cluster().kill("us_2");
            for (String name : new String[] {"us_1", "us_2"}) {
                wipe(home.resolve(name));
                observed.cluster().start("servers/" + name + ".conf");
            }
            int before = lines.acked(STREAM).size();
            await().until(() -> load.isDone() || lines.acked(STREAM).size() > before + 50);
            observed.cluster().start("servers/emea_1.conf");
            CommandRun loaded = load.get();
            assertThat(loaded.code()).as(loaded.toString()).isZero();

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
                    "5s");
            assertThat(audit.code()).as(audit.toString()).isEqualTo(3);
            JsonNode stream = SystemView.parseJson(audit.out()).path("streams").get(0);
            var lost = new TreeSet<>(lines.acked(STREAM));
            lost.removeAll(readStoredMessages());
            assertThat(lost).as("what this test itself finds missing").hasSizeGreaterThan(150);
            JsonNode reported = stream.path("lost");
            assertThat(reported.path("messages").asInt()).as(audit.out()).isEqualTo(lost.size());
            assertThat(reported.path("prefix").path("messages").asInt()).isEqualTo(lost.size());
            assertThat(expandIntervals(reported.path("prefix").path("intervals")))
                    .isEqualTo(lost);
            assertThat(reported.path("rpo_seconds").asDouble()).isGreaterThan(1);
            assertThat(stream.path("leader").asText()).isIn("us_1", "us_2");
            // emea_1 often keeps its old messages at the sequences of the new ones, and still reports itself current.
            assertThat(stream.path("diverged")).allSatisfy(d -> {
                assertThat(d.path("server").asText()).isEqualTo("emea_1");
                assertThat(d.path("leader_has")).isNotEqualTo(d.path("server_has"));
            });
        }
    }

    /** Expands intervals such as {@code w1:3-5} into {@code WRITER:COUNTER} entries. */
    private static Set<String> expandIntervals(JsonNode texts) {
        var all = new TreeSet<String>();
        for (JsonNode text : texts) {
            String[] parts = text.asText().split("[:-]", -1);
            for (int n = Integer.parseInt(parts[1]); n <= Integer.parseInt(parts[parts.length - 1]); n++) {
                all.add(parts[0] + ":" + n);
            }
        }
        return all;
    }

    /** Reads every message from the leader, and returns each as {@code WRITER:COUNTER}. */
    private static Set<String> readStoredMessages() throws IOException, JetStreamApiException {
        var stored = new TreeSet<String>();
        try (var user = TestClient.connect(
                ObservedCluster.clientOptions(PORTS).userInfo("acc1", "stretch").build())) {
            var management = user.connection().jetStreamManagement();
            var state = management.getStreamInfo(STREAM).getStreamState();
            for (long s = state.getFirstSequence(); s <= state.getLastSequence(); s++) {
                String text = new String(management.getMessage(STREAM, s).getData(), StandardCharsets.UTF_8);
                Payload.parse(text).ifPresent(p -> stored.add(p.writer() + ":" + p.counter()));
            }
        }
        return stored;
    }

    private static void wipe(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}

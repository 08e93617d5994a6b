package io.stretchc.lab.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.golden.GoldenFile;
import io.stretchc.lab.ledger.Audit;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerIndex;
import io.stretchc.lab.ledger.Payload;
import io.stretchc.lab.ledger.ReplicaContent;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.ledger.StreamReplicas;
import io.stretchc.render.Screen;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AuditRenderingTest {
    @Test
    void textListsLostMessagesAndDivergedReplicas() throws Exception {
        golden("audit-lost.txt").assertMatches(AuditText.of(report(), Screen.FILE));
    }

    @Test
    void textNamesEachViolatedGuarantee() throws Exception {
        var header = new LedgerHeader(
                "run1",
                Instant.parse("2026-01-31T12:00:00Z"),
                "acc1",
                "",
                List.of(new LedgerHeader.Stream("LOAD_R3", StreamKind.LOG, 3, 0, "LOAD", false)),
                List.of(new LedgerHeader.Writer("w1", "us", "LOAD_R3")));
        var ledger = new LedgerIndex(header);
        for (int n = 1; n <= 2; n++) {
            ledger.add(new LedgerEntry.Attempt(n, "w1", n));
            ledger.add(new LedgerEntry.Refused(n, "w1", n, "nobody listens (503)"));
            ledger.add(new LedgerEntry.Attempt(n, "w1", n));
            ledger.add(new LedgerEntry.Ack(n, "w1", n, "LOAD_R3", n, false));
        }
        ledger.add(new LedgerEntry.AckFloor(3, "LOAD_R3", "LOAD", 2));
        ledger.add(new LedgerEntry.End(4));

        AuditReport violated = report(ledger, replica(ledger, "us_1", 1, 2, 2, 9), replica(ledger, "us_2", 2, 1), 1);
        AuditReport empty = report(ledger, replica(ledger, "us_1"), replica(ledger, "us_2"), 2);

        golden("audit-violations.txt")
                .assertMatches(AuditText.of(violated, Screen.FILE) + "\n" + AuditText.of(empty, Screen.FILE));
    }

    private static GoldenFile golden(String name) {
        return new GoldenFile(Path.of("src/test/golden/lab", name));
    }

    private static AuditReport report(LedgerIndex ledger, ReplicaContent leader, ReplicaContent other, long floor) {
        return Audit.of(
                ledger,
                List.of(new StreamReplicas(
                        "LOAD_R3", leader, List.of(other), new TreeMap<>(), new TreeMap<>(Map.of("LOAD", floor)))));
    }

    @Test
    void jsonHasTheVerdictAndTheFindings() throws Exception {
        String text = AuditView.json(report());
        JsonNode json = new ObjectMapper().readTree(text);

        assertThat(text).endsWith("}\n").isEqualTo(AuditView.json(report()));
        assertThat(json.path("verdict").asText()).isEqualTo("broken");
        JsonNode stream = json.path("streams").get(0);
        assertThat(stream.path("lost").toString())
                .isEqualTo("{\"messages\":4,\"prefix\":{\"messages\":3,\"intervals\":[\"w1:1-3\"]},"
                        + "\"middle\":{\"messages\":1,\"intervals\":[\"w1:5\"]},"
                        + "\"postfix\":{\"messages\":0,\"intervals\":[]},"
                        + "\"held_by\":{\"emea_1\":4},\"rpo_seconds\":4.1}");
        assertThat(stream.path("diverged").get(0).path("first_sequence").asLong())
                .isEqualTo(1);
        assertThat(stream.path("ack_floors_back").get(0).path("lasting").asBoolean())
                .isTrue();
        assertThat(stream.path("unread").path("us_2").asText()).isEqualTo("offline");
    }

    private static AuditReport report() throws Exception {
        var header = new LedgerHeader(
                "run1",
                Instant.parse("2026-01-31T12:00:00Z"),
                "acc1",
                "",
                List.of(new LedgerHeader.Stream("LOAD_R3", StreamKind.LOG, 3, 0, "LOAD", false)),
                List.of(new LedgerHeader.Writer("w1", "us", "LOAD_R3")));
        var ledger = new LedgerIndex(header);
        ledger.add(new LedgerEntry.Connected(1, "us", "emea_1", false));
        long second = 1_000_000_000;
        for (int n = 1; n <= 6; n++) {
            ledger.add(new LedgerEntry.Attempt(n * second, "w1", n));
            ledger.add(new LedgerEntry.Ack(n * second + second / 10, "w1", n, "LOAD_R3", n, false));
        }
        ledger.add(new LedgerEntry.Attempt(7 * second, "w1", 7));
        ledger.add(new LedgerEntry.Timeout(9 * second, "w1", 7));
        ledger.add(new LedgerEntry.AckFloor(9 * second, "LOAD_R3", "LOAD", 6));
        ledger.add(new LedgerEntry.End(9 * second));
        return Audit.of(
                ledger,
                List.of(new StreamReplicas(
                        "LOAD_R3",
                        replica(ledger, "us_1", 4, 6, 7),
                        List.of(replica(ledger, "emea_1", 1, 2, 3, 4, 5, 6)),
                        new TreeMap<>(Map.of("us_2", "offline")),
                        new TreeMap<>(Map.of("LOAD", 3L)))));
    }

    private static ReplicaContent replica(LedgerIndex ledger, String server, int... messages) {
        var content = new ReplicaContent(ledger, server);
        for (int i = 0; i < messages.length; i++) {
            content.add(i + 1L, "", new Payload("run1", "w1", messages[i]).text());
        }
        return content;
    }
}

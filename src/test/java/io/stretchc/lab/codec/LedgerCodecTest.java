package io.stretchc.lab.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.lab.ledger.Audit;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerException;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerIndex;
import io.stretchc.lab.ledger.LoadCounts;
import io.stretchc.lab.ledger.Payload;
import io.stretchc.lab.ledger.ReplicaContent;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.ledger.StreamReplicas;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LedgerCodecTest {
    private static final LedgerHeader HEADER = new LedgerHeader(
            "run1",
            Instant.parse("2026-01-31T12:00:00Z"),
            "acc1",
            "STRETCH",
            List.of(new LedgerHeader.Stream("LOAD_R3", StreamKind.LOG, 3, 0, "LOAD", false)),
            List.of(new LedgerHeader.Writer("w1", "us", "LOAD_R3")));

    private static final List<LedgerEntry> ENTRIES = List.of(
            new LedgerEntry.Connected(1, "us", "us_1", true),
            new LedgerEntry.Attempt(2, "w1", 1),
            new LedgerEntry.Ack(3, "w1", 1, "LOAD_R3", 7, true),
            new LedgerEntry.Attempt(4, "w1", 2),
            new LedgerEntry.Timeout(5, "w1", 2),
            new LedgerEntry.Attempt(6, "w1", 2),
            new LedgerEntry.Refused(7, "w1", 2, "no \"stream\"\n"),
            new LedgerEntry.Consumed(8, "w1", 1, "LOAD_R3", "LOAD", 7),
            new LedgerEntry.AckFloor(9, "LOAD_R3", "LOAD", 7),
            new LedgerEntry.End(10));

    private final LedgerCodec codec = new LedgerCodec();

    @Test
    void ledgerSurvivesARoundTrip() throws Exception {
        LedgerIndex book = read(text());

        assertThat(book.header()).isEqualTo(HEADER);
        assertThat(book.isComplete()).isTrue();
        assertThat(book.isTorn()).isFalse();
        assertThat(book.connections()).containsExactly(new LedgerEntry.Connected(1, "us", "us_1", true));
        LoadCounts totals = Objects.requireNonNull(book.counts().get("LOAD_R3"));
        assertThat(List.of(totals.attempts(), totals.acks(), totals.timeouts(), totals.refusals(), totals.consumed()))
                .containsExactly(3L, 1L, 1L, 1L, 1L);
        assertThat(totals.refusalReasons()).containsOnlyKeys("no \"stream\"\n");
        assertThat(codec.line(ENTRIES.get(2)))
                .isEqualTo("{\"entry\":\"ack\",\"at\":3,\"writer\":\"w1\",\"n\":1,\"stream\":\"LOAD_R3\",\"seq\":7,"
                        + "\"duplicate\":true}");
    }

    @Test
    void readsLedgersThatDoNotNameTheirCluster() throws Exception {
        LedgerIndex book = read(text().replace("\"cluster\":\"STRETCH\",", ""));

        assertThat(book.header().cluster()).isEmpty();
        assertThat(book.header().streams()).isEqualTo(HEADER.streams());
    }

    @Test
    void ledgerWithATruncatedLastLineIsRead() throws Exception {
        String whole = text();
        int lastLine = whole.lastIndexOf('\n', whole.length() - 2) + 1;
        for (int end = lastLine + 1; end < whole.length() - 1; end++) {
            LedgerIndex book = read(whole.substring(0, end));

            assertThat(book.isTorn()).as("cut at %d", end).isTrue();
            assertThat(book.isComplete()).isFalse();
        }
        assertThat(read(whole.substring(0, lastLine)).isTorn()).isFalse();
        assertThat(read(whole.substring(0, lastLine)).isComplete()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "garbage",
                "{}",
                "[1]",
                "",
                "{\"entry\":\"attempt\"}",
                "{\"entry\":\"dance\",\"at\":1}",
                "{\"entry\":\"attempt\",\"at\":\"x\",\"writer\":\"w1\",\"n\":1}",
                "{\"entry\":\"attempt\",\"at\":1,\"writer\":\"w1\",\"n\":99999999999}",
                "{\"entry\":\"ack\",\"at\":1,\"writer\":\"w2\",\"n\":1,\"stream\":\"LOAD_R3\",\"seq\":1}"
            })
    void invalidLedgerLineIsReportedWithItsNumber(String line) {
        String[] lines = text().split("\n", -1);
        lines[3] = line;

        assertThatThrownBy(() -> read(String.join("\n", lines)))
                .isInstanceOf(LedgerException.class)
                .hasMessageMatching("\\D*4\\b.*"); // the first number in the message
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "no ledger", "{\"entry\":\"end\",\"at\":1}\n", "{\"entry\":\"header\"}\n"})
    void fileThatIsNotALedgerIsRefused(String text) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(LedgerException.class);
    }

    /** A third of the entries are attempts; the whole must be read and audited in little memory. */
    @Tag("exhaustive")
    @Test
    void ledgerOfAMillionEntriesIsReadAndAudited() throws Exception {
        int messages = 400_000;
        LedgerIndex book = codec.read(new Made(messages));
        var leader = new ReplicaContent(book, "us_1");
        var other = new ReplicaContent(book, "us_2");
        for (int n = 1; n <= messages; n++) {
            String text = new Payload("run1", "w1", n).text();
            leader.add(n, "", text);
            other.add(n, "", text);
        }

        AuditReport report = Audit.of(
                book, List.of(new StreamReplicas("LOAD_R3", leader, List.of(other), new TreeMap<>(), new TreeMap<>())));

        assertThat(report.verdict()).isEqualTo(AuditReport.Verdict.PASSED);
        assertThat(report.streams().get(0).counts().ok()).isEqualTo(messages);
    }

    private String text() {
        var lines = new ArrayList<String>();
        lines.add(codec.line(HEADER));
        ENTRIES.forEach(e -> lines.add(codec.line(e)));
        return String.join("\n", lines) + "\n";
    }

    private LedgerIndex read(String text) throws LedgerException, IOException {
        return codec.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** A ledger that is generated while it is read. */
    private final class Made extends InputStream {
        private final int messages;
        private int made;
        private byte[] line;
        private int at;

        Made(int messages) {
            this.messages = messages;
            this.line = bytes(codec.line(HEADER));
        }

        @Override
        public int read() {
            if (at == line.length) {
                if (made == messages) {
                    return -1;
                }
                made++;
                line = bytes(codec.line(new LedgerEntry.Attempt(made * 10L, "w1", made)) + "\n"
                        + codec.line(new LedgerEntry.Ack(made * 10L + 1, "w1", made, "LOAD_R3", made, false)) + "\n"
                        + codec.line(new LedgerEntry.Consumed(made * 10L + 2, "w1", made, "LOAD_R3", "LOAD", made)));
                at = 0;
            }
            return line[at++];
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
            int c = read();
            if (c < 0) {
                return -1;
            }
            bytes[offset] = (byte) c;
            int n = Math.min(length - 1, line.length - at);
            System.arraycopy(line, at, bytes, offset + 1, n);
            at += n;
            return n + 1;
        }

        private byte[] bytes(String text) {
            return (text + "\n").getBytes(StandardCharsets.UTF_8);
        }
    }
}

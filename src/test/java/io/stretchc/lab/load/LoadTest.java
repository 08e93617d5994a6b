package io.stretchc.lab.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.lab.codec.LedgerCodec;
import io.stretchc.lab.ledger.Audit;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.LedgerIndex;
import io.stretchc.lab.ledger.LedgerSink;
import io.stretchc.lab.ledger.LoadCounts;
import io.stretchc.lab.ledger.ReplicaContent;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.ledger.StreamReplicas;
import io.stretchc.lab.load.ScriptedTransport.Reply;
import io.stretchc.language.diag.StretchcException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadTest {
    private static final Duration LONG_DRAIN_TIMEOUT = Duration.ofMinutes(2);

    /** Long enough for even a busy machine to send many more messages than a test needs. */
    private static final Duration LOAD_DURATION = Duration.ofSeconds(2);

    /** Enough for four retries of each message in flight, and for many more messages if there were no limit. */
    private static final int ATTEMPTS_BEYOND_THE_LIMIT = 640;

    @TempDir
    Path home;

    @Test
    void unacknowledgedMessagesAreRetriedUntilAcknowledged() throws Exception {
        var transport = new ScriptedTransport(StreamKind.LOG, LoadTest::unreliableReply);
        AuditReport report = run(transport, StreamKind.LOG);

        var audit = report.streams().get(0);
        assertThat(report.verdict()).isEqualTo(AuditReport.Verdict.PASSED);
        assertThat(audit.counts().messages()).isGreaterThan(50);
        assertThat(audit.counts().acked()).isEqualTo(audit.counts().messages());
        assertThat(audit.counts().attempts()).isGreaterThan(audit.counts().messages());
        assertThat(audit.counts().refusals()).isPositive();
        assertThat(audit.counts().timeouts()).isPositive();
        assertThat(report.connections()).extracting(m -> m.server()).containsExactly("emea_1", "us_1");
    }

    @Tag("exhaustive")
    @Test
    void valuesOfAKeyAreStoredInOrderDespiteRetries() throws Exception {
        var transport = new ScriptedTransport(StreamKind.LATEST, n -> n % 3 == 0 ? Reply.REFUSED : Reply.STORED);

        run(transport, StreamKind.LATEST);

        var last = new TreeMap<String, Long>();
        for (int i = 0; i < transport.stored().size(); i++) {
            long counter = Long.parseLong(transport.stored().get(i).replaceFirst(".* ", ""));
            Long before = last.put(transport.subjects().get(i), counter);
            assertThat(before == null || before < counter)
                    .as("%s: %s before %s", transport.subjects().get(i), before, counter)
                    .isTrue();
        }
        assertThat(last).hasSizeGreaterThan(16);
    }

    @Tag("exhaustive")
    @Test
    void messagesInFlightAreLimitedWhileAStreamRefusesAll() throws Exception {
        var running = new CompletableFuture<Load>();
        var transport = new ScriptedTransport(StreamKind.LOG, publishNumber -> {
            if (publishNumber == ATTEMPTS_BEYOND_THE_LIMIT) {
                running.join().stop();
            }
            return Reply.REFUSED;
        });
        try (var ledger = LedgerFile.create(ledgerFile())) {
            running.complete(load(transport, ledger, StreamKind.LOG, Duration.ofHours(1)));
            running.join().run(p -> ledger.flush());
        }

        AuditReport report = audit(transport);
        var audit = report.streams().get(0);
        assertThat(audit.counts().messages())
                .as("64 open messages of each of two writers")
                .isEqualTo(128);
        assertThat(audit.counts().acked()).isZero();
        assertThat(audit.counts().refused())
                .as("all but those whose retry the end of the load cuts off, one on each of its two threads")
                .isBetween(126L, 128L);
        assertThat(report.verdict()).isEqualTo(AuditReport.Verdict.PASSED);
    }

    @Test
    void refusalReasonsAreSummedAndTheMostFrequentIsFound() {
        var one = new LoadCounts(9, 0, 0, 9, 0, new TreeMap<>(Map.of("b", 4L, "a", 4L, "c", 1L)));

        assertThat(one.mostFrequentRefusal()).contains("a");
        assertThat(one.plus(one).refusalReasons()).containsEntry("c", 2L);
        assertThat(new LoadCounts().mostFrequentRefusal()).isEmpty();
    }

    @Test
    void stoppedLoadWritesACompleteLedger() throws Exception {
        Path file = ledgerFile();
        try (var ledger = LedgerFile.create(file)) {
            var load = load(
                    new ScriptedTransport(StreamKind.QUEUE, n -> Reply.STORED),
                    ledger,
                    StreamKind.QUEUE,
                    Duration.ofHours(1));
            var running = CompletableFuture.supplyAsync(() -> {
                try {
                    return load.run(p -> ledger.flush());
                } catch (StretchcException e) {
                    throw new AssertionError(e);
                }
            });
            await().until(() -> Files.size(file) > 1000);

            load.stop();

            assertThat(Objects.requireNonNull(running.get().get("LOAD")).acks()).isPositive();
        }
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        try (InputStream in = Files.newInputStream(file)) {
            LedgerIndex book = new LedgerCodec().read(in);
            assertThat(book.isComplete()).isTrue();
            assertThat(book.counts().values()).allMatch(c -> c.consumed() == c.acks());
        }
    }

    private Path ledgerFile() {
        return home.resolve("ledger.jsonl");
    }

    private AuditReport run(ScriptedTransport transport, StreamKind kind) throws Exception {
        try (var ledger = LedgerFile.create(ledgerFile())) {
            load(transport, ledger, kind, LOAD_DURATION).run(p -> ledger.flush());
        }
        return audit(transport);
    }

    private AuditReport audit(ScriptedTransport transport) throws Exception {
        try (InputStream in = Files.newInputStream(ledgerFile())) {
            LedgerIndex book = new LedgerCodec().read(in);
            assertThat(book.isComplete()).isTrue();
            var replica = new ReplicaContent(book, "us_1");
            List<String> stored = transport.stored();
            for (int i = 0; i < stored.size(); i++) {
                replica.add(i + 1L, "", stored.get(i));
            }
            return Audit.of(
                    book, List.of(new StreamReplicas("LOAD", replica, List.of(), new TreeMap<>(), new TreeMap<>())));
        }
    }

    private static Load load(ScriptedTransport transport, LedgerSink ledger, StreamKind kind, Duration length) {
        var settings = new LoadSettings(
                "run1",
                "acc1",
                List.of(new LoadSite("emea", List.of()), new LoadSite("us", List.of())),
                List.of(new StreamSetup("LOAD", kind, List.of("load.*"), 3, List.of(), null, true, true)),
                1,
                400,
                length,
                Duration.ofSeconds(1),
                Duration.ofSeconds(60),
                LONG_DRAIN_TIMEOUT);
        return new Load(settings, transport, ledger, System::nanoTime, () -> Instant.parse("2026-01-31T12:00:00Z"));
    }

    private static Reply unreliableReply(int publishNumber) {
        if (publishNumber % 5 == 0) {
            return Reply.REFUSED;
        }
        if (publishNumber % 7 == 0) {
            return Reply.STORED_WITHOUT_RESPONSE;
        }
        return publishNumber % 11 == 0 ? Reply.NO_RESPONSE : Reply.STORED;
    }
}

package io.stretchc.lab.load;

import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerSink;
import io.stretchc.lab.ledger.Payload;
import io.stretchc.lab.ledger.StreamKind;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Publishes the messages of one writer. A message without an ack is retried with the same {@code Nats-Msg-Id} and
 * exponential backoff. The number of messages in flight is limited, so that a stream without a leader is not flooded.
 * Each key has at most one message in flight, so that the retry of an older value never overwrites a newer one.
 */
final class LoadWriter {
    private static final int MAX_IN_FLIGHT = 64;
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofMillis(800);

    private final LedgerHeader.Writer identity;
    private final LoadSettings settings;
    private final LoadTransport.TargetStream target;
    private final StreamKind kind;
    private final int keys;
    private final long retryTimeoutNanos;
    private final LoadTransport.Publisher publisher;
    private final LedgerSink ledger;
    private final LongSupplier clock;
    private final ScheduledExecutorService executor;
    private final BitSet busyKeys = new BitSet();
    private long lastCounter;
    private int inFlight;
    private boolean finishing;
    private boolean closing;

    LoadWriter(
            LedgerHeader.Writer identity,
            LoadSettings settings,
            LoadTransport.TargetStream target,
            LedgerHeader.Stream stream,
            LoadTransport.Publisher publisher,
            LedgerSink ledger,
            LongSupplier clock,
            ScheduledExecutorService executor) {
        this.identity = identity;
        this.settings = settings;
        this.target = target;
        this.kind = stream.kind();
        this.keys = stream.keys();
        this.retryTimeoutNanos = Math.min(
                settings.retryTimeout().toNanos(), target.duplicateWindow().toNanos() / 2);
        this.publisher = publisher;
        this.ledger = ledger;
        this.clock = clock;
        this.executor = executor;
    }

    /** Publishes the next message, unless too many are in flight or its key is busy. */
    void sendNext() {
        long counter;
        synchronized (this) {
            counter = lastCounter + 1;
            boolean keyBusy = kind == StreamKind.LATEST && busyKeys.get(key(counter));
            if (finishing || inFlight == MAX_IN_FLIGHT || keyBusy) {
                return;
            }
            lastCounter = counter;
            inFlight++;
            if (kind == StreamKind.LATEST) {
                busyKeys.set(key(counter));
            }
            // First attempts are recorded under the lock, because the ledger needs them in the order of their counters.
            ledger.add(new LedgerEntry.Attempt(clock.getAsLong(), identity.id(), counter));
        }
        send(counter, clock.getAsLong(), INITIAL_BACKOFF);
    }

    /** Returns the number of messages that are neither acknowledged nor abandoned. */
    synchronized int inFlight() {
        return inFlight;
    }

    /** Stops sending new messages. Retries continue. */
    synchronized void finish() {
        finishing = true;
    }

    /** Stops sending new messages and retries. */
    synchronized void close() {
        finishing = true;
        closing = true;
    }

    private int key(long counter) {
        return (int) (counter % Math.max(1, keys));
    }

    private void send(long counter, long firstAttemptAt, Duration backoff) {
        var payload = new Payload(settings.run(), identity.id(), counter);
        String token = kind == StreamKind.LATEST ? payload.key(Math.max(1, keys)) : identity.id();
        publisher
                .publish(
                        identity.stream(),
                        target.subject(token),
                        payload.messageId(),
                        payload.text(),
                        settings.publishTimeout())
                .whenComplete((result, failure) -> handleResult(
                        counter, firstAttemptAt, backoff, result == null ? new PublishResult.NoResponse() : result));
    }

    private void handleResult(long counter, long firstAttemptAt, Duration backoff, PublishResult result) {
        long now = clock.getAsLong();
        if (result instanceof PublishResult.Stored stored) {
            if (stored.stream().equals(identity.stream())) {
                ledger.add(new LedgerEntry.Ack(
                        now, identity.id(), counter, stored.stream(), stored.sequence(), stored.duplicate()));
            } else {
                ledger.add(new LedgerEntry.Refused(
                        now, identity.id(), counter, "stored in another stream: " + stored.stream()));
            }
            complete(counter);
            return;
        }
        ledger.add(
                result instanceof PublishResult.Refused refused
                        ? new LedgerEntry.Refused(now, identity.id(), counter, refused.reason())
                        : new LedgerEntry.Timeout(now, identity.id(), counter));
        if (now - firstAttemptAt > retryTimeoutNanos || !scheduleRetry(counter, firstAttemptAt, backoff)) {
            complete(counter);
        }
    }

    /** Returns false if the writer is closed. */
    private synchronized boolean scheduleRetry(long counter, long firstAttemptAt, Duration backoff) {
        if (closing) {
            return false;
        }
        Duration doubled = backoff.multipliedBy(2);
        var unused = executor.schedule(
                () -> retry(counter, firstAttemptAt, doubled.compareTo(MAX_BACKOFF) > 0 ? MAX_BACKOFF : doubled),
                backoff.toMillis(),
                TimeUnit.MILLISECONDS);
        return true;
    }

    private void retry(long counter, long firstAttemptAt, Duration backoff) {
        synchronized (this) {
            if (closing) {
                complete(counter);
                return;
            }
            ledger.add(new LedgerEntry.Attempt(clock.getAsLong(), identity.id(), counter));
        }
        send(counter, firstAttemptAt, backoff);
    }

    private synchronized void complete(long counter) {
        inFlight--;
        if (kind == StreamKind.LATEST) {
            busyKeys.clear(key(counter));
        }
    }
}

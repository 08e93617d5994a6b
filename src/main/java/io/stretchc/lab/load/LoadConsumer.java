package io.stretchc.lab.load;

import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerSink;
import io.stretchc.lab.ledger.Payload;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Fetches and acknowledges the messages of a stream through a durable consumer, and records deliveries and ack floors
 * in the ledger.
 *
 * @param clock nanoseconds since the load began
 * @param pause sleeps for a number of nanoseconds
 * @param finishing set when it is to end after fetching the remaining messages
 * @param stopped set when it is to end at once
 */
record LoadConsumer(
        String runId,
        String stream,
        String consumer,
        LoadTransport.Subscription subscription,
        LedgerSink ledger,
        LongSupplier clock,
        LongConsumer pause,
        AtomicBoolean finishing,
        AtomicBoolean stopped)
        implements Runnable {
    private static final int BATCH_SIZE = 200;
    private static final Duration FETCH_TIMEOUT = Duration.ofMillis(500);
    private static final long ACK_FLOOR_INTERVAL_NANOS = 1_000_000_000;
    private static final int EMPTY_FETCHES_TO_FINISH = 3;

    @Override
    public void run() {
        long ackFloorReadAt = clock.getAsLong();
        int emptyFetches = 0;
        while (!stopped.get() && (emptyFetches < EMPTY_FETCHES_TO_FINISH || !finishing.get())) {
            long fetchStart = clock.getAsLong();
            List<LoadTransport.Delivery> messages = subscription.fetch(BATCH_SIZE, FETCH_TIMEOUT);
            if (messages.isEmpty()) { // A fetch fails at once while the consumer has no leader.
                pause.accept(FETCH_TIMEOUT.toNanos() - (clock.getAsLong() - fetchStart));
            }
            for (LoadTransport.Delivery message : messages) {
                consume(message);
            }
            emptyFetches = messages.isEmpty() && finishing.get() ? emptyFetches + 1 : 0;
            if (clock.getAsLong() - ackFloorReadAt > ACK_FLOOR_INTERVAL_NANOS
                    || emptyFetches == EMPTY_FETCHES_TO_FINISH) {
                recordAckFloor();
                ackFloorReadAt = clock.getAsLong();
            }
        }
    }

    /**
     * A message of another run is recorded without a writer, because its counter would be mistaken for one of this run.
     */
    private void consume(LoadTransport.Delivery message) {
        var payload = Payload.parse(message.text()).filter(p -> p.run().equals(runId));
        ledger.add(new LedgerEntry.Consumed(
                clock.getAsLong(),
                payload.map(Payload::writer).orElse(""),
                payload.map(Payload::counter).orElse(0L),
                stream,
                consumer,
                message.sequence()));
        subscription.acknowledge(message);
    }

    private void recordAckFloor() {
        OptionalLong floor = subscription.ackFloor();
        if (floor.isPresent()) {
            ledger.add(new LedgerEntry.AckFloor(clock.getAsLong(), stream, consumer, floor.getAsLong()));
        }
    }
}

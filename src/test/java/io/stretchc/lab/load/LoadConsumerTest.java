package io.stretchc.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LoadConsumerTest {
    private static final LedgerSink DISCARDING_SINK = new LedgerSink() {
        @Override
        public void begin(LedgerHeader header) {}

        @Override
        public void add(LedgerEntry entry) {}
    };

    @Test
    void fetchThatFailsAtOnceIsRetriedOnlyAfterTheFetchTimeout() {
        var now = new AtomicLong();
        var fetchTimes = new ArrayList<Long>();
        var finishing = new AtomicBoolean(true);
        var consumer = new LoadConsumer(
                "r",
                "S",
                "C",
                refusing(now, fetchTimes),
                DISCARDING_SINK,
                now::get,
                now::addAndGet,
                finishing,
                new AtomicBoolean());

        consumer.run();

        assertThat(fetchTimes).containsExactly(0L, 500_000_000L, 1_000_000_000L);
    }

    private static LoadTransport.Subscription refusing(AtomicLong now, List<Long> fetchTimes) {
        return new LoadTransport.Subscription() {
            @Override
            public List<LoadTransport.Delivery> fetch(int maxMessages, Duration timeout) {
                fetchTimes.add(now.get());
                return List.of();
            }

            @Override
            public void acknowledge(LoadTransport.Delivery message) {}

            @Override
            public OptionalLong ackFloor() {
                return OptionalLong.empty();
            }
        };
    }
}

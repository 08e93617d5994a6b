package io.stretchc.cluster.observe.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.platform.json.JsonText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConsumerActivityTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0, 23:00:00, false",
        "9, 2, 12:00:04, false",
        "9, 2, 12:00:06, true",
        "9, 1, 12:04:59, false",
        "9, 1, 12:05:01, true",
        "0, 2, 12:05:29, false",
        "0, 2, 12:05:31, true"
    })
    void undeliveredAndUnacknowledgedMessagesAreWorkThatWaits(
            int undelivered, int unacknowledged, String now, boolean isStalled) {
        String report = """
                {"created":"2026-01-01T12:00:00Z","ts":"2026-01-01T%sZ","num_pending":%d,"num_ack_pending":%d,
                 "config":{"max_ack_pending":2,"ack_wait":30000000000}}""".formatted(now, undelivered, unacknowledged);

        assertThat(ConsumerActivity.isStalled(JsonText.parseOrMissing(report))).isEqualTo(isStalled);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, false, true", "1, 0, false, false", "0, 1, false, false", "0, 0, true, false"})
    void aDeliveryOrAWaitingClientIsAUse(int deliveries, int pulls, boolean isBound, boolean isUnused) {
        String report = """
                {"created":"2026-01-01T12:00:00Z","config":{"durable_name":"c"},
                 "delivered":{"consumer_seq":%d},"num_waiting":%d,"push_bound":%s}""".formatted(deliveries, pulls, isBound);

        assertThat(ConsumerActivity.findUnused(JsonText.parseOrMissing(report)).isPresent())
                .isEqualTo(isUnused);
    }
}

package io.stretchc.application.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.lab.load.Applications;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExpiredConsumersTest {
    private static final String READER = Applications.EPHEMERAL_PREFIX + "1";
    private static final Reply NOT_FOUND = new Reply.Answer("""
            {"error": {"code": 404, "err_code": 10014, "description": "consumer not found"}}""");
    private static final Reply OFFLINE = new Reply.Answer("""
            {"error": {"code": 500, "err_code": 10119, "description": "consumer is offline"}}""");

    private final List<String> requests = new ArrayList<>();
    private Reply deletionReply = new Reply.Answer("{\"success\": true}");

    @Test
    void aListedConsumerThatItsServerDoesNotKnowIsDeleted() {
        assertThat(deleteIfServersRespond(NOT_FOUND, READER)).containsExactly("ORDERS/" + READER);
        assertThat(requests).endsWith("CONSUMER.DELETE.ORDERS." + READER);
    }

    @Test
    void aDeletionWithoutConfirmationIsNotReported() {
        for (Reply unconfirmed : List.of(new Reply.TimedOut(), OFFLINE)) {
            deletionReply = unconfirmed;
            assertThat(deleteIfServersRespond(NOT_FOUND, READER)).isEmpty();
        }
    }

    @Test
    void aConsumerOnALostServerStays() {
        assertThat(deleteIfServersRespond(OFFLINE, READER)).isEmpty();
        assertThat(deleteIfServersRespond(new Reply.TimedOut(), READER)).isEmpty();
        assertThat(requests).containsOnly("CONSUMER.INFO.ORDERS." + READER);
    }

    @Test
    void aConsumerThatMayBeDurableStays() {
        assertThat(deleteIfServersRespond(NOT_FOUND, "SESSION_1")).isEmpty();
        assertThat(requests).isEmpty();
    }

    private List<String> deleteIfServersRespond(Reply reply, String listedConsumer) {
        var config = new StreamConfig(3, null, List.of(), List.of("orders"), "file", "limits", "{}");
        var stream = new StreamState(
                "APP",
                "ORDERS",
                config,
                List.of(),
                List.of(ConsumerState.listedOnly(listedConsumer)),
                new StreamState.Live(null, List.of()));
        var consumers = new ExpiredConsumers((operation, payload) -> {
            requests.add(operation);
            return operation.startsWith("CONSUMER.DELETE.") ? deletionReply : reply;
        });
        return consumers.deleteAmong(List.of(stream));
    }
}

package io.stretchc.recovery.run.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.steps.ConsumerAction.ResetConsumer;
import io.stretchc.recovery.steps.StreamId;
import org.junit.jupiter.api.Test;

/** No condition covers the position of a consumer, so only the reply shows whether a reset worked. */
class ConsumerCallsTest {
    private static final ResetConsumer RESET = new ResetConsumer(new StreamId("APP", "ORDERS"), "billing", 7);

    @Test
    void resetAsksForTheSequenceAfterTheAckFloor() throws QueryFault {
        var account = new ScriptedAccount("{\"ack_floor\":{\"stream_seq\":7}}");

        assertThat(reset(account).mayHaveSucceeded()).isTrue();
        assertThat(account.requests).containsExactly("$JS.API.CONSUMER.RESET.ORDERS.billing {\"seq\":8}");
    }

    @Test
    void resetThatWouldSkipMessagesFailsPermanently() throws QueryFault {
        Call.Reply reply = reset(new ScriptedAccount("{\"ack_floor\":{\"stream_seq\":8}}"));

        assertThat(reply.mayHaveSucceeded()).isFalse();
        assertThat(reply.isRetryable()).isFalse();
    }

    private static Call.Reply reset(Cluster cluster) throws QueryFault {
        return new ConsumerCalls(new JetStreamApi(cluster)).reset(RESET).make();
    }
}

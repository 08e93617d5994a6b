package io.stretchc.lab.nats;

import io.nats.client.JetStreamSubscription;
import io.stretchc.lab.load.LoadTransport;
import io.stretchc.nats.JetStreamClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/** Fetches from a pull consumer in batches. */
record JnatsSubscription(JetStreamClient account, String stream, String consumer, JetStreamSubscription messages)
        implements LoadTransport.Subscription {
    @Override
    public List<LoadTransport.Delivery> fetch(int maxMessages, Duration timeout) {
        try {
            return messages.fetch(maxMessages, timeout).stream()
                    .map(m -> new LoadTransport.Delivery(
                            m.metaData().streamSequence(),
                            JetStreamClient.payloadText(m),
                            String.valueOf(m.getReplyTo())))
                    .toList();
        } catch (IllegalStateException e) {
            return List.of(); // The client is reconnecting, or the consumer is electing a leader.
        }
    }

    @Override
    public void acknowledge(LoadTransport.Delivery message) {
        try {
            account.connection().publish(message.reply(), "+ACK".getBytes(StandardCharsets.UTF_8));
        } catch (IllegalStateException e) {
            // The server will redeliver the message.
        }
    }

    @Override
    public OptionalLong ackFloor() {
        return account.ackFloor(stream, consumer);
    }
}

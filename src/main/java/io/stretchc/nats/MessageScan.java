package io.stretchc.nats;

import io.nats.client.ConsumeOptions;
import io.nats.client.IterableConsumer;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamStatusCheckedException;
import io.nats.client.Message;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.DeliverPolicy;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;

/** Reads a stream in order through a temporary consumer, from a sequence up to a known last message. */
final class MessageScan implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration INACTIVE_THRESHOLD = Duration.ofSeconds(30);
    private static final long BATCH_BYTES = 16L << 20;

    /** What is read of each message. */
    enum Content {
        HEADERS,
        ALL
    }

    private final JetStreamClient account;
    private final String stream;
    private final String consumer;
    private final IterableConsumer messages;
    private final long lastSequence;
    private long position;

    /**
     * Starts to read.
     *
     * @param lastSequence that of a message that the leader has; the replica that is read may have to receive it first
     */
    MessageScan(JetStreamClient account, String stream, long firstSequence, long lastSequence, Content content)
            throws IOException, JetStreamApiException {
        this.account = account;
        this.stream = stream;
        this.lastSequence = lastSequence;
        ConsumerConfiguration configuration = ConsumerConfiguration.builder()
                .deliverPolicy(DeliverPolicy.ByStartSequence)
                .startSequence(firstSequence)
                .headersOnly(content == Content.HEADERS)
                .ackPolicy(AckPolicy.None)
                .memStorage(true)
                .numReplicas(1)
                .inactiveThreshold(INACTIVE_THRESHOLD)
                .build();
        consumer = account.management().createConsumer(stream, configuration).getName();
        messages = account.connection()
                .getConsumerContext(stream, consumer, account.options())
                .iterate(ConsumeOptions.builder().batchBytes(BATCH_BYTES).build());
    }

    /** Returns the next message; empty after the last one. */
    Optional<Message> next() throws IOException {
        if (position >= lastSequence) {
            return Optional.empty();
        }
        try {
            Message message = messages.nextMessage(TIMEOUT);
            if (message == null) {
                throw new IOException("no message arrived after sequence " + position);
            }
            position = message.metaData().streamSequence();
            return Optional.of(message);
        } catch (JetStreamStatusCheckedException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(new InterruptedIOException("interrupted"));
        }
    }

    /** Does not wait for the deletion: the consumer expires if that fails. */
    @Override
    public void close() {
        messages.stop();
        account.connection()
                .publish(
                        account.apiSubject("CONSUMER.DELETE." + stream + "." + consumer),
                        account.connection().createInbox(),
                        new byte[0]);
    }
}

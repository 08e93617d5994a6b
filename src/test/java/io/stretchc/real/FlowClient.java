package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.Message;
import io.nats.client.NUID;
import io.nats.client.Subscription;
import io.nats.client.api.MessageInfo;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.Plan;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Publishes, reads and consumes single messages on a {@link StreamCluster}. */
record FlowClient(StreamCluster cluster) {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Every message that this client publishes has another payload. */
    record Stored(long sequence, String subject, String payload, Instant time) {}

    @CanIgnoreReturnValue
    long publish(String subject) throws IOException, JetStreamApiException {
        return cluster.connection()
                .jetStream(options())
                .publish(subject, NUID.nextGlobal().getBytes(StandardCharsets.UTF_8))
                .getSeqno();
    }

    void publish(String subject, int count) throws IOException, JetStreamApiException {
        for (int i = 0; i < count; i++) {
            publish(subject);
        }
    }

    List<Stored> read(String stream) throws IOException, JetStreamApiException {
        JetStreamManagement streams = cluster.connection().jetStreamManagement(options());
        var messages = new ArrayList<Stored>();
        long sequence = 0;
        try {
            while (true) {
                MessageInfo message = streams.getNextMessage(stream, sequence + 1, ">");
                sequence = message.getSeq();
                messages.add(new Stored(
                        sequence,
                        Objects.requireNonNull(message.getSubject()),
                        new String(message.getData(), StandardCharsets.UTF_8),
                        Objects.requireNonNull(message.getTime()).toInstant()));
            }
        } catch (JetStreamApiException e) {
            if (e.getApiErrorCode() != ErrorCode.NO_MESSAGE_FOUND.number()) {
                throw e;
            }
            return messages;
        }
    }

    long count(String stream) {
        return cluster.request("STREAM.INFO." + stream, "")
                .at("/state/messages")
                .asLong();
    }

    /** The subscription of a new consumer reaches the connected server on another route than the reply to its creation. */
    void awaitLeader(String stream, String consumer) {
        byte[] invalidPull = "{".getBytes(StandardCharsets.UTF_8);
        await().pollDelay(Duration.ZERO)
                .until(() -> cluster.connection()
                                .request("$JS.API.CONSUMER.MSG.NEXT." + stream + "." + consumer, invalidPull, TIMEOUT)
                        != null);
    }

    /** Returns the next message of a pull consumer, without acknowledging it; empty if it has none. */
    Optional<Message> fetch(String stream, String consumer) throws InterruptedException {
        return pull(stream, consumer, "{\"batch\":1,\"no_wait\":true}");
    }

    /** If the only pending message then exceeds {@code max_deliver}, 2.10.27 never answers a pull that does not expire. */
    Optional<Message> rejectAndFetch(Message message) throws InterruptedException {
        assertThat(cluster.connection().request(message.getReplyTo(), "-NAK".getBytes(StandardCharsets.UTF_8), TIMEOUT))
                .isNotNull();
        return pull(
                message.metaData().getStream(),
                message.metaData().getConsumer(),
                "{\"batch\":1,\"expires\":1000000000}");
    }

    private Optional<Message> pull(String stream, String consumer, String request) throws InterruptedException {
        Connection connection = cluster.connection();
        Subscription inbox = connection.subscribe(connection.createInbox());
        connection.publish(
                "$JS.API.CONSUMER.MSG.NEXT." + stream + "." + consumer,
                inbox.getSubject(),
                request.getBytes(StandardCharsets.UTF_8));
        Message message = Objects.requireNonNull(inbox.nextMessage(TIMEOUT), stream);
        inbox.unsubscribe();
        if (message.isStatusMessage()) {
            assertThat(message.getStatus().getCode()).as(stream).isIn(404, 408);
        }
        return Optional.of(message).filter(Message::isJetStream);
    }

    /** Acknowledges up to this many messages, and returns their sequences. */
    @CanIgnoreReturnValue
    List<Long> consume(String stream, String consumer, int limit) throws InterruptedException, TimeoutException {
        var sequences = new ArrayList<Long>();
        while (sequences.size() < limit) {
            Optional<Message> message = fetch(stream, consumer);
            if (message.isEmpty()) {
                break;
            }
            message.get().ackSync(TIMEOUT);
            sequences.add(message.get().metaData().streamSequence());
        }
        return sequences;
    }

    static List<MessageEffect> effectsOf(String planFile) throws IOException {
        return readPlan(planFile).messageEffects();
    }

    static Plan readPlan(String planFile) throws IOException {
        try (InputStream in = Files.newInputStream(Path.of(planFile))) {
            return ((PlanCodec.Reading.Good) new PlanCodec().read(in, Integer.MAX_VALUE)).plan();
        }
    }

    private static JetStreamOptions options() {
        return JetStreamOptions.builder().requestTimeout(TIMEOUT).build();
    }
}

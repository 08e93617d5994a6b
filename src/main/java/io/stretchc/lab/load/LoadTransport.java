package io.stretchc.lab.load;

import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.language.diag.StretchcException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** The connections that a load needs. They reconnect when a server is lost. */
public interface LoadTransport extends AutoCloseable {
    /** Returns the name of the connected cluster; empty if it is unknown. */
    String cluster();

    /** Creates a stream if it is missing and may be created, and checks that the load can publish to it. */
    TargetStream ensureStream(StreamSetup setup) throws StretchcException;

    /** Connects the writers of a site, to its own servers if one of them can be reached. */
    Publisher openPublisher(LoadSite site, ConnectionListener listener) throws StretchcException;

    /** Opens a durable consumer with explicit acks, and creates it if it is missing. */
    Subscription subscribe(String stream, String consumer) throws StretchcException;

    @Override
    void close();

    /**
     * The actual configuration of a stream.
     *
     * @param hasLimits whether its limits may drop messages
     * @param duplicateWindow how long it recognises a {@code Nats-Msg-Id}; a later retry may be stored twice
     * @param subject its first subject, which may have wildcards
     */
    record TargetStream(StreamKind kind, int replicas, boolean hasLimits, Duration duplicateWindow, String subject) {
        /** Returns the subject with a token in place of each wildcard. */
        String subject(String token) {
            return subject.replace("*", token).replaceFirst(">$", token);
        }
    }

    /** Is called whenever a publisher connects to a different server. */
    interface ConnectionListener {
        void connected(String server, boolean inOwnSite);
    }

    /** The connection of one site's writers. */
    interface Publisher {
        /** Publishes a message. The result always completes, at the latest after the timeout. */
        CompletionStage<PublishResult> publish(
                String stream, String subject, String messageId, String text, Duration timeout);
    }

    /** A pull subscription to a durable consumer. */
    interface Subscription {
        /** Returns the next messages; empty if there are none or the consumer is unreachable. */
        List<Delivery> fetch(int maxMessages, Duration timeout);

        /** Sends an ack, without waiting for a confirmation. */
        void acknowledge(Delivery message);

        /** Returns the consumer's ack floor as a stream sequence; empty if the consumer is unreachable. */
        OptionalLong ackFloor();
    }

    /**
     * A message that was delivered to a consumer.
     *
     * @param reply the subject for its ack
     */
    record Delivery(long sequence, String text, String reply) {}
}

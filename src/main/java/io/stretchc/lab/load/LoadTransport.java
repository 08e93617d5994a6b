package io.stretchc.lab.load;

import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.language.diag.StretchcException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** The connections to a cluster that a load needs. They survive the loss of servers. */
public interface LoadTransport extends AutoCloseable {
    /** The name of the connected cluster; empty if it is unknown. */
    String cluster();

    /** Makes sure that a stream exists and accepts the messages of the load. */
    TargetStream ensureStream(StreamSetup setup) throws StretchcException;

    /** Connects the writers of a site, to its own servers if one of them can be reached. */
    Publisher openPublisher(LoadSite site, ConnectionListener listener) throws StretchcException;

    /** Opens a durable consumer with explicit acks, and creates it if it is missing. */
    Subscription subscribe(String stream, String consumer) throws StretchcException;

    @Override
    void close();

    /**
     * A stream as it was found.
     *
     * @param hasLimits whether its own limits may drop messages
     * @param duplicateWindow how long it recognises a {@code Nats-Msg-Id}; a message that is sent again later may be stored
     *     twice
     * @param subject its first subject, with wildcards
     */
    record TargetStream(StreamKind kind, int replicas, boolean hasLimits, Duration duplicateWindow, String subject) {
        /** The subject, with the token of a writer in place of the wildcards. */
        String subject(String token) {
            return subject.replace("*", token).replaceFirst(">$", token);
        }
    }

    /** Receives the server that a line is connected to whenever it changes. */
    interface ConnectionListener {
        void connected(String server, boolean inOwnSite);
    }

    /** Sends messages. */
    interface Publisher {
        /** Sends a message. An answer always comes, at the latest when {@code patience} is over. */
        CompletionStage<PublishResult> publish(
                String stream, String subject, String messageId, String text, Duration timeout);
    }

    /** Takes messages of a stream. */
    interface Subscription {
        /** The next messages; empty if there are none or the consumer cannot be reached now. */
        List<Delivery> fetch(int maxMessages, Duration timeout);

        /** Acknowledges a message, without knowing whether the ack arrives. */
        void acknowledge(Delivery message);

        /** The stream sequence up to which the server has every ack; empty if it does not answer now. */
        OptionalLong ackFloor();
    }

    /** A message as a consumer received it. */
    record Delivery(long sequence, String text, String reply) {}
}

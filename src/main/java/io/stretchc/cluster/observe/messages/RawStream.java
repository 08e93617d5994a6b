package io.stretchc.cluster.observe.messages;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The messages of one stream, byte for byte. Reading creates no consumer, so no limit on consumers can prevent it. */
public interface RawStream {
    String ALL_SUBJECTS = ">";

    /** Returns the response to STREAM.INFO. */
    JsonNode readInfo() throws QueryFault;

    /** Returns how many bytes of headers and payload the server accepts in one message. */
    long maxPayload();

    Optional<RawMessage> find(long sequence) throws QueryFault;

    /** Returns the last message on a literal subject. */
    Optional<RawMessage> findLast(String subject) throws QueryFault;

    /** Returns the first message that was stored at or after a time. */
    Optional<RawMessage> findSince(Instant time) throws QueryFault;

    /** Returns the number of messages on a literal subject. */
    long count(String subject) throws QueryFault;

    /** Returns the next few messages that match, from a sequence on. It returns none only if there are no more. */
    List<RawMessage> readNext(String filter, long sequence) throws QueryFault;

    /** Returns the messages that match in a range of sequences. */
    default Cursor read(String filter, long first, long last) {
        return new Cursor(this, filter, first, last);
    }

    /** Publishes a message once, and returns the first reply. */
    ClusterQuery.Reply publish(String subject, RawHeaders headers, byte[] payload) throws QueryFault;

    /** Publishes a message to a stream that sends no acknowledgements. */
    void publishWithoutReply(String subject, RawHeaders headers, byte[] payload) throws QueryFault;

    /** Removes the messages on a subject, up to and including a sequence. */
    void purge(String subject, long lastSequence) throws QueryFault;

    /** Sets these keys of the stream's metadata, and keeps the others. */
    void updateMetadata(Map<String, String> entries) throws QueryFault;

    /** Messages in the order of their sequences. */
    final class Cursor {
        private final RawStream stream;
        private final String filter;
        private final long last;
        private final Deque<RawMessage> received = new ArrayDeque<>();
        private long position;

        private Cursor(RawStream stream, String filter, long first, long last) {
            this.stream = stream;
            this.filter = filter;
            this.position = Math.max(1, first);
            this.last = last;
        }

        /** Returns the next message; empty after the last one. */
        public Optional<RawMessage> next() throws QueryFault {
            if (received.isEmpty() && position <= last) {
                received.addAll(stream.readNext(filter, position));
                position = (received.isEmpty() ? last : received.getLast().sequence()) + 1;
            }
            return Optional.ofNullable(received.poll()).filter(message -> message.sequence() <= last);
        }

        public void forEachRemaining(Consumer<RawMessage> action) throws QueryFault {
            for (Optional<RawMessage> message = next(); message.isPresent(); message = next()) {
                action.accept(message.get());
            }
        }
    }
}

package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The messages that were read from one replica of a stream, in the order of their sequences. */
public final class ReplicaContent {
    /** The writer index of a message that is not from this run of the load. */
    private static final int FOREIGN = -1;

    /** The writer index of a message of this run whose writer is not in the ledger's header. */
    private static final int UNKNOWN_WRITER = -2;

    private static final String NO_SERVER = "nobody";

    private final LedgerIndex ledger;
    private final String server;
    private final List<Message> messages = new ArrayList<>();
    private final Map<String, Long> foreignSequenceByKey = new HashMap<>();

    /**
     * A stored message.
     *
     * @param writer the index of its writer in the ledger's header; negative if it has none
     * @param counter its number among the messages of its writer; for a foreign message, a hash of its payload
     */
    record Message(long sequence, int writer, long counter) {
        /** Returns whether another publisher, or another run of the load, sent the message. */
        boolean isForeign() {
            return writer == FOREIGN;
        }

        boolean hasKnownWriter() {
            return writer >= 0;
        }
    }

    /** Creates the content of a replica, without messages so far. */
    public ReplicaContent(LedgerIndex ledger, String server) {
        this.ledger = ledger;
        this.server = server;
    }

    /** Stands for a stream that no longer exists: it has no messages, and no server holds it. */
    public static ReplicaContent ofDeletedStream(LedgerIndex ledger) {
        return new ReplicaContent(ledger, NO_SERVER);
    }

    boolean isStreamDeleted() {
        return server.equals(NO_SERVER);
    }

    public String server() {
        return server;
    }

    List<Message> messages() {
        return Collections.unmodifiableList(messages);
    }

    /** Adds a message, whose sequence must be higher than all before it. */
    public void add(long sequence, String subject, String payloadText) {
        Payload payload = Payload.parse(payloadText)
                .filter(parsed -> parsed.run().equals(ledger.header().run()))
                .orElse(null);
        if (payload == null) {
            messages.add(new Message(sequence, FOREIGN, payloadText.hashCode()));
            recordForeignKeys(subject, sequence);
        } else {
            int writer = ledger.writerIndex(payload.writer());
            messages.add(new Message(sequence, writer < 0 ? UNKNOWN_WRITER : writer, payload.counter()));
        }
    }

    /** Records the keys of this run's writers (see {@link Payload#key}) that a foreign message overwrites. */
    private void recordForeignKeys(String subject, long sequence) {
        for (String token : subject.split("\\.", -1)) {
            int dash = token.lastIndexOf('-');
            if (dash > 0 && ledger.writerIndex(token.substring(0, dash)) >= 0) {
                foreignSequenceByKey.merge(token, sequence, Math::max);
            }
        }
    }

    /** Returns the sequence of the last foreign message with this key; 0 if there is none. */
    long lastForeignSequence(String key) {
        return foreignSequenceByKey.getOrDefault(key, 0L);
    }

    /** Returns the sequence of the last message; 0 if there is none. */
    public long lastSequence() {
        return messages.isEmpty() ? 0 : messages.get(messages.size() - 1).sequence();
    }

    /** Returns the sequence of the message at an index; {@link Long#MAX_VALUE} after the last message. */
    long sequenceAt(int index) {
        return index < messages.size() ? messages.get(index).sequence() : Long.MAX_VALUE;
    }

    /** Describes a message, or its absence, for a {@link Divergence}. */
    String describe(@Nullable Message message) {
        if (message == null) {
            return "nothing";
        }
        if (message.isForeign()) {
            return "a message from another publisher";
        }
        return writerId(message).orElse("unknown") + ":" + message.counter();
    }

    /** Returns the id of a message's writer; empty if it is not in the ledger's header. */
    Optional<String> writerId(Message message) {
        if (!message.hasKnownWriter()) {
            return Optional.empty();
        }
        return Optional.of(ledger.header().writers().get(message.writer()).id());
    }
}

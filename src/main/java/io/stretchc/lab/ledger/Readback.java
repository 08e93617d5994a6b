package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The copy of a stream on one server, message by message in the order of the sequences. */
public final class Readback {
    /** The index of the writer for messages that are not from this run. */
    static final int FOREIGN = -1;

    /** The index of a writer that the header of this run does not name. */
    static final int UNKNOWN_WRITER = -2;

    private static final String NO_SERVER = "nobody";

    private final LedgerIndex ledger;
    private final String server;
    final List<Message> messages = new ArrayList<>();
    private final Map<String, Long> others = new HashMap<>();

    /**
     * A message that was read.
     *
     * @param writer its index in the header, or one of the constants
     * @param counter that of its writer; tells messages of other senders apart
     */
    record Message(long sequence, int writer, long counter) {}

    /** An empty copy. */
    public Readback(LedgerIndex ledger, String server) {
        this.ledger = ledger;
        this.server = server;
    }

    /** The result for a stream that no longer exists: it has no messages, and no server holds it. */
    public static Readback ofDeletedStream(LedgerIndex ledger) {
        return new Readback(ledger, NO_SERVER);
    }

    /** Returns whether the stream does not exist. An empty stream exists. */
    boolean isStreamDeleted() {
        return server.equals(NO_SERVER);
    }

    /** The server that holds the copy. */
    public String server() {
        return server;
    }

    /**
     * Adds a message; its sequence is higher than the last.
     *
     * @param text the payload
     */
    public void add(long sequence, String subject, String text) {
        Payload payload = Payload.parse(text)
                .filter(p -> p.run().equals(ledger.header().run()))
                .orElse(null);
        if (payload == null) {
            messages.add(new Message(sequence, FOREIGN, text.hashCode()));
            recordForeignKeys(subject, sequence);
        } else {
            int writer = ledger.writerIndex(payload.writer());
            messages.add(new Message(sequence, writer < 0 ? UNKNOWN_WRITER : writer, payload.counter()));
        }
    }

    /** Records the keys of this run's writers under which another sender stored a value. */
    private void recordForeignKeys(String subject, long sequence) {
        for (String token : subject.split("\\.", -1)) {
            int dash = token.lastIndexOf('-');
            if (dash > 0 && ledger.writerIndex(token.substring(0, dash)) >= 0) {
                others.merge(token, sequence, Math::max);
            }
        }
    }

    /** The highest sequence at which another sender stored a value of a key; 0 if there is none. */
    long lastForeignSequence(String key) {
        return others.getOrDefault(key, 0L);
    }

    /** The sequence of the last message; 0 if there is none. */
    public long lastSequence() {
        return messages.isEmpty() ? 0 : messages.get(messages.size() - 1).sequence();
    }

    /** The sequence of a message; more than any other behind the last one. */
    long sequenceAt(int index) {
        return index < messages.size() ? messages.get(index).sequence() : Long.MAX_VALUE;
    }

    /** Returns whether another sender wrote a message. */
    boolean isForeign(int index) {
        return messages.get(index).writer() == FOREIGN;
    }

    /** Describes what there is at a sequence, if that is where a message is. */
    String describe(int index, long sequence) {
        if (sequenceAt(index) != sequence) {
            return "nothing";
        }
        Message message = messages.get(index);
        return message.writer() == FOREIGN
                ? "a message of another sender"
                : writerName(message, "a stranger") + ":" + message.counter();
    }

    /** The name of the writer, or of one that the header does not have. */
    String writerName(Message message, String unknownName) {
        return message.writer() < 0
                ? unknownName
                : ledger.header().writers().get(message.writer()).id();
    }
}

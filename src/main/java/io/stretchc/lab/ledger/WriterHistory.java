package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The messages that one writer sent to a stream, by counter from 1 on, and what became of them. */
final class WriterHistory {
    final String writer;

    /** The index of the stream in the header. */
    final int stream;

    /** When a message was sent last, for the first time or again. */
    long lastAttemptAt;

    /** When an attempt was refused or got no answer. */
    final List<Long> failureTimes = new ArrayList<>();

    private final List<Message> messages = new ArrayList<>();

    WriterHistory(String writer, int stream) {
        this.writer = writer;
        this.stream = stream;
    }

    /** What became of a message. */
    static final class Message {
        private static final long NEVER = Long.MIN_VALUE;

        final long sentAt;
        long ackedAt = NEVER;

        /** The sequence at which the stream reported the message as stored. */
        long sequence;

        /** The sequence at which a consumer first received the message; 0 if none did. */
        long deliveredSequence;

        boolean deliveredAtTwoSequences;
        private int unrefusedAttempts;

        Message(long sentAt) {
            this.sentAt = sentAt;
        }

        boolean isAcked() {
            return ackedAt != NEVER;
        }

        /** Returns whether every attempt was refused, so that the message cannot be stored. */
        boolean isRefused() {
            return unrefusedAttempts == 0;
        }
    }

    /** The highest counter. */
    int size() {
        return messages.size();
    }

    Stream<Message> messages() {
        return messages.stream();
    }

    Message message(long counter) {
        return messages.get((int) counter - 1);
    }

    /** Records what a ledger says about a message. The counters have no gaps, and an outcome follows its attempt. */
    void add(LedgerEntry.Sent sent) throws LedgerException {
        if (sent instanceof LedgerEntry.Attempt && sent.counter() == size() + 1L) {
            messages.add(new Message(sent.at()));
        }
        if (sent.counter() < 1 || sent.counter() > size()) {
            throw new LedgerException(
                    "writer " + writer + " has no message " + sent.counter() + " yet, its last is " + size());
        }
        Message message = message(sent.counter());
        if (sent instanceof LedgerEntry.Refused || sent instanceof LedgerEntry.Timeout) {
            failureTimes.add(sent.at());
        }
        if (sent instanceof LedgerEntry.Attempt) {
            message.unrefusedAttempts++;
            lastAttemptAt = Math.max(lastAttemptAt, sent.at());
        } else if (sent instanceof LedgerEntry.Refused) {
            message.unrefusedAttempts--;
        } else if (sent instanceof LedgerEntry.Ack ack && !message.isAcked()) {
            message.ackedAt = ack.at();
            message.sequence = ack.sequence();
        }
    }

    /** Records that a consumer took a message; does nothing if the ledger does not know it. */
    void recordDelivery(LedgerEntry.Taken consumed) {
        if (consumed.counter() < 1 || consumed.counter() > size()) {
            return;
        }
        Message message = message(consumed.counter());
        if (message.deliveredSequence == 0) {
            message.deliveredSequence = consumed.sequence();
        } else if (message.deliveredSequence != consumed.sequence()) {
            message.deliveredAtTwoSequences = true;
        }
    }
}

package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The messages that one writer sent, numbered from 1, and the outcome of each. */
final class WriterHistory {
    private final String writer;
    private final int streamIndex;
    private final List<Message> messages = new ArrayList<>();
    private final List<Long> failureTimes = new ArrayList<>();
    private final List<Long> redeliveryTimes = new ArrayList<>();
    private long lastAttemptAt;

    WriterHistory(String writer, int streamIndex) {
        this.writer = writer;
        this.streamIndex = streamIndex;
    }

    /** What the ledger records about one message. Times are in nanoseconds since the load began. */
    static final class Message {
        private static final long NEVER = Long.MIN_VALUE;

        private final long sentAt;
        private long ackedAt = NEVER;
        private long sequence;
        private long deliveredSequence;
        private boolean deliveredAtTwoSequences;
        private int unrefusedAttempts;

        private Message(long sentAt) {
            this.sentAt = sentAt;
        }

        /** Returns the time of the first attempt. */
        long sentAt() {
            return sentAt;
        }

        boolean isAcked() {
            return ackedAt != NEVER;
        }

        /** Returns the time of the first ack, if {@link #isAcked}. */
        long ackedAt() {
            return ackedAt;
        }

        /** Returns the stream sequence in the first ack, if {@link #isAcked}. */
        long sequence() {
            return sequence;
        }

        /** Returns the stream sequence of the first delivery to a consumer; 0 if there was none. */
        long deliveredSequence() {
            return deliveredSequence;
        }

        boolean wasDeliveredAtTwoSequences() {
            return deliveredAtTwoSequences;
        }

        /** Returns whether every attempt was refused, so that the message cannot be stored. */
        boolean isRefused() {
            return unrefusedAttempts == 0;
        }
    }

    String writer() {
        return writer;
    }

    /** Returns the index of the writer's stream in the ledger's header. */
    int streamIndex() {
        return streamIndex;
    }

    long lastAttemptAt() {
        return lastAttemptAt;
    }

    /** Returns the times at which an attempt was refused or timed out. */
    Stream<Long> failureTimes() {
        return failureTimes.stream();
    }

    /** Returns the times at which a message was delivered again. */
    Stream<Long> redeliveryTimes() {
        return redeliveryTimes.stream();
    }

    /** Returns the time of the first ack of each acknowledged message. */
    Stream<Long> ackTimes() {
        return messages.stream().filter(Message::isAcked).map(Message::ackedAt);
    }

    /** Returns the number of messages, which is also the highest counter. */
    int size() {
        return messages.size();
    }

    Message message(long counter) {
        return messages.get((int) counter - 1);
    }

    /**
     * Records an attempt or its outcome.
     *
     * @throws LedgerException if the counters have a gap, or an outcome precedes the first attempt
     */
    void add(LedgerEntry.Sent sent) throws LedgerException {
        if (sent instanceof LedgerEntry.Attempt && sent.counter() == size() + 1L) {
            messages.add(new Message(sent.at()));
        }
        if (!hasMessage(sent.counter())) {
            throw new LedgerException(
                    LedgerDefect.COUNTER_SKIPPED,
                    "writer " + writer + " has not sent message " + sent.counter() + " yet (its last is " + size()
                            + ")");
        }
        Message message = message(sent.counter());
        if (sent instanceof LedgerEntry.Attempt) {
            message.unrefusedAttempts++;
            lastAttemptAt = Math.max(lastAttemptAt, sent.at());
        } else if (sent instanceof LedgerEntry.Refused) {
            message.unrefusedAttempts--;
            failureTimes.add(sent.at());
        } else if (sent instanceof LedgerEntry.Timeout) {
            failureTimes.add(sent.at());
        } else if (sent instanceof LedgerEntry.Ack ack && !message.isAcked()) {
            message.ackedAt = ack.at();
            message.sequence = ack.sequence();
        }
    }

    /** Records a delivery to a consumer. A message that the ledger does not know is ignored. */
    void recordDelivery(LedgerEntry.Consumed delivery) {
        if (!hasMessage(delivery.counter())) {
            return;
        }
        Message message = message(delivery.counter());
        if (message.deliveredSequence == 0) {
            message.deliveredSequence = delivery.sequence();
        } else {
            redeliveryTimes.add(delivery.at());
            message.deliveredAtTwoSequences |= message.deliveredSequence != delivery.sequence();
        }
    }

    private boolean hasMessage(long counter) {
        return counter >= 1 && counter <= size();
    }
}

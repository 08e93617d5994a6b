package io.stretchc.nats;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.cluster.observe.messages.RawStream;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** Compares the messages of a stream of an account with those of a copy. */
public record StreamComparer(JetStreamClient account) {
    /**
     * Returns the number of messages of a stream in a range of sequences, if the copy has each of them with the same
     * sequence, subject, time, payload and headers.
     *
     * @param last the sequence of the last message of the stream
     * @param lastOfCopy the same for the copy
     */
    public OptionalLong countIfCopied(String stream, long first, long last, String copy, long lastOfCopy)
            throws QueryFault {
        RawStream.Cursor originals = new JnatsRawStream(account, stream).read(RawStream.ALL_SUBJECTS, first, last);
        RawStream.Cursor copies = new JnatsRawStream(account, copy).read(RawStream.ALL_SUBJECTS, first, lastOfCopy);
        long count = 0;
        for (Optional<RawMessage> original = originals.next(); original.isPresent(); original = originals.next()) {
            Optional<RawMessage> found = skipTo(copies, original.get().sequence());
            if (!found.map(StreamComparer::asMirrored).equals(original.map(StreamComparer::asMirrored))) {
                return OptionalLong.empty();
            }
            count++;
        }
        return OptionalLong.of(count);
    }

    /**
     * Returns the first message in a range of sequences that the copy lacks, or has with another subject, time, payload or
     * headers. One that the stream removes meanwhile does not count.
     */
    public OptionalLong findUncopied(
            String stream, RawStream copy, UnaryOperator<String> subjectInCopy, long first, long last)
            throws QueryFault {
        var origin = new JnatsRawStream(account, stream);
        RawStream.Cursor originals = origin.read(RawStream.ALL_SUBJECTS, first, last);
        RawStream.Cursor copies = copy.read(RawStream.ALL_SUBJECTS, first, last);
        Optional<RawMessage> found = Optional.empty();
        for (Optional<RawMessage> original = originals.next(); original.isPresent(); original = originals.next()) {
            long sequence = original.get().sequence();
            if (found.filter(message -> message.sequence() >= sequence).isEmpty()) {
                found = skipTo(copies, sequence);
            }
            RawMessage expected = asMirrored(
                    original.get(), subjectInCopy.apply(original.get().subject()));
            if (!found.map(StreamComparer::asMirrored).equals(Optional.of(expected))
                    && origin.find(sequence).isPresent()) {
                return OptionalLong.of(sequence);
            }
        }
        return OptionalLong.empty();
    }

    /** The copy may have messages that have expired in the stream since. */
    private static Optional<RawMessage> skipTo(RawStream.Cursor messages, long sequence) throws QueryFault {
        Optional<RawMessage> message = messages.next();
        while (message.isPresent() && message.get().sequence() < sequence) {
            message = messages.next();
        }
        return message;
    }

    private static RawMessage asMirrored(RawMessage message) {
        return asMirrored(message, message.subject());
    }

    private static RawMessage asMirrored(RawMessage message, String subject) {
        return new RawMessage(
                message.sequence(), subject, message.time(), message.headers().withoutConditions(), message.payload());
    }
}

package io.stretchc.nats;

import io.nats.client.JetStreamApiException;
import io.nats.client.Message;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Compares the messages of two streams of an account. */
public record StreamComparer(JetStreamClient account) {
    private static final int CONCURRENT_SCANS = 2;

    /**
     * Returns the number of messages of a stream in a range of sequences, if the copy has each of them with the same
     * sequence, subject, time, payload and headers.
     *
     * @param last the sequence of the last message of the stream
     * @param lastOfCopy the same for the copy
     */
    public OptionalLong countIfCopied(String stream, long first, long last, String copy, long lastOfCopy)
            throws QueryFault {
        try (var originals = new MessageScan(account, stream, first, last, MessageScan.Content.ALL, CONCURRENT_SCANS);
                var copies =
                        new MessageScan(account, copy, first, lastOfCopy, MessageScan.Content.ALL, CONCURRENT_SCANS)) {
            long count = 0;
            for (Optional<Message> original = originals.next(); original.isPresent(); original = originals.next()) {
                Message expected = original.get();
                if (skipTo(copies, expected.metaData().streamSequence())
                        .filter(found -> areEqual(expected, found))
                        .isEmpty()) {
                    return OptionalLong.empty();
                }
                count++;
            }
            return OptionalLong.of(count);
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            throw QueryFault.lost(Messages.format(
                    "cannot compare stream `%s` with `%s`: %s",
                    stream, copy, Messages.sanitizeSentence(String.valueOf(e.getMessage()))));
        }
    }

    /** The copy may have messages that have expired in the stream since. */
    private static Optional<Message> skipTo(MessageScan scan, long sequence) throws IOException {
        Optional<Message> message = scan.next();
        while (message.isPresent() && message.get().metaData().streamSequence() < sequence) {
            message = scan.next();
        }
        return message;
    }

    private static boolean areEqual(Message first, Message second) {
        return first.metaData().streamSequence() == second.metaData().streamSequence()
                && first.metaData().timestamp().equals(second.metaData().timestamp())
                && first.getSubject().equals(second.getSubject())
                && Arrays.equals(first.getData(), second.getData())
                && lastingHeaders(first).equals(lastingHeaders(second));
    }

    /** A mirror drops the headers that were conditions of the publication. */
    private static Map<String, List<String>> lastingHeaders(Message message) {
        var headers = new TreeMap<String, List<String>>();
        if (message.hasHeaders()) {
            message.getHeaders().forEach(headers::put);
        }
        headers.keySet().removeIf(name -> name.startsWith("Nats-Expected-") || name.startsWith("Nats-Batch-"));
        return headers;
    }
}

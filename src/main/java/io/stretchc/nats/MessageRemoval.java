package io.stretchc.nats;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Message;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;

/**
 * Removes chosen messages from a stream, and no others. It purges where that removes just these, because that is faster
 * than deleting them one by one, and also works in a stream with {@code deny_delete}, such as a bucket.
 */
public record MessageRemoval(JetStreamClient account, MessageReader reader) {
    /** Overwriting a message rewrites its whole block, so only a few are overwritten. */
    private static final int MAX_ERASED = 100;

    /** For more, it pays to look for subjects that can be purged. */
    private static final int MAX_SINGLE_DELETIONS = 1000;

    /** A deletion takes about as long as reading the headers of this many messages. */
    private static final int HEADERS_PER_DELETION = 20;

    private static final int MAX_IN_FLIGHT = 32;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * Removes the messages. One that is gone already is no failure, so the caller has to check the result.
     *
     * @param stored all messages that the stream has, at least up to the last unwanted one
     */
    public void remove(SequenceSet unwanted, SequenceSet stored) throws QueryFault {
        boolean allowsDeletes = !reader.readInfo().at("/config/deny_delete").asBoolean();
        try {
            if (allowsDeletes && unwanted.size() <= MAX_ERASED) {
                delete(unwanted, request -> request);
                return;
            }
            SequenceSet kept = stored.upTo(unwanted.last()).minus(unwanted);
            long firstKept = kept.isEmpty() ? unwanted.last() + 1 : kept.first();
            if (firstKept > unwanted.first()) {
                send("PURGE", List.of(newRequest(firstKept)).iterator());
            }
            SequenceSet interior = unwanted.from(firstKept);
            boolean isScanCheaper =
                    interior.size() > MAX_SINGLE_DELETIONS && interior.size() * HEADERS_PER_DELETION > kept.size();
            SequenceSet rest =
                    !interior.isEmpty() && (isScanCheaper || !allowsDeletes) ? purgeBySubject(interior) : interior;
            if (allowsDeletes) {
                delete(rest, request -> request.put("no_erase", true));
            }
        } catch (IOException | IllegalStateException e) {
            throw QueryFault.lost(Messages.format(
                    "cannot remove messages from stream `%s`: %s",
                    reader.stream(), Messages.sanitizeSentence(String.valueOf(e.getMessage()))));
        }
    }

    /** Purges the messages that have no wanted one before them on their subject, and returns the others. */
    private SequenceSet purgeBySubject(SequenceSet unwanted) throws IOException, QueryFault {
        var lastPurged = new TreeMap<String, Long>();
        var keptSubjects = new HashSet<String>();
        var rest = new SequenceSet.Builder();
        new SubjectListing(reader, account).forEach(1, unwanted.last(), message -> {
            String subject = message.subject();
            long sequence = message.sequence();
            if (!unwanted.contains(sequence)) {
                keptSubjects.add(subject);
            } else if (keptSubjects.contains(subject) || Subjects.hasWildcard(subject)) {
                rest.add(sequence);
            } else {
                lastPurged.put(subject, sequence);
            }
        });
        send(
                "PURGE",
                lastPurged.entrySet().stream()
                        .map(subject -> newRequest(subject.getValue() + 1).put("filter", subject.getKey()))
                        .iterator());
        return rest.build();
    }

    private void delete(SequenceSet sequences, UnaryOperator<ObjectNode> options) throws IOException {
        send(
                "MSG.DELETE",
                sequences.stream()
                        .mapToObj(MessageRemoval::newRequest)
                        .map(options)
                        .iterator());
    }

    private static ObjectNode newRequest(long sequence) {
        return JsonNodeFactory.instance.objectNode().put("seq", sequence);
    }

    private void send(String operation, Iterator<ObjectNode> requests) throws IOException {
        String subject = account.apiSubject("STREAM." + operation + "." + reader.stream());
        var inFlight = new ArrayDeque<Future<Message>>();
        while (requests.hasNext() || !inFlight.isEmpty()) {
            if (requests.hasNext() && inFlight.size() < MAX_IN_FLIGHT) {
                byte[] payload = JsonText.toLine(requests.next()).getBytes(StandardCharsets.UTF_8);
                inFlight.add(account.connection().requestWithTimeout(subject, payload, TIMEOUT));
            } else {
                JetStreamClient.awaitReply(inFlight.remove(), TIMEOUT, "a request");
            }
        }
    }
}

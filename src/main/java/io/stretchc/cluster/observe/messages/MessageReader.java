package io.stretchc.cluster.observe.messages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Reads which messages a stream holds. It creates no consumer, because one would change what an interest stream
 * retains, and a work queue would reject it. Each method throws if the stream does not give a complete answer.
 *
 * @param apiPrefix {@link #LOCAL_API}, or the prefix under which the account reaches another account or domain
 */
public record MessageReader(ClusterQuery account, String apiPrefix, String stream, Duration timeout) {
    public static final String LOCAL_API = "$JS.API";

    private static final int PARALLEL_REQUESTS = 16;

    /** The lengths, the sequence, the time and the checksum of a stored message. */
    private static final int RECORD_OVERHEAD = 30;

    /** Returns the response to STREAM.INFO. */
    public JsonNode readInfo() throws QueryFault {
        return requireSuccess(ask("INFO", JsonNodeFactory.instance.objectNode()));
    }

    /** Returns the response to STREAM.INFO with every deleted sequence between the first and the last. */
    public JsonNode readInfoWithDeleted() throws QueryFault {
        return requireSuccess(ask("INFO", JsonNodeFactory.instance.objectNode().put("deleted_details", true)));
    }

    /** Returns the number of messages on each subject that matches; empty if they do not fit into one response. */
    public Optional<Map<String, Long>> countBySubject(String filter) throws QueryFault {
        JsonNode info =
                requireSuccess(ask("INFO", JsonNodeFactory.instance.objectNode().put("subjects_filter", filter)));
        var counts = new TreeMap<String, Long>();
        info.path("state")
                .path("subjects")
                .properties()
                .forEach(entry -> counts.put(entry.getKey(), entry.getValue().asLong()));
        return counts.size() < info.path("total").asLong() ? Optional.empty() : Optional.of(counts);
    }

    /** Returns the first message that matches, from a sequence on. */
    public Optional<StoredMessage> findNext(String filter, long sequence) throws QueryFault {
        return get(JsonNodeFactory.instance
                .objectNode()
                .put("seq", Math.max(1, sequence))
                .put("next_by_subj", filter));
    }

    /** Returns the first message that was stored at or after a time (2.11 and later). */
    public Optional<StoredMessage> findSince(Instant time) throws QueryFault {
        return get(JsonNodeFactory.instance.objectNode().put("start_time", time.toString()));
    }

    public Optional<StoredMessage> findLast(String filter) throws QueryFault {
        return get(JsonNodeFactory.instance.objectNode().put("last_by_subj", filter));
    }

    /** Returns the last message of any subject. For {@code >}, nats-server looks only at the last sequence (2.14, 2.15). */
    public Optional<StoredMessage> findLastStored() throws QueryFault {
        Optional<StoredMessage> atEnd = findLast(">");
        return atEnd.isPresent()
                ? atEnd
                : Stream.concat(findLast("*.>").stream(), findLast("*").stream())
                        .max(Comparator.comparingLong(StoredMessage::sequence));
    }

    /** Returns the payload of the last message on a subject, as UTF-8. */
    public Optional<String> findLastPayload(String subject) throws QueryFault {
        ClusterQuery.Reply reply =
                ask("MSG.GET", JsonNodeFactory.instance.objectNode().put("last_by_subj", subject));
        if (reply.hasError(ErrorCode.NO_MESSAGE_FOUND) || reply.hasError(ErrorCode.STREAM_NOT_FOUND)) {
            return Optional.empty();
        }
        String data = requireSuccess(reply).path("message").path("data").asText();
        return Optional.of(new String(Base64.getMimeDecoder().decode(data), StandardCharsets.UTF_8));
    }

    /** Returns how much a message counts towards {@code max_bytes} in a file; 0 if it is gone. */
    public long readSize(long sequence) throws QueryFault {
        ClusterQuery.Reply reply =
                ask("MSG.GET", JsonNodeFactory.instance.objectNode().put("seq", sequence));
        if (reply.hasError(ErrorCode.NO_MESSAGE_FOUND)) {
            return 0;
        }
        JsonNode message = requireSuccess(reply).path("message");
        Base64.Decoder decoder = Base64.getMimeDecoder();
        long headers = decoder.decode(message.path("hdrs").asText()).length;
        return RECORD_OVERHEAD
                + message.path("subject").asText().getBytes(StandardCharsets.UTF_8).length
                + (headers == 0 ? 0 : Integer.BYTES + headers)
                + decoder.decode(message.path("data").asText()).length;
    }

    /** Returns false if a message has no {@code Nats-Msg-Id}. One that can no longer be read may have had one. */
    public boolean mayHaveId(StoredMessage message) throws QueryFault {
        JsonNode stored = ask("MSG.GET", JsonNodeFactory.instance.objectNode().put("seq", message.sequence()))
                .tree()
                .path("message");
        return stored.isMissingNode() || headersOf(stored).contains("\r\nNats-Msg-Id:");
    }

    /** Returns the messages that match in a range of sequences, in order. It takes one request for each. */
    public List<StoredMessage> readAll(String filter, long first, long last) throws QueryFault {
        long sliceLength = Math.max(PARALLEL_REQUESTS, (last - first) / PARALLEL_REQUESTS + 1);
        List<Callable<List<StoredMessage>>> slices = LongStream.iterate(
                        first, start -> start <= last, start -> start + sliceLength)
                .<Callable<List<StoredMessage>>>mapToObj(
                        start -> () -> readSlice(filter, start, Math.min(last, start + sliceLength - 1)))
                .toList();
        return JetStreamReader.runInParallel(slices, PARALLEL_REQUESTS).stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<StoredMessage> readSlice(String filter, long first, long last) throws QueryFault {
        var messages = new ArrayList<StoredMessage>();
        long sequence = first;
        while (sequence <= last) {
            Optional<StoredMessage> next = findNext(filter, sequence).filter(message -> message.sequence() <= last);
            next.ifPresent(messages::add);
            sequence = next.map(StoredMessage::sequence).orElse(last) + 1;
        }
        return messages;
    }

    private Optional<StoredMessage> get(ObjectNode request) throws QueryFault {
        ClusterQuery.Reply reply = ask("MSG.GET", request);
        if (reply.hasError(ErrorCode.NO_MESSAGE_FOUND)) {
            return Optional.empty();
        }
        JsonNode message = requireSuccess(reply).path("message");
        Instant time = ApiValues.parseTime(message.path("time").asText()).orElseThrow(this::unreadable);
        return Optional.of(new StoredMessage(
                message.path("seq").asLong(),
                message.path("subject").asText(),
                time,
                StoredMessage.Provenance.parse(headersOf(message)).orElse(null),
                StoredMessage.parseTtl(headersOf(message))));
    }

    private static String headersOf(JsonNode message) {
        return new String(Base64.getMimeDecoder().decode(message.path("hdrs").asText()), StandardCharsets.UTF_8);
    }

    private ClusterQuery.Reply ask(String operation, ObjectNode request) throws QueryFault {
        return account.ask(apiPrefix + ".STREAM." + operation + "." + stream, JsonText.toLine(request), timeout);
    }

    private JsonNode requireSuccess(ClusterQuery.Reply reply) throws QueryFault {
        JsonNode response = reply.tree();
        if (!response.isObject() || response.has("error")) {
            throw unreadable();
        }
        return response;
    }

    private QueryFault unreadable() {
        return QueryFault.unreachable(Messages.format("cannot read the messages of stream `%s`", stream));
    }
}

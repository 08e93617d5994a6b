package io.stretchc.nats;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.JetStreamStatusException;
import io.nats.client.Message;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;

/**
 * Implements {@link RawStream} with requests to the JetStream API, whose responses have the headers in Base64.
 */
public record JnatsRawStream(JetStreamClient account, String name) implements RawStream {
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);

    /** Longer than an election. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(25);

    private static final long RETRY_PAUSE_MILLIS = 300;

    /** The replies to a batch arrive one after the other, so each gets its timeout only when its turn has come. */
    private static final Duration BATCH_TIMEOUT = Duration.ofMinutes(15);

    /** nats-server disconnects a client that has more than {@code max_pending} to read, which is 64 MiB by default. */
    private static final long BYTES_IN_FLIGHT = 32 << 20;

    private static final int MAX_BATCH_MESSAGES = 64;

    /** Several streams are read at a time, but only one batch fits into the bytes in flight. */
    private static final Object READING_NEWEST = new Object();

    @Override
    public JsonNode readInfo() throws QueryFault {
        return request("INFO", newBody());
    }

    @Override
    public long maxPayload() {
        return account.connection().getMaxPayload();
    }

    @Override
    public Optional<RawMessage> find(long sequence) throws QueryFault {
        return get(newBody().put("seq", sequence));
    }

    @Override
    public Optional<RawMessage> findLast(String subject) throws QueryFault {
        return get(newBody().put("last_by_subj", subject));
    }

    @Override
    public Optional<RawMessage> findSince(Instant time) throws QueryFault {
        return get(newBody().put("start_time", time.toString()));
    }

    @Override
    public long count(String subject) throws QueryFault {
        return request("INFO", newBody().put("subjects_filter", subject))
                .path("state")
                .path("subjects")
                .path(subject)
                .asLong();
    }

    /** The first request skips deleted sequences. Without a filter, the following ones are then requested at once. */
    @Override
    public List<RawMessage> readNext(String filter, long sequence) throws QueryFault {
        RawMessage first =
                get(newBody().put("seq", sequence).put("next_by_subj", filter)).orElse(null);
        if (first == null) {
            return List.of();
        }
        long count = filter.equals(ALL_SUBJECTS) ? batchSize() : 1;
        var messages = new ArrayList<>(List.of(first));
        messages.addAll(findAll(LongStream.range(first.sequence() + 1, first.sequence() + count)));
        return messages;
    }

    /** Returns the newest of some messages, as few as take so many bytes in a store, in the order of their sequences. */
    public List<RawMessage> readNewest(SequenceSet sequences, long minBytes) throws QueryFault {
        var newest = new ArrayDeque<RawMessage>();
        long bytes = 0;
        var left = new ArrayDeque<>(sequences.ranges());
        while (!left.isEmpty() && bytes < minBytes) {
            LongStream batch = takeHighest(left);
            List<RawMessage> messages;
            synchronized (READING_NEWEST) {
                messages = findAll(batch);
            }
            for (int i = 0; i < messages.size() && bytes < minBytes; i++) {
                newest.addFirst(messages.get(i));
                bytes += messages.get(i).minStoredBytes();
            }
        }
        return List.copyOf(newest);
    }

    /** Removes a batch of sequences from the end of ascending ranges, and returns them in descending order. */
    private LongStream takeHighest(Deque<SequenceSet.Range> ranges) {
        LongStream.Builder batch = LongStream.builder();
        for (long count = batchSize(); count > 0 && !ranges.isEmpty(); count--) {
            SequenceSet.Range range = ranges.removeLast();
            batch.add(range.last());
            if (range.first() < range.last()) {
                ranges.addLast(new SequenceSet.Range(range.first(), range.last() - 1));
            }
        }
        return batch.build();
    }

    private long batchSize() {
        return Math.max(1, Math.min(MAX_BATCH_MESSAGES, BYTES_IN_FLIGHT / maxPayload()));
    }

    /** Requests all of these messages at once. */
    private List<RawMessage> findAll(LongStream sequences) throws QueryFault {
        var replies = new LinkedHashMap<ObjectNode, Future<Message>>();
        for (long sequence : sequences.toArray()) {
            ObjectNode body = newBody().put("seq", sequence);
            replies.put(body, send("MSG.GET", body));
        }
        var messages = new ArrayList<RawMessage>();
        for (var reply : replies.entrySet()) {
            toMessage(complete("MSG.GET", reply.getKey(), reply.getValue())).ifPresent(messages::add);
        }
        return messages;
    }

    private Optional<RawMessage> get(ObjectNode body) throws QueryFault {
        return toMessage(request("MSG.GET", body));
    }

    private Optional<RawMessage> toMessage(JsonNode response) throws QueryFault {
        Optional<RawMessage> message = RawMessage.fromResponse(response);
        if (message.isEmpty() && !response.has("error")) {
            throw QueryFault.lost(Messages.format("cannot read the messages of stream `%s`", name));
        }
        return message;
    }

    @Override
    public Reply publish(String subject, RawHeaders headers, byte[] payload) throws QueryFault {
        try {
            return await(
                    account.connection().requestWithTimeout(subject, new HeaderBlock(headers), payload, BATCH_TIMEOUT));
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw cannotSend(e);
        }
    }

    @Override
    public void publishWithoutReply(String subject, RawHeaders headers, byte[] payload) throws QueryFault {
        try {
            account.connection().publish(subject, new HeaderBlock(headers), payload);
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw cannotSend(e);
        }
    }

    @Override
    public void purge(String subject, long lastSequence) throws QueryFault {
        request("PURGE", newBody().put("filter", subject).put("seq", lastSequence + 1));
    }

    @Override
    public void updateMetadata(Map<String, String> entries) throws QueryFault {
        ObjectNode config = readInfo().path("config").deepCopy();
        entries.forEach(config.withObjectProperty("metadata")::put);
        request("UPDATE", config);
    }

    private static ObjectNode newBody() {
        return JsonNodeFactory.instance.objectNode();
    }

    @CanIgnoreReturnValue
    private JsonNode request(String operation, ObjectNode body) throws QueryFault {
        return complete(operation, body, send(operation, body));
    }

    /** Returns the response, and repeats the request while the stream has no leader. A missing message is no failure. */
    private JsonNode complete(String operation, ObjectNode body, Future<Message> firstAttempt) throws QueryFault {
        long deadline = System.nanoTime() + RETRY_TIMEOUT.toNanos();
        for (Future<Message> attempt = firstAttempt; ; attempt = send(operation, body)) {
            JsonNode response = await(attempt).tree();
            JetStreamApiError error = response.isObject()
                    ? JetStreamApiError.from(response).orElse(null)
                    : JetStreamApiError.unavailable("no response");
            if (error == null || error.is(ErrorCode.NO_MESSAGE_FOUND)) {
                return response;
            }
            if (!error.isUnavailable() || System.nanoTime() - deadline > 0) {
                throw QueryFault.lost(Messages.format(
                        "the request STREAM.%s for stream `%s` failed: %s",
                        operation, name, Messages.sanitizeSentence(error.description())));
            }
            JetStreamClient.sleep(RETRY_PAUSE_MILLIS, JnatsRawStream::interrupted);
        }
    }

    private Future<Message> send(String operation, ObjectNode body) throws QueryFault {
        try {
            return account.connection()
                    .requestWithTimeout(
                            account.apiSubject("STREAM." + operation + "." + name),
                            JsonText.toLine(body).getBytes(StandardCharsets.UTF_8),
                            BATCH_TIMEOUT);
        } catch (IllegalStateException e) {
            throw cannotSend(e);
        }
    }

    private static Reply await(Future<Message> reply) throws QueryFault {
        try {
            Message message = reply.get(REPLY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return message.isStatusMessage()
                    ? new Reply.NobodyThere()
                    : new Reply.Answer(JetStreamClient.payloadText(message));
        } catch (ExecutionException e) {
            return e.getCause() instanceof JetStreamStatusException ? new Reply.NobodyThere() : new Reply.Lost();
        } catch (CancellationException e) {
            return new Reply.Lost();
        } catch (TimeoutException e) {
            reply.cancel(false);
            return new Reply.TimedOut();
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(interrupted());
        }
    }

    private QueryFault cannotSend(RuntimeException cause) {
        return QueryFault.lost(Messages.format(
                "cannot send to stream `%s`: %s", name, Messages.sanitizeSentence(String.valueOf(cause.getMessage()))));
    }

    private static QueryFault interrupted() {
        return QueryFault.lost("Interrupted while querying the cluster.");
    }
}

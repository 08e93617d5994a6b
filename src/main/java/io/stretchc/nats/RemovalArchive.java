package io.stretchc.nats;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Message;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.RemovalStream;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Copies messages of a stream into the {@link RemovalStream} of its account. */
public record RemovalArchive(JetStreamClient account, SiteName site) {
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);

    /** A stream that was just created, or that elects a leader, does not respond at once. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(15);

    /** The subject and the headers that a copy adds, generously. */
    private static final long BYTES_PER_COPY = 512;

    /** The stream reserves at least this much, so that few copies need an update of it. */
    private static final long MIN_BYTES = 1 << 20;

    /** One stream is copied at a time. That bounds the bytes under way, and no two copies count on the same room. */
    private static final Object COPYING = new Object();

    /**
     * Copies the messages, as far as the stream still has them.
     *
     * @param maxBytes what the servers can spare
     * @return why some were not copied, as a clause; empty on success
     */
    public Optional<String> save(String stream, SequenceSet messages, long maxBytes) throws QueryFault {
        RawStream source = new JnatsRawStream(account, stream);
        synchronized (COPYING) {
            Optional<String> refusal = makeRoom(source, messages.size(), maxBytes);
            return refusal.isPresent() ? refusal : copy(stream, source, messages);
        }
    }

    /** The stream reserves only what it may need. What an operator has changed in it stays, also a higher limit. */
    private Optional<String> makeRoom(RawStream source, long count, long maxBytes) throws QueryFault {
        String name = RemovalStream.name(site);
        JsonNode info = ask("STREAM.INFO." + name, "");
        Optional<JetStreamApiError> error = JetStreamApiError.from(info);
        if (error.filter(found -> !found.is(ErrorCode.STREAM_NOT_FOUND)).isPresent()) {
            return describeError(info);
        }
        boolean exists = error.isEmpty();
        ObjectNode config = exists ? info.path("config").deepCopy() : declare(name);
        long reserved = config.path("max_bytes").asLong();
        if (reserved < 0) {
            return Optional.empty();
        }
        long limit = Math.max(
                reserved,
                Math.min(
                        maxBytes, readShareOfAccount(config.path("num_replicas").asInt())));
        JsonNode state = source.readInfo().path("state");
        long bytes = state.path("bytes").asLong();
        long averageSize = bytes / Math.max(1, state.path("messages").asLong());
        long withoutPayloads = info.at("/state/bytes").asLong() + count * BYTES_PER_COPY;
        if (withoutPayloads + count * averageSize > limit) {
            return Optional.of(Messages.format("it would exceed %s bytes", limit));
        }
        long atMost = withoutPayloads + Math.min(bytes, count * source.maxPayload());
        if (atMost <= reserved || reserved == limit) {
            return Optional.empty();
        }
        config.put("max_bytes", Math.min(limit, atMost + MIN_BYTES));
        return describeError(ask((exists ? "STREAM.UPDATE." : "STREAM.CREATE.") + name, JsonText.toLine(config)));
    }

    private ObjectNode declare(String name) throws QueryFault {
        JsonNode bucket = new JnatsRawStream(account, ControlBucket.streamName(site)).readInfo();
        ObjectNode config = JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put(
                        "description",
                        "Messages that were removed here because the other site lacked them. Managed by stretchc.")
                .put("storage", "file")
                .put("discard", "new")
                .put("max_age", RemovalStream.MAX_AGE.toNanos())
                .put("num_replicas", bucket.at("/config/num_replicas").asInt(1));
        config.putArray("subjects").add(RemovalStream.subjectOf("*"));
        return config;
    }

    private long readShareOfAccount(int replicas) throws QueryFault {
        JsonNode limits = ask("INFO", "").path("limits");
        if (!limits.isObject()) {
            throw QueryFault.lost(Messages.format("cannot read the limits of an account in site `%s`", site));
        }
        long storage = limits.path("max_storage").asLong();
        long ofStream = limits.path("storage_max_stream_bytes").asLong();
        return Math.min(
                storage > 0 ? storage / RemovalStream.PARTS_OF_STORAGE / replicas : Long.MAX_VALUE,
                ofStream > 0 ? ofStream : Long.MAX_VALUE);
    }

    private Optional<String> copy(String stream, RawStream source, SequenceSet messages) throws QueryFault {
        long read = 0;
        for (SequenceSet.Range range : messages.ranges()) {
            while (read < range.last()) {
                List<RawMessage> batch = source.readNext(RawStream.ALL_SUBJECTS, Math.max(range.first(), read + 1));
                if (batch.isEmpty()) {
                    return Optional.empty();
                }
                read = batch.get(batch.size() - 1).sequence();
                List<RawMessage> wanted = batch.stream()
                        .filter(message -> messages.contains(message.sequence()))
                        .toList();
                Optional<String> refusal =
                        account.retry(describeStream(), RETRY_TIMEOUT, () -> publish(stream, wanted));
                if (refusal.isPresent()) {
                    return refusal;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> publish(String stream, List<RawMessage> messages) throws IOException {
        var replies = new ArrayList<Future<Message>>();
        for (RawMessage message : messages) {
            RawHeaders headers = headersOfCopy(stream, message);
            byte[] payload = message.payloadBytes();
            if (headers.toBytes().length + payload.length > account.connection().getMaxPayload()) {
                return Optional.of(
                        Messages.format("the copy of message %s would exceed `max_payload`", message.sequence()));
            }
            replies.add(account.connection()
                    .requestWithTimeout(
                            RemovalStream.subjectOf(stream), new HeaderBlock(headers), payload, REPLY_TIMEOUT));
        }
        for (Future<Message> reply : replies) {
            JsonNode response = await(reply);
            if (response.has("error")) {
                return describeError(response);
            }
            if (!response.path("stream").asText().equals(RemovalStream.name(site))) {
                throw new IOException("a copy was not acknowledged");
            }
        }
        return Optional.empty();
    }

    /** The server must not act on the headers of the original. The ID makes it safe to repeat a copy. */
    private static RawHeaders headersOfCopy(String stream, RawMessage message) {
        String subject = new String(message.subject().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        RawHeaders added = RawHeaders.NONE
                .plus("Nats-Msg-Id", Sha256.hex(stream + " " + message.sequence() + " " + message.time()))
                .plus("Stretchc-Subject", subject)
                .plus("Stretchc-Sequence", Long.toString(message.sequence()))
                .plus("Stretchc-Time", message.time().toString());
        Stream<String> original =
                message.headers().lines().stream().map(line -> line.startsWith("Nats-") ? "Stretchc-" + line : line);
        return new RawHeaders(Stream.concat(added.lines().stream(), original).toList());
    }

    private JsonNode ask(String endpoint, String body) throws QueryFault {
        byte[] payload = body.getBytes(StandardCharsets.UTF_8);
        return account.retry(
                describeStream(),
                RETRY_TIMEOUT,
                () -> await(
                        account.connection().requestWithTimeout(account.apiSubject(endpoint), payload, REPLY_TIMEOUT)));
    }

    /** Returns a success or a refusal. Anything else is worth another attempt. */
    private static JsonNode await(Future<Message> reply) throws IOException {
        JsonNode response = JsonText.parseOrMissing(JetStreamClient.awaitReply(reply, REPLY_TIMEOUT, "a request"));
        boolean isUndecided = JetStreamApiError.from(response)
                .filter(error -> error.is(ErrorCode.CLUSTER_UNAVAILABLE) || error.is(ErrorCode.DUPLICATE_IN_PROGRESS))
                .isPresent();
        if (!response.isObject() || isUndecided) {
            throw new IOException("a request was not answered");
        }
        return response;
    }

    private static Optional<String> describeError(JsonNode response) {
        return JetStreamApiError.from(response).map(error -> Messages.sanitize(error.text()));
    }

    private String describeStream() {
        return "Stream " + Messages.quote(RemovalStream.name(site));
    }
}

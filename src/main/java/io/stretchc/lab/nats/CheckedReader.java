package io.stretchc.lab.nats;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.JetStreamApiException;
import io.nats.client.KeyValue;
import io.nats.client.Message;
import io.nats.client.ObjectStore;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.ObjectInfo;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.lab.ledger.ApplicationCall;
import io.stretchc.lab.ledger.ReadMessage;
import io.stretchc.lab.load.CheckedStream;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.platform.json.JsonText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Reads the stream of a checked application, and defines its payloads. */
record CheckedReader(CheckedStream stream, JetStreamClient account) {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    /** Returns a payload: a value and the index of its chunk, padded with spaces. */
    static byte[] payloadOf(long value, int chunk) {
        String text = value + " " + chunk;
        return (text + " ".repeat(CheckedStream.PAYLOAD_BYTES - text.length())).getBytes(StandardCharsets.UTF_8);
    }

    static byte[] objectOf(long value) {
        var content = new ByteArrayOutputStream();
        IntStream.range(0, ApplicationCall.OBJECT_CHUNKS).forEach(chunk -> content.writeBytes(payloadOf(value, chunk)));
        return content.toByteArray();
    }

    static long valueOf(byte[] payload) {
        long value = parseValue(new String(payload, StandardCharsets.UTF_8).split(" ", 2)[0]);
        return findChunk(value, payload).isPresent() ? value : ReadMessage.UNREADABLE;
    }

    private static long parseValue(String text) {
        return text.matches("[1-9][0-9]{0,17}") ? Long.parseLong(text) : ReadMessage.UNREADABLE;
    }

    private static OptionalInt findChunk(long value, byte[] payload) {
        return IntStream.range(0, ApplicationCall.OBJECT_CHUNKS)
                .filter(chunk -> Arrays.equals(payload, payloadOf(value, chunk)))
                .findFirst();
    }

    /**
     * Reads every message from the leader. The client library would let any replica answer, also one that is behind.
     *
     * @param nuids gets the ID of the chunks of each object, by its value
     */
    List<ReadMessage> readMessages(Map<Long, String> nuids) throws IOException, InterruptedException {
        var messages = new ArrayList<ReadMessage>();
        long sequence = 0;
        while (true) {
            JsonNode reply = request(
                    "STREAM.MSG.GET." + stream.streamName(), "{\"seq\":" + (sequence + 1) + ",\"next_by_subj\":\">\"}");
            if (reply.at("/error/err_code").asInt() == ErrorCode.NO_MESSAGE_FOUND.number()) {
                return messages;
            }
            JsonNode stored = field(reply, "message");
            sequence = stored.path("seq").asLong();
            toMessage(stored, nuids).ifPresent(messages::add);
        }
    }

    private Optional<ReadMessage> toMessage(JsonNode stored, Map<Long, String> nuids) {
        long sequence = stored.path("seq").asLong();
        String subject = stored.path("subject").asText();
        byte[] payload = Base64.getDecoder().decode(stored.path("data").asText());
        String headers =
                new String(Base64.getDecoder().decode(stored.path("hdrs").asText()), StandardCharsets.UTF_8);
        if (!subject.startsWith(stream.subjectPrefix())) {
            return Optional.of(new ReadMessage(subject, ReadMessage.UNREADABLE, sequence));
        }
        String name = subject.substring(stream.subjectPrefix().length());
        if (stream.markerSeconds() > 0 && hasHeader(headers, "Nats-Marker-Reason")) {
            return Optional.empty();
        }
        if (stream.type() == CheckedStream.Type.OBJECT_STORE) {
            return Optional.of(name.startsWith("M.") ? toObject(payload, sequence, nuids) : toChunk(payload, sequence));
        }
        long value = hasHeader(headers, "KV-Operation") ? ReadMessage.DELETED : valueOf(payload);
        return Optional.of(new ReadMessage(name, value, sequence));
    }

    private static boolean hasHeader(String headers, String name) {
        return headers.lines().anyMatch(line -> line.startsWith(name + ":"));
    }

    /** The description of an object is its value. */
    private static ReadMessage toObject(byte[] payload, long sequence, Map<Long, String> nuids) {
        JsonNode info = JsonText.parseOrMissing(new String(payload, StandardCharsets.UTF_8));
        long value = parseValue(info.path("description").asText());
        nuids.put(value, info.path("nuid").asText());
        return new ReadMessage(
                info.path("name").asText(), info.path("deleted").asBoolean() ? ReadMessage.DELETED : value, sequence);
    }

    private static ReadMessage toChunk(byte[] payload, long sequence) {
        long value = valueOf(payload);
        return new ReadMessage(
                ApplicationCall.chunkSubject(value, findChunk(value, payload).orElse(0)), value, sequence);
    }

    void requireKeys(List<ReadMessage> messages, KeyValue bucket)
            throws IOException, JetStreamApiException, InterruptedException {
        SortedMap<String, ReadMessage> current = findCurrent(messages);
        requireSame("keys", current.keySet(), bucket.keys());
        for (ReadMessage message : current.values()) {
            KeyValueEntry entry = bucket.get(message.subject());
            if (entry == null
                    || entry.getRevision() != message.sequence()
                    || !Arrays.equals(entry.getValue(), payloadOf(message.value(), 0))) {
                throw new IOException("key " + message.subject() + " differs from its last message");
            }
        }
    }

    void requireObjects(List<ReadMessage> messages, ObjectStore store, Set<Long> unansweredPuts)
            throws IOException, JetStreamApiException, InterruptedException, NoSuchAlgorithmException {
        SortedMap<String, ReadMessage> current = findCurrent(messages);
        current.values().removeIf(message -> ApplicationCall.isChunk(message.subject(), message.value()));
        requireSame(
                "objects",
                current.keySet(),
                store.getList().stream().map(ObjectInfo::getObjectName).toList());
        current.values().removeIf(message -> unansweredPuts.contains(message.value()));
        for (ReadMessage message : current.values()) {
            var content = new ByteArrayOutputStream();
            store.get(message.subject(), content);
            if (!Arrays.equals(content.toByteArray(), objectOf(message.value()))) {
                throw new IOException("object " + message.subject() + " has other contents than were put");
            }
        }
    }

    private static SortedMap<String, ReadMessage> findCurrent(List<ReadMessage> messages) {
        var current = new TreeMap<String, ReadMessage>();
        messages.forEach(message -> current.put(message.subject(), message));
        current.values().removeIf(ReadMessage::isDeletion);
        return current;
    }

    private static void requireSame(String what, Set<String> stored, List<String> listed) throws IOException {
        if (!stored.equals(new TreeSet<>(listed))) {
            throw new IOException("the " + what + " are " + listed + ", but the stream has " + stored);
        }
    }

    /** Returns a configuration with all its fields; the types of the client library drop those that they do not know. */
    JsonNode readConfig(String endpoint) throws IOException, InterruptedException {
        return field(request(endpoint, ""), "config");
    }

    private JsonNode request(String endpoint, String body) throws IOException, InterruptedException {
        Message reply = account.connection()
                .request(account.apiSubject(endpoint), body.getBytes(StandardCharsets.UTF_8), TIMEOUT);
        if (reply == null) {
            throw new IOException("no response");
        }
        return JsonText.parseOrMissing(JetStreamClient.payloadText(reply));
    }

    private static JsonNode field(JsonNode reply, String name) throws IOException {
        if (!reply.has(name)) {
            throw new IOException(reply.at("/error/description").asText("no response"));
        }
        return reply.get(name);
    }
}

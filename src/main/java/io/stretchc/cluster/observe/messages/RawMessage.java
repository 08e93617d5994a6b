package io.stretchc.cluster.observe.messages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.jetstream.ApiValues;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/** A message of a stream, byte for byte. */
public record RawMessage(long sequence, String subject, Instant time, RawHeaders headers, ByteBuffer payload) {
    private static final long RECORD_OVERHEAD_BYTES = 30;

    /** Reads the message in a response to STREAM.MSG.GET; empty if it has none. */
    public static Optional<RawMessage> fromResponse(JsonNode response) {
        JsonNode message = response.path("message");
        return ApiValues.parseTime(message.path("time").asText())
                .map(time -> new RawMessage(
                        message.path("seq").asLong(),
                        message.path("subject").asText(),
                        time,
                        RawHeaders.parse(decode(message.path("hdrs"))),
                        ByteBuffer.wrap(decode(message.path("data")))));
    }

    private static byte[] decode(JsonNode base64) {
        return Base64.getDecoder().decode(base64.asText(""));
    }

    /** Returns the message as a response to STREAM.MSG.GET has it. */
    public ObjectNode toJson() {
        Base64.Encoder base64 = Base64.getEncoder();
        return JsonNodeFactory.instance
                .objectNode()
                .put("subject", subject)
                .put("seq", sequence)
                .put("hdrs", base64.encodeToString(headers.toBytes()))
                .put("data", base64.encodeToString(payloadBytes()))
                .put("time", time.toString());
    }

    /** Returns how much of a block of a file store it takes at least. */
    public long minStoredBytes() {
        return RECORD_OVERHEAD_BYTES + subject.length() + headers.toBytes().length + payload.remaining();
    }

    public byte[] payloadBytes() {
        byte[] bytes = new byte[payload.remaining()];
        payload.duplicate().get(bytes);
        return bytes;
    }
}

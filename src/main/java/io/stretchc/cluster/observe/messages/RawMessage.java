package io.stretchc.cluster.observe.messages;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.jetstream.ApiValues;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/** A message of a stream, byte for byte. */
public record RawMessage(long sequence, String subject, Instant time, RawHeaders headers, ByteBuffer payload) {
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

    public byte[] payloadBytes() {
        byte[] bytes = new byte[payload.remaining()];
        payload.duplicate().get(bytes);
        return bytes;
    }
}

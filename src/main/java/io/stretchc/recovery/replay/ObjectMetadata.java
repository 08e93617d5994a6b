package io.stretchc.recovery.replay;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The message that describes an object in an object store.
 *
 * @param chunkSubject the subject of its chunks, which is new for each upload
 * @param digest as the clients write it: {@code SHA-256=} and the hash in URL-safe Base64; empty if there is none
 */
record ObjectMetadata(
        MessageOutline message, String name, String chunkSubject, long chunks, String digest, boolean isDeleted) {
    private static final Pattern SUBJECT = Pattern.compile("(\\$O\\.[^.]+)\\.M\\..+");
    private static final String DIGEST_PREFIX = "SHA-256=";

    /** Returns empty for a chunk, and for anything else that describes no object. */
    static Optional<ObjectMetadata> of(RawMessage message) {
        Matcher subject = SUBJECT.matcher(message.subject());
        if (!subject.matches()) {
            return Optional.empty();
        }
        JsonNode json = JsonText.parseOrMissing(new String(message.payloadBytes(), StandardCharsets.UTF_8));
        String chunkSubject = subject.group(1) + ".C." + json.path("nuid").asText("_");
        if (!json.has("name") || !Subjects.isValid(chunkSubject) || Subjects.hasWildcard(chunkSubject)) {
            return Optional.empty();
        }
        return Optional.of(new ObjectMetadata(
                MessageOutline.of(message),
                json.path("name").asText(),
                chunkSubject,
                json.path("chunks").asLong(),
                json.path("digest").asText(""),
                json.path("deleted").asBoolean()));
    }

    /** Returns whether content with this SHA-256 hash is that of the object. */
    boolean matches(byte[] hash) {
        return !digest.startsWith(DIGEST_PREFIX)
                || digest.substring(DIGEST_PREFIX.length())
                        .replace("=", "")
                        .equals(Base64.getUrlEncoder().withoutPadding().encodeToString(hash));
    }
}

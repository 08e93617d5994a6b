package io.stretchc.recovery.replay;

import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.platform.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A message with a hash in place of its payload.
 *
 * @param digest a hash of the subject and the payload
 */
record MessageOutline(long sequence, String subject, Instant time, RawHeaders headers, int payloadSize, long digest) {
    /** The header with the sequence and the time that a replayed message had when it was first stored. */
    static final String MARK = "Stretchc-Original";

    static final String ID = "Nats-Msg-Id";
    static final String TTL = "Nats-TTL";
    static final String ROLLUP = "Nats-Rollup";
    static final String KV_OPERATION = "KV-Operation";
    static final String SOURCE = "Nats-Stream-Source";

    static MessageOutline of(RawMessage message) {
        MessageDigest digest = Sha256.newDigest();
        digest.update((message.subject() + " ").getBytes(StandardCharsets.UTF_8));
        return new MessageOutline(
                message.sequence(),
                message.subject(),
                message.time(),
                message.headers(),
                message.payload().remaining(),
                ByteBuffer.wrap(digest.digest(message.payloadBytes())).getLong());
    }

    /** Returns what a message has in common with its copies in mirrors and saved streams, and with its replay. */
    String identity() {
        return headers.find(MARK).orElseGet(this::position);
    }

    /** Returns its sequence and its time. A primary reuses the sequences of unmirrored messages, but not their times. */
    String position() {
        return sequence + " " + time;
    }

    /** Returns the identities that it had in the streams that have republished it. Each adds its own headers. */
    List<String> republishedIdentities() {
        List<String> sequences = headers.values("Nats-Sequence");
        List<String> times = headers.values("Nats-Time-Stamp");
        return IntStream.range(0, Math.min(sequences.size(), times.size()))
                .mapToObj(i -> ApiValues.parseTime(times.get(i)).map(stored -> sequences.get(i) + " " + stored))
                .flatMap(Optional::stream)
                .toList();
    }

    boolean isMarked() {
        return headers.find(MARK).isPresent();
    }

    /** Returns when its publisher wrote it. A replay does not make a message newer. */
    Instant originalTime() {
        return headers.find(MARK)
                .flatMap(mark -> ApiValues.parseTime(mark.substring(mark.indexOf(' ') + 1)))
                .orElse(time);
    }

    boolean isNewerThan(MessageOutline other) {
        return originalTime().isAfter(other.originalTime());
    }

    Optional<String> id() {
        return headers.find(ID);
    }

    /** Returns whether a server wrote it when the last message on its subject expired. */
    boolean isExpiryMarker() {
        return headers.find("Nats-Marker-Reason").isPresent();
    }

    /** Returns whether it says that its key has no value. */
    boolean isMarker() {
        return isExpiryMarker() || headers.find(KV_OPERATION).isPresent();
    }

    boolean rollsUpSubject() {
        return headers.find(ROLLUP).filter("sub"::equalsIgnoreCase).isPresent();
    }

    boolean rollsUpStream() {
        return headers.find(ROLLUP).filter("all"::equalsIgnoreCase).isPresent();
    }
}

package io.stretchc.recovery.replay;

import io.stretchc.cluster.snapshot.StoredMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The header {@code Nats-TTL}: a number of seconds, a duration in the notation of Go, or {@code never}. */
final class MessageTtl {
    private MessageTtl() {}

    static boolean isNever(MessageOutline message) {
        return message.headers()
                .find(MessageOutline.TTL)
                .filter("never"::equalsIgnoreCase)
                .isPresent();
    }

    /** Returns when a message expires by its header; empty if it does not. */
    static Optional<Instant> findExpiry(MessageOutline message) {
        return message.headers()
                .find(MessageOutline.TTL)
                .map(MessageTtl::toSeconds)
                .filter(seconds -> seconds > 0)
                .map(message.time()::plusSeconds);
    }

    /** Returns the value that lets a message expire at a time, or as soon after it as nats-server allows. */
    static String until(Instant expiry, Instant now) {
        return Math.max(1, Duration.between(now, expiry).plusMillis(999).toSeconds()) + "s";
    }

    private static long toSeconds(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return StoredMessage.durationOfTtl(new String(bytes, StandardCharsets.UTF_8))
                .toSeconds();
    }
}

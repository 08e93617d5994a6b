package io.stretchc.cluster.served;

import io.stretchc.cluster.served.ServedStream.Consumer;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamConfig;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * How many messages the limits and the retention of a stream can have removed between two readings.
 *
 * @param time the server's clock at the second reading
 */
record RetentionBound(ServedStream before, ServedStream after, StreamConfig config, Instant time) {

    boolean explains(long removed, Predicate<Consumer> wasDeleted) {
        ParsedStreamConfig settings = config.parsed();
        long written = after.contents().lastSequence() - before.contents().lastSequence();
        if (mayHaveExpired(settings) || (written > 0 && oneWriteCanRemoveMany(settings))) {
            return true;
        }
        if (config.hasLimitsRetention()) {
            boolean hasLimit = settings.maxMessages() > 0 || settings.canExpireInteriorMessages();
            return removed <= (hasLimit ? written : 0);
        }
        return removed <= written + countAcknowledgeable(wasDeleted);
    }

    private boolean mayHaveExpired(ParsedStreamConfig settings) {
        Instant oldest = before.contents().firstTime();
        return settings.allowsMessageTtl()
                || (!settings.maxAge().isZero()
                        && (oldest == null || !oldest.plus(settings.maxAge()).isAfter(time)));
    }

    /** A mirror skips the sequences that its origin lacks, and drops what is older than the origin's first message. */
    private static boolean oneWriteCanRemoveMany(ParsedStreamConfig settings) {
        return settings.maxBytes() > 0
                || settings.allowsRollups()
                || settings.allowsSchedules()
                || settings.mirror().isPresent();
    }

    /** A work queue or an interest stream keeps at least the messages that one consumer has yet to deliver. */
    private long countAcknowledgeable(Predicate<Consumer> wasDeleted) {
        long messages = before.contents().messages();
        List<Consumer> lasting = before.consumers().stream()
                .filter(consumer -> !consumer.expires() && !wasDeleted.test(consumer))
                .toList();
        return lasting.stream()
                .flatMap(earlier -> after.consumers().stream()
                        .filter(consumer -> consumer.name().equals(earlier.name()))
                        .map(consumer -> Math.max(
                                        messages - earlier.position().pending(),
                                        earlier.position().ackPending())
                                + Math.max(
                                        0,
                                        consumer.position().deliveries()
                                                - earlier.position().deliveries())))
                .min(Long::compare)
                .orElse(messages);
    }
}

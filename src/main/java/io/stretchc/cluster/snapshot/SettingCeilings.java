package io.stretchc.cluster.snapshot;

import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.Optional;

/**
 * Compares the settings of one stream or consumer with what its account and a server allow. nats-server does so when it
 * creates or updates one, and again when it loads it at a start (2.9 to 2.15). Each result is a clause.
 */
public final class SettingCeilings {
    private SettingCeilings() {}

    public static Optional<String> explainExcess(ParsedStreamConfig stream, AssetLimits account) {
        if (account.requiresMaxBytes() && stream.maxBytes() == 0) {
            return Optional.of("it has no `max_bytes`, which the account requires");
        }
        return explainExcess("max_bytes", stream.maxBytes(), account.maxStreamBytes(stream.storage()));
    }

    public static Optional<String> explainExcess(ParsedStreamConfig stream, ServerLimits server) {
        long limit = server.maxDuplicateWindowNanos();
        return limit > 0 && stream.duplicateWindowNanos() > limit
                ? Optional.of(Messages.format(
                        "its `duplicate_window` exceeds the limit of %s s",
                        Duration.ofNanos(limit).toSeconds()))
                : Optional.empty();
    }

    public static Optional<String> explainExcess(ParsedConsumerConfig consumer, AssetLimits account) {
        return explainExcess("max_ack_pending", consumer.maxAckPending(), account.maxAckPending());
    }

    public static Optional<String> explainExcess(ParsedConsumerConfig consumer, ServerLimits server) {
        return explainExcess("max_ack_pending", consumer.maxAckPending(), server.maxAckPending())
                .or(() -> explainExcess("max_batch", consumer.maxBatch(), server.maxRequestBatch()));
    }

    /** Compares any setting with a limit, which is 0 if there is none. */
    public static Optional<String> explainExcess(String setting, long value, long limit) {
        return limit > 0 && value > limit
                ? Optional.of(Messages.format("its `%s` is %s, and the limit is %s", setting, value, limit))
                : Optional.empty();
    }
}

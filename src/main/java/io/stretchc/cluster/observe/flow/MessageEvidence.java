package io.stretchc.cluster.observe.flow;

import io.stretchc.cluster.snapshot.StoredMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the stored messages at both ends of a link show. Each part needs credentials, and is null without them.
 *
 * @param lastCopied the newest message that was found to come from a source; null for a mirror
 * @param isPositionExact whether the source cannot have stored a message after that one
 * @param isReplaced whether the origin has reused copied sequences for messages that the link has skipped
 */
record MessageEvidence(
        @Nullable StoredMessage lastCopied,
        boolean isPositionExact,
        @Nullable Waiting waiting,
        @Nullable Boolean isReplaced) {
    static final MessageEvidence NONE = new MessageEvidence(null, /* isPositionExact= */ false, null, null);

    /**
     * The messages of the origin that the link selects, after the last one that is known to be copied.
     *
     * @param oldestAndNewest empty if there are none
     * @param haveIds whether both have a {@code Nats-Msg-Id}, for which a source may discard them as duplicates
     */
    record Waiting(List<StoredMessage> oldestAndNewest, boolean haveIds) {}
}

package io.stretchc.recovery.mirroring.opening;

import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.state.SiteStream;

/** What the declared limits do to a stream that a failover opens with messages which its origin had removed. */
public enum SurplusAtOpening {
    DISCARDS_OLDEST,
    REJECTS_WRITES,
    /** Not even an object can be deleted from a full store, because that takes a message. */
    FILLS_OBJECT_STORE,
    NONE;

    private static final double NEARLY_FULL = 0.9;

    /** The stream needs a leader. */
    public boolean isCausedBy(StreamSpec declared, SiteStream stream) {
        return of(declared, stream.stored()) == this;
    }

    private static SurplusAtOpening of(StreamSpec declared, SiteStream.Contents stored) {
        DeclaredSettings settings = declared.config().settings();
        long maxBytes = declared.config().maxBytes();
        long maxMessages = settings.number("max_msgs");
        if (declared.name().isObjectStore() && maxBytes > 0 && stored.bytes() > maxBytes * NEARLY_FULL) {
            return FILLS_OBJECT_STORE;
        }
        if ((maxBytes == 0 || stored.bytes() <= maxBytes) && (maxMessages <= 0 || stored.messages() <= maxMessages)) {
            return NONE;
        }
        return settings.text("discard").equals("new") ? REJECTS_WRITES : DISCARDS_OLDEST;
    }
}

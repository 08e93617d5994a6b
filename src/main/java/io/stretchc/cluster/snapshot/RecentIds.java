package io.stretchc.cluster.snapshot;

import java.util.List;

/** The message IDs in the duplicate window of a stream, up to a sequence. */
public record RecentIds(List<String> ids, long lastSequence) {
    public static final RecentIds NONE = new RecentIds(List.of(), 0);
}

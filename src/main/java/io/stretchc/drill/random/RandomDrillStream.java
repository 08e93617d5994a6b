package io.stretchc.drill.random;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream of a night.
 *
 * @param inMemory whether it is kept in memory instead of in files
 * @param tags the tags of its placement; empty when any server may hold it
 * @param origin the stream that it copies, for a mirror or a stream with a source
 * @param declared whether the topology has it; otherwise a client makes it
 */
public record RandomDrillStream(
        String name,
        Kind kind,
        int replicas,
        boolean inMemory,
        List<String> tags,
        @Nullable String origin,
        Consumer consumer,
        boolean declared) {
    /** What a stream keeps, and where its messages come from. */
    public enum Kind {
        /** Every message. */
        LOG,
        /** The last message of each subject, as a key-value bucket. */
        LATEST,
        /** Messages until they are acknowledged: a work queue. */
        QUEUE,
        /** Messages until every consumer has acknowledged them, and none without a consumer. */
        INTEREST,
        /** What another stream keeps, under the same sequences. */
        MIRROR,
        /** What another stream keeps, under sequences of its own. */
        SOURCING,
        /** Nothing: another client will delete it. */
        IDLE
    }

    /** Consumers that exist besides that of the load. */
    public enum Consumer {
        NONE,
        /** One that clients ask for messages, with the replicas of its stream. */
        PULL,
        /** One with a single replica. */
        SINGLE,
        /** One whose state is kept in memory. */
        MEMORY,
        /** One that sends messages to a subject, to which nobody listens. */
        PUSH
    }

    /** A stream in files that keeps every message, and has no consumer. */
    public static RandomDrillStream log(String name, int replicas, List<String> tags) {
        return new RandomDrillStream(name, Kind.LOG, replicas, false, tags, null, Consumer.NONE, false);
    }

    /** Returns whether the load sends to it. */
    public boolean receivesLoad() {
        return origin == null && kind != Kind.IDLE;
    }

    /** The stream in words, such as {@code N1 (R3 log in files on ha:1)}. */
    public String title() {
        return name + (declared ? " (declared, R" : " (R") + replicas + " "
                + kind.name().toLowerCase(java.util.Locale.ROOT)
                + (origin == null ? "" : " of " + origin) + (inMemory ? " in memory" : "")
                + (tags.isEmpty() ? "" : " on " + String.join(", ", tags))
                + (consumer == Consumer.NONE
                        ? ""
                        : ", consumer " + consumer.name().toLowerCase(java.util.Locale.ROOT)) + ")";
    }
}

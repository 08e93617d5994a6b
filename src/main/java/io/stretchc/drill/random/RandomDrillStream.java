package io.stretchc.drill.random;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A stream that a drill creates.
 *
 * @param tags the tags of its placement; empty if any server may hold it
 * @param origin the stream that it mirrors or sources; null for none
 * @param declared whether the topology declares it; otherwise a client creates it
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
    /** Which messages a stream keeps, and where they come from. The names are printed. */
    public enum Kind {
        /** Every message. */
        LOG,
        /** The last message of each subject, as a key-value bucket. */
        LATEST,
        /** Messages until they are acknowledged: a work queue. */
        QUEUE,
        /** Messages until every consumer has acknowledged them, and none without a consumer. */
        INTEREST,
        /** A mirror of another stream. */
        MIRROR,
        /** A stream that has another one as its source. */
        SOURCING,
        /** No messages: another client creates or deletes the stream. */
        IDLE
    }

    /**
     * The consumer that a stream has besides that of the load. The names are printed, and seeds depend on their order.
     */
    public enum Consumer {
        NONE,
        /** A pull consumer with as many replicas as its stream. */
        PULL,
        /** A pull consumer with one replica. */
        SINGLE,
        /** A pull consumer whose state is kept in memory. */
        MEMORY,
        /** A push consumer without a subscriber. */
        PUSH
    }

    /** Creates an undeclared stream with file storage that keeps every message and has no consumer. */
    public static RandomDrillStream log(String name, int replicas, List<String> tags) {
        return undeclared(name, Kind.LOG, replicas, tags);
    }

    static RandomDrillStream undeclared(String name, Kind kind, int replicas, List<String> tags) {
        return new RandomDrillStream(
                name, kind, replicas, /* inMemory= */ false, tags, null, Consumer.NONE, /* declared= */ false);
    }

    public boolean receivesLoad() {
        return origin == null && kind != Kind.IDLE;
    }

    /** Describes the stream, such as {@code N1 (R3 log in memory on ha:1)}. */
    public String title() {
        var title = new StringBuilder(name)
                .append(declared ? " (declared, R" : " (R")
                .append(replicas);
        title.append(' ').append(kind.name().toLowerCase(Locale.ROOT));
        if (origin != null) {
            title.append(" of ").append(origin);
        }
        if (inMemory) {
            title.append(" in memory");
        }
        if (!tags.isEmpty()) {
            title.append(" on ").append(String.join(", ", tags));
        }
        if (consumer != Consumer.NONE) {
            title.append(", consumer ").append(consumer.name().toLowerCase(Locale.ROOT));
        }
        return title.append(')').toString();
    }
}

package io.stretchc.recovery.mirroring.tail;

/** What a replay does with a saved message. */
public enum ReplayOutcome {
    /** It is published. */
    REPLAYED,
    /** The primary has it, or had it. */
    PRESENT,
    /** Its key, object or subject has a newer value in the primary. */
    SUPERSEDED,
    /** Its TTL, or the {@code max_age} of the stream, has passed. */
    EXPIRED,
    /** It is a chunk of an upload that never finished. */
    ABANDONED,
    /** It belongs to an object whose other chunks neither site has. */
    INCOMPLETE,
    /** The stream cannot store it on its subject, or with its size. */
    UNACCEPTABLE;

    public boolean isLeftOut() {
        return this != REPLAYED && this != PRESENT;
    }

    /** Returns whether an application misses something that it has written. */
    public boolean isFailure() {
        return this == INCOMPLETE || this == UNACCEPTABLE;
    }
}

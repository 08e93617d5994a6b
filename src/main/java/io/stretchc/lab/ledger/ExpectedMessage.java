package io.stretchc.lab.ledger;

/**
 * A message that a stream must or may have.
 *
 * @param sequence 0 if it is unknown
 * @param position orders the writes of an application; it is the time at which the call began
 * @param replacesSubject whether it is a rollup, which removes the earlier messages of its subject
 */
record ExpectedMessage(
        String subject,
        long value,
        long sequence,
        long position,
        boolean replacesSubject,
        Expiry expiry,
        Presence presence) {

    /** What the calls say about a message. */
    enum Presence {
        CERTAIN,
        POSSIBLE
    }

    /** The message does not expire before the first time, and is due at the second. */
    record Expiry(long earliest, long latest) {
        static final Expiry NEVER = new Expiry(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Stands for a message that was read although no call implies it. It may expire, but is not reported again if it stays. */
    static ExpectedMessage ofSurplus(ReadMessage read, Expiry ofWrite) {
        return new ExpectedMessage(
                read.subject(),
                read.value(),
                read.sequence(),
                0,
                /* replacesSubject= */ false,
                new Expiry(ofWrite.earliest(), Expiry.NEVER.latest()),
                Presence.POSSIBLE);
    }

    ExpectedMessage confirmedBy(ReadMessage read) {
        return new ExpectedMessage(
                subject, value, read.sequence(), position, replacesSubject, expiry, Presence.CERTAIN);
    }

    boolean isCertain() {
        return presence == Presence.CERTAIN;
    }

    /** Returns whether a reading that ended at this time must have it. */
    boolean isRequiredAt(long time) {
        return isCertain() && !mayHaveExpiredAt(time);
    }

    boolean mayHaveExpiredAt(long time) {
        return time >= expiry.earliest();
    }

    /** Returns false for the marker of a deletion: the markers of a subject cannot be told apart. */
    boolean isUnique() {
        return value != ReadMessage.DELETED;
    }

    boolean expires() {
        return !expiry.equals(Expiry.NEVER);
    }

    boolean isChunk() {
        return ApplicationCall.isChunk(subject, value);
    }

    boolean matches(ReadMessage read) {
        return subject.equals(read.subject()) && value == read.value();
    }

    /** Returns the message as it may be there again, without the effect that it had as a rollup. */
    ExpectedMessage asRestored() {
        return new ExpectedMessage(
                subject, value, sequence, position, /* replacesSubject= */ false, expiry, Presence.POSSIBLE);
    }

    ExpectedMessage inDoubt() {
        return new ExpectedMessage(subject, value, sequence, position, replacesSubject, expiry, Presence.POSSIBLE);
    }

    /**
     * Returns the message as a replay stores it. One with a time to live may have expired before it was saved, and
     * otherwise lives at most that long again.
     */
    ExpectedMessage replayedAt(long time) {
        if (!expires()) {
            return new ExpectedMessage(subject, value, 0, position, replacesSubject, expiry, presence);
        }
        var again = new Expiry(time, time + expiry.latest() - position);
        return new ExpectedMessage(subject, value, 0, position, replacesSubject, again, Presence.POSSIBLE);
    }
}

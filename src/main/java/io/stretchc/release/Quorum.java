package io.stretchc.release;

/** Raft majorities. */
public final class Quorum {
    private Quorum() {}

    /** Returns the number of votes that a group of this size needs. */
    public static int of(int members) {
        return members / 2 + 1;
    }

    /** Returns how many members can fail without the loss of quorum. */
    public static int faultTolerance(int members) {
        return members - of(members);
    }
}

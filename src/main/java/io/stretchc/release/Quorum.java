package io.stretchc.release;

import java.util.Collection;
import java.util.function.Predicate;

/**
 * The majority rule of Raft. Callers decide which members can vote, such as those that are reachable or current. A
 * group without members needs one vote, so it never has a quorum.
 */
public final class Quorum {
    private Quorum() {}

    /** Returns the number of votes that a group of this size needs. */
    public static int of(int members) {
        return members / 2 + 1;
    }

    /** Returns how many of these votes a group of this size can lose; negative if they are too few already. */
    public static int margin(long votes, int members) {
        return Math.toIntExact(votes - of(members));
    }

    /** Returns whether these votes are enough for a group of this size. */
    public static boolean isReached(long votes, int members) {
        return margin(votes, members) >= 0;
    }

    /** Returns whether enough of the members of a group can vote. */
    public static <T> boolean isReachedAmong(Collection<T> members, Predicate<? super T> canVote) {
        return isReached(members.stream().filter(canVote).count(), members.size());
    }

    /** Returns how many members can fail without the loss of quorum. */
    public static int faultTolerance(int members) {
        return margin(members, members);
    }

    /** Returns how many further members must join and stay up, so that those that are up are a quorum. */
    public static int countMissingMembers(int up, int size) {
        return Math.max(0, size - 2 * up + 1);
    }

    /**
     * Returns whether two leaders could be elected if these members join during a rescue. Until it expires, each of
     * several survivors wins an election with as many votes as there are survivors.
     */
    public static boolean canSplitDuringRescue(int survivors, int joining) {
        return survivors > 1 && joining >= survivors;
    }
}

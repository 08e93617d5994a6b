package io.stretchc.recovery.steps;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether the move of a stream can elect an empty leader; see {@link ServerFact#GROUP_CHANGES_DESIRED}. Only {@code
 * apply} can cancel such a move in time, so whoever makes it by hand must save the messages first.
 */
public final class UnsafeMove {
    public static final String DANGER =
            "On this version, moving its only replica by hand deletes all messages if that server stalls just then.";

    public static final String PRECAUTION = "Back up the stream before it moves. " + DANGER;

    private UnsafeMove() {}

    /** Returns whether an action moves a stream in that way, if the stream has so many replicas. */
    public static boolean isMadeBy(Action action, int replicas, ServerVersion version) {
        boolean isMove = action.destinationTags().isPresent()
                || (action.is(Trait.CHANGES_REPLICAS) && action.is(Trait.USES_SYSTEM_ACCOUNT));
        return isMove && isPossible(replicas, version);
    }

    /** Returns the steps of a plan that make such a move. The wait that follows a move has the number of replicas. */
    public static Set<StepId> findIn(List<Step> steps, ServerVersion version) {
        var unawaitedMoves = new HashMap<StreamId, StepId>();
        var unsafe = new HashSet<StepId>();
        for (Step step : steps) {
            Action action = step.action();
            if (isMadeBy(action, 1, version)) {
                unawaitedMoves.put(action.stream(), step.id());
            } else if (action.awaitsReplication()) {
                Optional.ofNullable(unawaitedMoves.remove(action.stream()))
                        .filter(move -> action.awaitedReplicas() == 1)
                        .ifPresent(unsafe::add);
            }
        }
        return unsafe;
    }

    /** Returns the sentences that follow the instructions for a move by hand, after a space; nothing if it is safe. */
    public static String describePrecaution(int replicas, ServerVersion version) {
        return isPossible(replicas, version) ? " " + PRECAUTION : "";
    }

    private static boolean isPossible(int replicas, ServerVersion version) {
        return replicas == 1 && !ServerFact.GROUP_CHANGES_DESIRED.isTrueFor(version);
    }
}

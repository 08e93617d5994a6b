package io.stretchc.recovery.steps;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Decides whether the move of a stream can elect an empty leader; see {@link ServerFact#GROUP_CHANGES_DESIRED}. Only {@code
 * apply} can cancel such a move in time, so stretchc prints no command for it. A backup alone would not do: the move
 * deletes the old replica, with what clients have published since.
 */
public final class UnsafeMove {
    public static final String ONLY_BY_APPLY =
            "On this version, only `stretchc apply` can move a stream with one replica:"
                    + " a `nats` command deletes all messages if its server stalls just then.";

    private static final ByHand WITHOUT_COMMANDS = new ByHand("not possible. " + ONLY_BY_APPLY);

    private UnsafeMove() {}

    /** Returns whether an action moves a stream in that way, if the stream has so many replicas. */
    public static boolean isMadeBy(Action action, int replicas, ServerVersion version) {
        return isMove(action) && isPossible(replicas, version);
    }

    static boolean isMove(Action action) {
        return action.destinationTags().isPresent()
                || (action.is(Trait.CHANGES_REPLICAS) && action.is(Trait.USES_SYSTEM_ACCOUNT));
    }

    /** Returns the steps of a plan that make such a move. The wait that follows a move has the number of replicas. */
    private static Set<StepId> findIn(List<Step> steps, ServerVersion version) {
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

    /** Returns a function that takes the commands from those of these steps that make such a move. */
    public static UnaryOperator<Step> withholdingCommands(List<Step> steps, ServerVersion version) {
        Set<StepId> unsafe = findIn(steps, version);
        return step -> unsafe.contains(step.id()) ? step.withByHand(WITHOUT_COMMANDS) : step;
    }

    /** Returns whether a step is a move whose commands are withheld. */
    public static boolean isWithheld(Step step) {
        return isMove(step.action())
                && step.byHand().commands().size() < step.action().commands().size();
    }

    /** Returns whether every move of a stream with so many replicas is of that kind. */
    public static boolean isPossible(int replicas, ServerVersion version) {
        return replicas == 1 && !ServerFact.GROUP_CHANGES_DESIRED.isTrueFor(version);
    }
}

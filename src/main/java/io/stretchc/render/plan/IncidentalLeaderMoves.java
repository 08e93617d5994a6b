package io.stretchc.render.plan;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the steps that only move a leader out of the way of other steps, or back after the elections that those can cause.
 * They are skipped if the leader is in place, and so are not among the changes of a plan.
 */
final class IncidentalLeaderMoves implements Predicate<Step> {
    private final boolean changesServers;
    private final Set<StreamId> streamsWithElections;

    IncidentalLeaderMoves(Plan plan) {
        List<Action> actions = plan.steps().stream().map(Step::action).toList();
        changesServers = actions.stream().anyMatch(IncidentalLeaderMoves::changesServer);
        streamsWithElections = actions.stream()
                .filter(action -> action.is(Trait.DISTURBS_LEADERS) || action.is(Trait.CREATES_STREAM))
                .flatMap(action -> Stream.concat(Stream.ofNullable(action.stream()), action.sourcingStreams().stream()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean changesServer(Action action) {
        return action.is(Trait.STARTS_SERVER)
                || action.is(Trait.RESTARTS_SERVER)
                || action.is(Trait.STOPS_SERVER)
                || action.removedMetaPeer() != null;
    }

    @Override
    public boolean test(Step step) {
        Action action = step.action();
        if (!action.is(Trait.MOVES_LEADER) && action.sourcingStreams().isEmpty()) {
            return false;
        }
        StreamId stream = action.stream();
        return changesServers
                || (stream == null ? !streamsWithElections.isEmpty() : streamsWithElections.contains(stream));
    }
}

package io.stretchc.recovery.plan.builder;

import static io.stretchc.recovery.steps.Trait.CREATES_STREAM;
import static io.stretchc.recovery.steps.Trait.DISTURBS_LEADERS;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;

import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Ends a plan so that a mirror or sourcing stream gets its last new leader after its origin does. A new leader contacts
 * its origin at once. If the origin's leader steps down just then, the stream receives nothing for more than 30 s
 * (2.14.10).
 *
 * <p>The leader of the origin therefore moves first. Then the copying streams to which the plan gives another leader
 * step down, and then their own leaders move. A copying stream with one replica cannot step down, and is left out.
 */
final class OriginsFirst {
    private final PlanningContext context;
    private final PlanBuilder builder;

    /** For each origin, the replicated streams that copy from it and get another leader during the plan. */
    private final Map<StreamId, NavigableSet<StreamId>> copiesByOrigin = new HashMap<>();

    OriginsFirst(PlanningContext context, PlanBuilder builder) {
        this.context = context;
        this.builder = builder;
    }

    /** Reorders the last leader moves and adds the step-downs. Call it once, when the plan has all other steps. */
    void reorderLeaderMoves() {
        indexCopiesWithNewLeader();
        Map<StreamId, Step> leaderMoves = findFinalLeaderMoves();
        NavigableSet<StreamId> pending = findAffectedStreams(leaderMoves.keySet());
        if (pending.isEmpty()) {
            return;
        }
        List<Step> allMoves = List.copyOf(leaderMoves.values());
        leaderMoves.keySet().retainAll(pending);
        builder.sequence().replaceAt(allMoves.get(allMoves.size() - 1), Set.copyOf(leaderMoves.values()), () -> {
            while (!pending.isEmpty()) {
                List<StreamId> next = findNextOrigins(pending);
                next.stream()
                        .filter(leaderMoves::containsKey)
                        .map(leaderMoves::get)
                        .forEach(builder.sequence()::add);
                next.forEach(pending::remove);
                next.forEach(origin -> addStepDown(origin, pending));
            }
        });
    }

    private void indexCopiesWithNewLeader() {
        var withNewLeader = new HashSet<StreamId>();
        for (Step step : builder.sequence().steps()) {
            Action action = step.action();
            if (!action.sourcingStreams().isEmpty()) {
                withNewLeader.addAll(action.sourcingStreams());
            } else if (action.stream() != null
                    && (action.is(DISTURBS_LEADERS) || action.is(MOVES_LEADER) || action.is(CREATES_STREAM))) {
                withNewLeader.add(action.stream());
            }
        }
        for (StreamAssessment stream : context.streams()) {
            if (withNewLeader.contains(stream.id())
                    && builder.projected().replicas(stream) > 1
                    && context.hasCredentialsFor(stream.id())) {
                CopyingStreams.originsOf(stream.state()).forEach(origin -> index(origin, stream.id()));
            }
        }
        for (StreamSpec created : context.missingStreams()) {
            if (withNewLeader.contains(StreamId.of(created)) && created.replicas() > 1) {
                created.config().origins().forEach(origin -> index(origin.name(), StreamId.of(created)));
            }
        }
    }

    private void index(String originName, StreamId copy) {
        if (!originName.equals(copy.name())) {
            copiesByOrigin
                    .computeIfAbsent(new StreamId(copy.account(), originName), origin -> new TreeSet<>())
                    .add(copy);
        }
    }

    /** Returns the moves of stream leaders after the last step that displaces leaders, in their order. */
    private Map<StreamId, Step> findFinalLeaderMoves() {
        var moves = new LinkedHashMap<StreamId, Step>();
        for (Step step : builder.sequence().steps()) {
            Action action = step.action();
            if (action.is(DISTURBS_LEADERS)) {
                moves.clear();
            } else if (action.is(MOVES_LEADER) && action.stream() != null) {
                moves.put(action.stream(), step);
            }
        }
        return moves;
    }

    /** Returns the origins whose leaders move, and the streams that copy from them, directly or through others. */
    private NavigableSet<StreamId> findAffectedStreams(Set<StreamId> withLeaderMove) {
        var affected = new TreeSet<StreamId>();
        withLeaderMove.stream().filter(copiesByOrigin::containsKey).forEach(origin -> addWithCopies(origin, affected));
        return affected;
    }

    private void addWithCopies(StreamId stream, Set<StreamId> affected) {
        if (affected.add(stream)) {
            copiesOf(stream).forEach(copy -> addWithCopies(copy, affected));
        }
    }

    /** Returns the pending streams that copy from no other pending one. In a cycle, the first by name begins. */
    private List<StreamId> findNextOrigins(NavigableSet<StreamId> pending) {
        var origins = new TreeSet<>(pending);
        pending.forEach(stream -> copiesOf(stream).forEach(origins::remove));
        return origins.isEmpty() ? List.of(pending.first()) : List.copyOf(origins);
    }

    private void addStepDown(StreamId origin, Set<StreamId> pending) {
        List<String> copies = copiesOf(origin).stream()
                .filter(pending::contains)
                .map(StreamId::name)
                .toList();
        if (!copies.isEmpty()) {
            builder.streams().addResumeAfterLeaderChange(origin, copies);
        }
    }

    private Set<StreamId> copiesOf(StreamId origin) {
        return copiesByOrigin.containsKey(origin) ? copiesByOrigin.get(origin) : Set.of();
    }
}

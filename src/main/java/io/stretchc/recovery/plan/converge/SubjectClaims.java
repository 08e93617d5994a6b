package io.stretchc.recovery.plan.converge;

import io.stretchc.language.jetstream.SubjectTrie;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the subjects that a stream cannot get, because another stream of its account has them at that point of the
 * plan. Edits that give up subjects run first, at the same time. Creations and the other edits follow.
 */
public final class SubjectClaims {
    private final PlanningContext context;
    private final List<StreamEditPlanner> edits;
    private final Set<StreamId> parked;
    private final Map<StreamId, List<String>> editedSubjects = new HashMap<>();

    /** Finds the conflicts of a plan with these edits, which parks the given offline streams before them. */
    SubjectClaims(PlanningContext context, List<StreamEditPlanner> edits, Set<StreamId> parked) {
        this.parked = parked;
        this.context = context;
        this.edits = edits;
        edits.forEach(edit -> edit.newSubjects().ifPresent(subjects -> editedSubjects.put(edit.streamId(), subjects)));
    }

    /** Returns whether a stream can be created without an edit of another one. */
    public static boolean areFree(PlanningContext context, StreamSpec created) {
        return new SubjectClaims(context, List.of(), Set.of())
                .findRefusals(List.of(created))
                .isEmpty();
    }

    List<Refusal> findRefusals(List<StreamSpec> createdStreams) {
        var refusals = new ArrayList<Refusal>();
        var claims = new LinkedHashMap<StreamId, List<String>>();
        createdStreams.forEach(spec -> claims.put(StreamId.of(spec), spec.storedSubjects()));
        edits.forEach(edit -> edit.newSubjects().ifPresent(subjects -> claims.put(edit.streamId(), subjects)));
        if (claims.isEmpty()) {
            return refusals;
        }
        var connected = new ConnectedStreamConflicts(context);
        claims.forEach((stream, subjects) ->
                connected.refuseSubjects(stream, subjects, parked).ifPresent(refusals::add));
        var unedited = new Holders(stream -> !editedSubjects.containsKey(stream));
        claims.forEach((stream, subjects) -> unedited.findOther(stream, subjects)
                .ifPresent(holder -> refusals.add(Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                Stream `%s` cannot get its subjects: they overlap those of stream `%s`.

                Choose other subjects, or declare that stream without them.""", stream, holder))));
        var edited = new Holders(editedSubjects::containsKey);
        edits.stream()
                .filter(StreamEditPlanner::releasesSubjects)
                .forEach(edit -> refuseExchange(edit.streamId(), edited).ifPresent(refusals::add));
        return refusals;
    }

    private Optional<Refusal> refuseExchange(StreamId stream, Holders edited) {
        return edited.findOther(stream, editedSubjects.getOrDefault(stream, List.of()))
                .map(holder -> Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                        Stream `%s` cannot take subjects from stream `%s` while it gives up others.

                        Apply two separate changes: first remove the subjects, then add them.""", stream, holder));
    }

    /** The current subjects of some streams, by account. */
    private final class Holders {
        private final Map<String, SubjectTrie<StreamId>> byAccount = new HashMap<>();

        Holders(Predicate<StreamId> isIncluded) {
            context.streams(stream -> isIncluded.test(stream.id())).forEach(stream -> {
                SubjectTrie<StreamId> subjects =
                        byAccount.computeIfAbsent(stream.account(), account -> new SubjectTrie<>());
                stream.state().config().subjects().forEach(subject -> subjects.add(subject, stream.id()));
            });
        }

        Optional<StreamId> findOther(StreamId stream, List<String> subjects) {
            SubjectTrie<StreamId> held = byAccount.getOrDefault(stream.account(), new SubjectTrie<>());
            return subjects.stream()
                    .flatMap(subject -> Stream.ofNullable(held.findOverlap(subject)))
                    .filter(holder -> !holder.equals(stream))
                    .findFirst();
        }
    }
}

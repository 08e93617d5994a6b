package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.jetstream.SubjectTrie;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the subjects that a stream cannot get, because another stream of its account has them at that point of the
 * plan. Edits that give up subjects run first, at the same time. Creations and the other edits follow. A stream
 * that both gives up subjects and takes some from another one has an edit in each group.
 */
public final class SubjectClaims {
    /** The subjects that a stream gets. */
    record Claim(StreamId stream, List<String> subjects) {
        static Claim ofCreation(StreamSpec spec) {
            return new Claim(StreamId.of(spec), spec.storedSubjects());
        }

        static Optional<Claim> ofEdit(StreamId stream, List<StreamSettingChange> changes) {
            return changes.stream()
                    .filter(change -> change.setting().equals("subjects"))
                    .map(change -> new Claim(stream, change.newTexts()))
                    .findFirst();
        }
    }

    private final Holders unedited = new Holders();
    private final Holders edited = new Holders();

    /** Prepares to check these claims against the streams that exist. */
    SubjectClaims(Stream<StreamState> existing, List<Claim> claims) {
        Set<StreamId> claiming = claims.stream().map(Claim::stream).collect(Collectors.toSet());
        existing.forEach(stream -> (claiming.contains(StreamId.of(stream)) ? edited : unedited).add(stream));
    }

    /** Returns whether a stream can be created without an edit of another one. */
    public static boolean areFree(PlanningContext context, StreamSpec created) {
        return findRefusals(context, List.of(Claim.ofCreation(created)), Set.of())
                .isEmpty();
    }

    /** Finds the conflicts of a plan with these claims, which parks the given offline streams before them. */
    static List<Refusal> findRefusals(PlanningContext context, List<Claim> claims, Set<StreamId> parked) {
        if (claims.isEmpty()) {
            return List.of();
        }
        var connected = new ConnectedStreamConflicts(context);
        var local = new SubjectClaims(context.streams().stream().map(StreamAssessment::state), claims);
        return Stream.concat(
                        claims.stream()
                                .flatMap(claim ->
                                        connected.refuseSubjects(claim.stream(), claim.subjects(), parked).stream()),
                        claims.stream().flatMap(local::findRefusals))
                .toList();
    }

    Stream<Refusal> findRefusals(Claim claim) {
        return refuseOverlap(claim).stream();
    }

    private Optional<Refusal> refuseOverlap(Claim claim) {
        return unedited.findOther(claim)
                .map(holder -> Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                Stream `%s` cannot get its subjects: they overlap those of stream `%s`.

                Choose other subjects, or declare that stream without them.""", claim.stream(), holder));
    }

    /** Returns the subjects of a claim that other streams must give up first. */
    List<String> findTaken(Claim claim) {
        return claim.subjects().stream()
                .filter(subject -> edited.findOther(new Claim(claim.stream(), List.of(subject)))
                        .isPresent())
                .toList();
    }

    /** The current subjects of some streams, by account. */
    private static final class Holders {
        private final Map<String, SubjectTrie<StreamId>> byAccount = new HashMap<>();

        void add(StreamState stream) {
            SubjectTrie<StreamId> subjects =
                    byAccount.computeIfAbsent(stream.account(), account -> new SubjectTrie<>());
            stream.config().subjects().forEach(subject -> subjects.add(subject, StreamId.of(stream)));
        }

        Optional<StreamId> findOther(Claim claim) {
            SubjectTrie<StreamId> held = byAccount.getOrDefault(claim.stream().account(), new SubjectTrie<>());
            return claim.subjects().stream()
                    .flatMap(subject ->
                            Stream.ofNullable(held.findOverlap(subject, holder -> !holder.equals(claim.stream()))))
                    .findFirst();
        }
    }
}

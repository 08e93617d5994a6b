package io.stretchc.recovery.stages.replace;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.stages.replace.ReplacementRules.Obstacle;
import io.stretchc.recovery.steps.StreamId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds why a stream cannot move to another account, beyond the {@link ReplacementRules} for every replacement. */
record MoveRules(ResolvedTopology topology, Collection<StreamState> existing, ServerVersion version) {
    Optional<Obstacle> findObstacle(PendingReplacement pending) {
        AccountMove move = pending.replacement().move();
        if (move == null) {
            return Optional.empty();
        }
        if (topology.backbone().voters().size() == 1) {
            return Optional.of(new Obstacle(
                    "stretchc does not move the streams of a standalone server to another account",
                    "Remove `renamed_from`, and use `stretchc backup` and `stretchc restore-stream --to-account`."));
        }
        return findTakenSubject(pending)
                .or(() -> move.isThroughTemporary()
                        ? findTakenName(pending).or(() -> findUnstatedStorage(pending))
                        : Optional.empty());
    }

    private Optional<Obstacle> findTakenSubject(PendingReplacement pending) {
        StreamState moved = pending.forecast();
        // A declaration need not state the subject that nats-server derives from the name.
        List<String> subjects = (moved.config().subjects().isEmpty() ? pending.source() : moved)
                .config()
                .subjects();
        return findOthers(pending)
                .filter(other -> other.account().equals(moved.account()))
                .filter(other -> other.config().subjects().stream()
                        .anyMatch(taken -> subjects.stream().anyMatch(subject -> Subjects.overlap(subject, taken))))
                .findFirst()
                .map(other -> new Obstacle(
                        Messages.format("its subjects overlap those of stream `%s`", StreamId.of(other)),
                        "Change the subjects of one of the two streams with `nats stream edit`."));
    }

    private Optional<Obstacle> findTakenName(PendingReplacement pending) {
        StreamReplacement replacement = pending.replacement();
        String temporary = ReplacementForm.temporaryName(replacement.stream().name());
        return findOthers(pending)
                .filter(other ->
                        other.name().equals(temporary) && replacement.accounts().contains(other.account()))
                .findFirst()
                .map(other -> new Obstacle(
                        Messages.format("another stream has the name `%s`", StreamId.of(other)),
                        "Delete that stream first."));
    }

    /** Only the topology tells a resumed run that a temporary stream in files has come from memory. */
    private Optional<Obstacle> findUnstatedStorage(PendingReplacement pending) {
        boolean isStated = topology.source().streams().stream()
                .filter(declared -> StreamId.of(declared).equals(pending.replacement().stream()))
                .anyMatch(declared -> declared.config().settings().isStated("storage"));
        return isStated || AccountMove.canArchive(pending.source().config().storage(), version)
                ? Optional.empty()
                : Optional.of(new Obstacle(
                        Messages.format(
                                "nats-server %s can move it only through files, and its `storage` is not declared",
                                version),
                        "Declare `storage: memory` or `storage: file` for it."));
    }

    private Stream<StreamState> findOthers(PendingReplacement pending) {
        return existing.stream().filter(stream -> !pending.parts().contains(stream));
    }
}

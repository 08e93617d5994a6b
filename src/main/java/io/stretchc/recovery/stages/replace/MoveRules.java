package io.stretchc.recovery.stages.replace;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import java.util.Collection;
import java.util.Optional;

/** Finds why a stream cannot move to another account, beyond the {@link ReplacementRules} for every replacement. */
record MoveRules(ResolvedTopology topology, Collection<StreamState> existing, ServerVersion version) {
    Optional<ReplacementRules.Obstacle> findObstacle(PendingReplacement pending) {
        return Optional.ofNullable(pending.replacement().move())
                .map(move -> new ReplacementRules.Obstacle(
                        "stretchc copies a stream only within its account", "Remove `renamed_from`."));
    }
}

package io.stretchc.recovery.plan.context;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.ReplicaReplacements;
import io.stretchc.recovery.steps.MoveReplica;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides how streams with an {@linkplain EnlargedGroup enlarged Raft group} are repaired. Any new assignment resets the
 * peers of a group: an unchanged configuration, which needs the account's credentials, or the move of a replica.
 */
public final class EnlargedGroups {
    private EnlargedGroups() {}

    /** Returns no stream while a member of the meta group is unreachable, because that is more urgent. */
    public static List<StreamAssessment> findRepairable(PlanningContext context) {
        if (!context.filterUnreachable(context.metaMembers()).isEmpty()) {
            return List.of();
        }
        return context.streams(stream -> !stream.state().live().enlargedGroups().isEmpty()
                        && !stream.isDegraded()
                        && !stream.isMoving()
                        && stream.leader() != null
                        && (context.hasCredentialsFor(stream.id())
                                || findMove(context, stream, server -> true).isPresent()))
                .toList();
    }

    /** Returns the move of a follower to a spare server, if there is one. */
    public static Optional<MoveReplica> findMove(
            PlanningContext context, StreamAssessment stream, Predicate<ServerName> isUsable) {
        var replacements = new ReplicaReplacements(context.input().topology(), context.snapshot());
        return stream.peers().stream()
                .filter(peer -> !peer.equals(stream.leader()))
                .flatMap(follower -> replacements.findMove(stream.state(), follower, isUsable).stream())
                .findFirst();
    }
}

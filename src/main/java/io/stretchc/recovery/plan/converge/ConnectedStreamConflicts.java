package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.status.membership.ConnectedClusterAdvice;
import io.stretchc.cluster.status.membership.ConnectedClusters;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UnsafeMove;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Refuses to give a stream the name or the subjects of a stream that may belong to another cluster. */
final class ConnectedStreamConflicts {

    private final PlanningContext context;
    private final ConnectedClusters clusters;

    ConnectedStreamConflicts(PlanningContext context) {
        this.context = context;
        clusters = context.connectedClusters();
    }

    /** While servers of this cluster are lost, a declared stream without a replica may be theirs, and is left alone. */
    Optional<Refusal> refuseName(StreamSpec declared) {
        StreamId id = StreamId.of(declared);
        ConnectedStream existing =
                context.snapshot().connectedStream(id.account(), id.name()).orElse(null);
        if (existing == null || (!existing.hasReachableReplica() && !clusters.areOwnPeersUp())) {
            return Optional.empty();
        }
        if (!existing.hasReachableReplica() && clusters.unobservedPeers().isEmpty()) {
            return Optional.of(refuseUntilDeleted(
                    Messages.format("Stream `%s` cannot be created: a stream of that name exists", id), id));
        }
        if (!existing.hasReachableReplica()) {
            return Optional.of(Refusal.of(
                    Reason.UNSUPPORTED_CHANGE, """
                    Stream `%s` cannot be created or changed. It exists outside this cluster, and may be intact on
                    servers that are unreachable.

                    To make other changes meanwhile, remove it from this topology. %s""", id, ConnectedClusterAdvice.describeUnreachablePeers(clusters)));
        }
        return Optional.of(Refusal.ofLiteral(
                Reason.UNSUPPORTED_CHANGE, """
                Stream `%s` cannot be created: it already exists in cluster `%s`, and connected clusters share their
                stream names.

                Rename it in this topology, or move it here with its messages: %s""", id, existing.cluster(), describeMove(declared, existing)));
    }

    private String describeMove(StreamSpec declared, ConnectedStream existing) {
        if (UnsafeMove.isPossible(existing.peers().size(), context.version())) {
            return "first give it more replicas with the topology of that cluster, and run this command again. "
                    + UnsafeMove.ONLY_BY_APPLY;
        }
        return "remove it from the topology of that cluster, and run " + Messages.quoteVerbatim(formatMove(declared))
                + ". When the move has ended, run this command again.";
    }

    /** An empty tag removes those of the other cluster's placement. */
    private String formatMove(StreamSpec declared) {
        List<String> tags = context.topology().placementTags(declared);
        var options = new ArrayList<>(List.of("--cluster=" + context.cluster().name()));
        options.addAll(CliCommands.tagOptions(tags.isEmpty() ? List.of("") : tags));
        return new CliCommands(context.cluster()).forStream(StreamId.of(declared), "edit -f", options);
    }

    Optional<Refusal> refuseSubjects(StreamId stream, List<String> subjects, Set<StreamId> parked) {
        return context.snapshot().connectedStreams().stream()
                .filter(other -> !parked.contains(new StreamId(other.account(), other.name())))
                .filter(other -> other.account().equals(stream.account()))
                .filter(other -> !Collections.disjoint(other.overlappingSubjects(), subjects))
                .findFirst()
                .map(holder -> refuseSubjects(stream, holder));
    }

    private Refusal refuseSubjects(StreamId stream, ConnectedStream holder) {
        var id = new StreamId(holder.account(), holder.name());
        String problem =
                Messages.format("Stream `%s` cannot get its subjects: they overlap those of stream `%s`", stream, id);
        if (holder.hasReachableReplica()) {
            return Refusal.ofLiteral(Reason.UNSUPPORTED_CHANGE, """
                    %s in cluster `%s`.

                    Choose other subjects, or first remove them from that stream with the topology of its cluster.""", problem, holder.cluster());
        }
        if (!context.offlineClusters().isEmpty()) {
            return Refusal.ofLiteral(
                    Reason.UNSUPPORTED_CHANGE,
                    """
                    %s, which is offline with %s.
                    Only its mirror can replace it, or a new stream that has the mirror among its `sources`. Otherwise
                    choose other subjects until that cluster is back.""",
                    problem,
                    context.offlineClusters().describe());
        }
        if (!clusters.unobservedPeers().isEmpty()) {
            return Refusal.of(
                    Reason.UNSUPPORTED_CHANGE, """
                    %s, which may be intact on servers that are unreachable.

                    %s""", problem, ConnectedClusterAdvice.describeUnreachablePeers(clusters));
        }
        return refuseUntilDeleted(problem, id);
    }

    private Refusal refuseUntilDeleted(String problem, StreamId id) {
        return Refusal.ofLiteral(
                Reason.UNSUPPORTED_CHANGE, """
                %s. That stream is offline, because its servers were removed from the meta group.

                Keep those servers stopped, and keep their stores. Then delete the stream: `%s`. The request may
                time out, but takes effect. Then run this command again.""", problem, new CliCommands(context.cluster()).forStream(id, "rm -f"));
    }
}

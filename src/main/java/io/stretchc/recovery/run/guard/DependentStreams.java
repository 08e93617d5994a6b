package io.stretchc.recovery.run.guard;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamCondition;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Protects the streams that a plan does not mention, because applications have created them since. A step that takes a
 * server out of the cluster, and the end of a drain, wait until no such stream depends on the server. A successor plan
 * then moves the stream.
 */
public final class DependentStreams {
    private final Plan plan;
    private final ApprovalCheck approval;
    private final Set<StreamId> leftToOwners;

    /**
     * The servers that the plan stops and then starts empty. They come back as peers, so a stream needs only one replica
     * elsewhere. All of them are checked before the first stops.
     */
    private final List<ServerName> emptied = new ArrayList<>();

    public DependentStreams(Plan plan, ApprovalCheck approval) {
        this.plan = plan;
        this.approval = approval;
        this.leftToOwners = plan.streamsLeftToOwners().keySet();
        var stopped = new HashSet<ServerName>();
        for (Step step : plan.steps()) {
            Stream.ofNullable(step.action().stoppedServer()).forEach(stopped::add);
            if (step.action().needsEmptyStore()
                    && stopped.contains(step.action().startedServer())) {
                emptied.add(step.action().startedServer());
            }
        }
    }

    /** Returns the further preconditions of an action in this snapshot. None of them holds. */
    public List<Condition> findUnmetConditions(Action action, ClusterSnapshot snapshot) {
        if (action.restartsEmpty()) {
            return findSoleReplicas(action.restartedServers(), snapshot);
        }
        boolean stopsToEmpty = emptied.contains(action.stoppedServer());
        List<ServerName> leaving = (stopsToEmpty ? emptied : findLeavingServers(action))
                .stream().filter(server -> snapshot.server(server).isPresent()).toList();
        if (leaving.isEmpty()) {
            return List.of();
        }
        return snapshot.streams().stream()
                .filter(stream -> !approval.mentions(StreamId.of(stream))
                        && !leftToOwners.contains(StreamId.of(stream))
                        && leaving.stream().anyMatch(stream::hasMember)
                        && countStaying(stream, leaving, snapshot) < (stopsToEmpty ? 1 : countNeeded(stream)))
                .<Condition>map(stream -> new StreamCondition.StreamNotOnServers(StreamId.of(stream), leaving))
                .toList();
    }

    /** No approval covers a loss in a restart with an empty store, so this also protects durable consumers. */
    private static List<Condition> findSoleReplicas(List<ServerName> emptied, ClusterSnapshot snapshot) {
        Predicate<List<Member>> isSole =
                members -> members.size() == 1 && members.get(0).isAnyOf(emptied);
        return snapshot.streams().stream()
                .filter(stream -> isSole.test(stream.members())
                        || stream.consumers().stream()
                                .anyMatch(consumer -> consumer.durable() && isSole.test(consumer.members())))
                .<Condition>map(stream -> new StreamCondition.StreamNotOnServers(StreamId.of(stream), emptied))
                .toList();
    }

    private List<ServerName> findLeavingServers(Action action) {
        if (action.completionEvidence() == Action.CompletionEvidence.INVARIANTS) {
            return PlanGoal.of(plan).drainedServers();
        }
        Peer removed = action.removedMetaPeer();
        return Stream.ofNullable(removed == null ? action.stoppedServer() : removed.name())
                .toList();
    }

    private static long countStaying(StreamState stream, List<ServerName> leaving, ClusterSnapshot snapshot) {
        return stream.members().stream()
                .filter(peer -> !peer.isAnyOf(leaving)
                        && peer.name() != null
                        && snapshot.server(peer.name()).isPresent())
                .count();
    }

    /** A stream with two replicas loses its quorum with either, so it only needs the other one for its messages. */
    private static int countNeeded(StreamState stream) {
        int peers = stream.members().size();
        return peers == 2 ? 1 : Quorum.of(peers);
    }
}

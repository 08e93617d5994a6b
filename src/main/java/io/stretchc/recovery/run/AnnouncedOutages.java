package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.membership.OfflineClusters;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StreamId;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a plan for lost servers says in advance that it cannot repair, and therefore does not fail its verification: the results of
 * members that are down but not lost, and the lost streams that it cannot list. {@link RecreatedStreams} warns of those.
 */
record AnnouncedOutages(Plan plan, ResolvedTopology topology, ClusterSnapshot snapshot) {
    /** The problems of a stream that end when a peer returns, or that no plan may repair until then. */
    private static final Set<ProblemKind> RESULTS_OF_MISSING_PEERS = EnumSet.of(
            ProblemKind.NO_REACHABLE_REPLICA,
            ProblemKind.ONLY_EMPTY_REPLICAS_REACHABLE,
            ProblemKind.REPLICA_UNREACHABLE,
            ProblemKind.REPLICAS_MISSING,
            ProblemKind.TOO_FEW_SERVERS,
            ProblemKind.STALE_PEER,
            ProblemKind.CONSUMER_UNAVAILABLE);

    /** Returns a test for the violations that follow from these outages. */
    Predicate<Finding> toExemption() {
        List<ServerName> down = plan.steps().stream()
                .flatMap(step -> step.action().unreachableMembers().stream())
                .filter(server -> snapshot.server(server).isEmpty())
                .toList();
        Set<StreamId> unlisted = Set.copyOf(new RecreatedStreams(plan).findUnlisted(snapshot));
        OfflineClusters offline = OfflineClusters.of(topology, snapshot);
        Predicate<Finding> followsFromOfflineCluster =
                down.containsAll(offline.peers()) ? offline::explains : finding -> false;
        return followsFromOfflineCluster.or(finding -> snapshot.stream(
                        finding.about().account(), finding.about().stream())
                .map(stream -> (down.stream().anyMatch(stream::hasMember) || unlisted.contains(StreamId.of(stream)))
                        && followsFromMissingPeers(finding.problem(), stream))
                .orElseGet(() -> namesOnly(down, finding.problem())));
    }

    private static boolean namesOnly(List<ServerName> down, @Nullable Problem problem) {
        return problem != null
                && problem.kind() == ProblemKind.SERVER_UNREACHABLE
                && !problem.servers().isEmpty()
                && down.containsAll(problem.servers());
    }

    /** A violation without a problem of its own follows from another one of the same stream. */
    private boolean followsFromMissingPeers(@Nullable Problem problem, StreamState stream) {
        if (problem == null || RESULTS_OF_MISSING_PEERS.contains(problem.kind())) {
            return true;
        }
        // From 2.12 on, empty replicas elect no leader while a peer is missing.
        boolean isEmpty = stream.maxOverReplicas(StreamState.Replica::lastSequence) == 0;
        return problem.kind() == ProblemKind.NO_LEADER && (isEmpty || RecreatedStreams.hasLostQuorum(snapshot, stream));
    }
}

package io.stretchc.cli.lab;

import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.lab.ledger.StreamReplicas;
import io.stretchc.recovery.run.Clock;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * For replicas that {@code lab audit} could not read, adds the message counts that their servers report to the system
 * account.
 */
final class ReplicaCounts {
    private ReplicaCounts() {}

    /** Appends the counts to the reasons why replicas were not read. Changes nothing if the cluster is unreachable. */
    static List<StreamReplicas> addReportedCounts(
            Clock clock,
            List<StreamReplicas> copies,
            LoadTargetOptions.Account account,
            @Nullable ResolvedTopology topology) {
        if (account.name().isEmpty() || copies.stream().allMatch(c -> c.unread().isEmpty())) {
            return copies;
        }
        try (var live = LiveCluster.connect(clock, account.clusterSettings())) {
            ClusterSnapshot snapshot = live.observe(LiveCluster.expected(topology));
            return copies.stream()
                    .map(c -> addToStream(c, account.name(), snapshot))
                    .toList();
        } catch (QueryFault e) {
            return copies;
        }
    }

    private static StreamReplicas addToStream(StreamReplicas copies, String account, ClusterSnapshot snapshot) {
        Optional<StreamState> stream = snapshot.stream(account, copies.stream());
        if (stream.isEmpty()) {
            return copies;
        }
        var unread = new TreeMap<>(copies.unread());
        for (StreamState.Replica replica : stream.get().live().replicas()) {
            unread.computeIfPresent(
                    replica.server().text(),
                    (server, reason) -> reason + "; the server reports "
                            + (replica.messages() == 0
                                    ? "no messages"
                                    : replica.messages() + " messages, sequences " + replica.firstSequence() + " to "
                                            + replica.lastSequence()));
        }
        return new StreamReplicas(copies.stream(), copies.leader(), copies.followers(), unread, copies.ackFloors());
    }
}

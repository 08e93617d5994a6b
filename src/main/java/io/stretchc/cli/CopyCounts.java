package io.stretchc.cli;

import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.lab.ledger.StreamCopies;
import io.stretchc.recovery.run.Clock;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * For replicas that {@code lab audit} could not read, adds the message counts that their servers report to the system
 * account.
 */
final class CopyCounts {
    private CopyCounts() {}

    /** Appends the counts to the reasons why replicas were not read. Changes nothing if the cluster is unreachable. */
    static List<StreamCopies> added(
            Clock clock, List<StreamCopies> copies, LabTarget.Account account, @Nullable ResolvedTopology topology) {
        if (account.name().isEmpty() || copies.stream().allMatch(c -> c.unread().isEmpty())) {
            return copies;
        }
        try (var live = LiveCluster.connect(clock, account.logins())) {
            ClusterSnapshot seen = live.observe(LiveCluster.expected(topology));
            return copies.stream().map(c -> added(c, account.name(), seen)).toList();
        } catch (QueryFault e) {
            return copies;
        }
    }

    private static StreamCopies added(StreamCopies copies, String account, ClusterSnapshot seen) {
        Optional<StreamState> stream = seen.stream(account, copies.stream());
        if (stream.isEmpty()) {
            return copies;
        }
        var unread = new TreeMap<>(copies.unread());
        for (StreamState.Copy copy : stream.get().now().copies()) {
            unread.computeIfPresent(
                    copy.server().text(),
                    (server, why) -> why + "; it reports that it holds "
                            + (copy.messages() == 0
                                    ? "no messages"
                                    : copy.messages() + " messages, sequences " + copy.firstSequence() + " to "
                                            + copy.lastSequence()));
        }
        return new StreamCopies(copies.stream(), copies.leader(), copies.others(), unread, copies.floors());
    }
}

package io.stretchc.recovery.run.session;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A snapshot in which some streams have the comparison of their gaps.
 *
 * @param finished the streams for which there is nothing to wait for
 * @param pending the streams whose comparison is under way
 * @param failure why an attempt has failed, as a clause; empty if none has
 */
record ComparedGaps(
        ClusterSnapshot snapshot, Set<StreamId> finished, List<StreamId> pending, Optional<String> failure) {
    /** Returns whether a stream is being listed for which there was no result before, and no attempt has failed. */
    boolean awaitsFirstResult(Set<StreamId> finishedBefore) {
        return failure.isEmpty() && !finishedBefore.containsAll(pending);
    }

    /** Adds the results that there are for these streams of a snapshot, and starts the other comparisons. */
    static ComparedGaps of(Cluster cluster, ClusterSnapshot snapshot, List<StreamState> streams) {
        var results = new HashMap<StreamId, StreamState>();
        var pending = new ArrayList<StreamId>();
        var failures = new ArrayList<String>();
        for (StreamState stream : streams) {
            StreamId id = StreamId.of(stream);
            try {
                cluster.compareGaps(snapshot, stream)
                        .ifPresentOrElse(result -> results.put(id, result), () -> pending.add(id));
            } catch (QueryFault e) {
                pending.add(id);
                failures.add(Messages.toOneLine(e.getMessage()));
            }
        }
        if (results.isEmpty()) {
            return new ComparedGaps(
                    snapshot, Set.of(), pending, failures.stream().findFirst());
        }
        List<StreamState> all = snapshot.streams().stream()
                .map(stream -> results.getOrDefault(StreamId.of(stream), stream))
                .toList();
        return new ComparedGaps(
                snapshot.with(snapshot.servers(), snapshot.meta(), all),
                results.keySet(),
                pending,
                failures.stream().findFirst());
    }
}

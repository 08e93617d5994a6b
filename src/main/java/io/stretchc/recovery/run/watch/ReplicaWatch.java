package io.stretchc.recovery.run.watch;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;

/** Compares the replicas of busy streams over the snapshots of a run, so that the comparison needs no requests of its own. */
public final class ReplicaWatch {

    private final ElapsedTimer sinceReading;
    private Map<StreamId, ReplicaReadings> readings = Map.of();

    public ReplicaWatch(Clock clock) {
        sinceReading = new ElapsedTimer(clock);
    }

    /** Returns the snapshot with the result for each stream that it cannot decide alone, as far as there is one yet. */
    public ClusterSnapshot addComparisons(ClusterSnapshot snapshot) {
        var updated = new HashMap<StreamId, ReplicaReadings>();
        var streams = new ArrayList<StreamState>();
        for (StreamState stream : snapshot.streams()) {
            if (ComparedReplicas.of(snapshot, stream).isPresent()) {
                streams.add(stream);
                continue;
            }
            ReplicaReadings earlier = readings.get(StreamId.of(stream));
            ReplicaReadings all =
                    earlier == null ? ReplicaReadings.of(snapshot, stream) : earlier.followedBy(snapshot, stream);
            updated.put(StreamId.of(stream), all);
            streams.add(all.conclude().map(stream::withComparison).orElse(stream));
        }
        if (readings.isEmpty() || sinceReading.exceeds(ReplicaReadings.INTERVAL)) {
            readings = updated;
            sinceReading.restart();
        }
        return updated.isEmpty() ? snapshot : snapshot.with(snapshot.servers(), snapshot.meta(), streams);
    }
}

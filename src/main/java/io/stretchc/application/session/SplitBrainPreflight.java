package io.stretchc.application.session;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.Greetings;
import io.stretchc.recovery.run.Clock;
import java.util.Optional;

/** Checks for a split-brain on behalf of a command that observes the cluster through its own connection. */
public final class SplitBrainPreflight {
    private final PartitionSearch search;
    private final Greetings given;
    private final Greetings others;

    /** Begins to probe all addresses, so that the wait for a dead site passes while the cluster is observed. */
    public SplitBrainPreflight(LiveTopology topology, ClusterConnectionSettings credentials, Clock clock) {
        search = new PartitionSearch(topology.topology(), topology.localCluster(), credentials, clock);
        given = search.probeGiven();
        others = search.probeOthers();
    }

    /** Returns why nothing may be changed, with the remedy; empty if a split-brain is ruled out. */
    public Optional<String> findRefusal(ClusterSnapshot snapshot) {
        return search.completeSurvey(snapshot, () -> given, others).findRefusal();
    }
}

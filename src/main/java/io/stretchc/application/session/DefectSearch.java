package io.stretchc.application.session;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.probe.RaftGroupProbe;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.status.checks.KnownDefect;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.repair.Symptom;
import io.stretchc.recovery.repair.defects.LastingSymptoms;
import java.time.Duration;
import java.util.List;

/** Examines a live cluster for the defects that have a repair. A symptom counts only if further observations show it too. */
record DefectSearch(LiveCluster cluster, ResolvedTopology topology) {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    List<KnownDefect> find(ClusterSnapshot first) throws QueryFault {
        var lasting = new LastingSymptoms();
        List<Symptom> symptoms = lasting.update(first, findUndercounted(first));
        for (int round = 0; round < LastingSymptoms.CONFIRMATIONS && !symptoms.isEmpty(); round++) {
            cluster.system().pause(INTERVAL);
            ClusterSnapshot next = cluster.observe(LiveCluster.expected(topology));
            symptoms = lasting.update(next, findUndercounted(next));
        }
        var cli = new CliCommands(topology.backbone());
        return symptoms.stream()
                .map(symptom -> symptom.toKnownDefect(cli, first))
                .toList();
    }

    private List<ReplicaGroup> findUndercounted(ClusterSnapshot snapshot) throws QueryFault {
        return new RaftGroupProbe(cluster.system(), Timeouts.DEFAULT)
                .findUndercounted(ReplicaGroup.findGrown(snapshot), snapshot);
    }
}

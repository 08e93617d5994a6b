package io.stretchc.application.session;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.probe.RaftGroupProbe;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.repair.Symptom;
import io.stretchc.recovery.repair.defects.LastingSymptoms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Examines a live cluster for the defects that have a repair. A symptom counts only if further observations show it too. */
record DefectSearch(LiveCluster cluster, ResolvedTopology topology) {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Returns the survey with the defects, and with a gap for each missing answer that could have hidden one. */
    Survey addTo(Survey survey) throws QueryFault {
        ClusterSnapshot first = survey.snapshot();
        var gaps = new ArrayList<Gap>();
        var lasting = new LastingSymptoms();
        List<Symptom> symptoms = lasting.update(first, findUndercounted(first, gaps));
        for (int round = 0; round < LastingSymptoms.CONFIRMATIONS && !symptoms.isEmpty(); round++) {
            cluster.system().pause(INTERVAL);
            ClusterSnapshot next = cluster.observe(LiveCluster.expected(topology));
            symptoms = lasting.update(next, findUndercounted(next, gaps));
        }
        var cli = new CliCommands(topology.backbone());
        return survey.withFurtherGaps(gaps)
                .withDefects(symptoms.stream()
                        .map(symptom -> symptom.toKnownDefect(cli, first))
                        .toList());
    }

    private List<ReplicaGroup> findUndercounted(ClusterSnapshot snapshot, List<Gap> gaps) throws QueryFault {
        RaftGroupProbe.Undercount undercount = new RaftGroupProbe(cluster.system(), Timeouts.DEFAULT)
                .countPeers(ReplicaGroup.findGrown(snapshot), snapshot);
        gaps.addAll(undercount.gaps());
        return undercount.groups();
    }
}

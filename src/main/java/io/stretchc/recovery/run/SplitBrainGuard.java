package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks at every observation what must hold whatever the next step is: there is one cluster, no two processes have the same name, and no server of a site that is called lost answers. A site that returns while others decide without it is the one case that silently loses acknowledged messages (2.10.27, 2.15.1).
 */
final class SplitBrainGuard {
    /** Its name; servers outside any cluster report an empty one. */
    private final String cluster;

    private final boolean alone;
    private final SortedSet<ServerName> lost = new TreeSet<>();
    private final SortedMap<ServerName, StepId> started = new TreeMap<>();
    private final SortedMap<ServerName, StepId> removed = new TreeMap<>();
    private final SortedSet<SiteName> sites = new TreeSet<>();

    SplitBrainGuard(Plan plan, ClusterModel model) {
        cluster = plan.cluster();
        alone = model.lone();
        for (Step step : plan.steps()) {
            Action action = step.action();
            sites.addAll(action.lost());
            Stream.ofNullable(action.starts()).forEach(s -> started.put(s, step.id()));
            Stream.ofNullable(action.leavesMetaGroup())
                    .flatMap(p -> Stream.ofNullable(p.name()))
                    .forEach(s -> removed.put(s, step.id()));
        }
        model.all()
                .filter(s -> s.role() != Role.STAND_IN && s.site() != null && sites.contains(s.site()))
                .forEach(s -> lost.add(s.name()));
    }

    void check(ClusterSnapshot seen, Progress progress) throws ApplyFailure {
        Census census = Census.of(seen, null);
        boolean ours =
                seen.cluster().equals(cluster) || (alone && seen.cluster().isEmpty());
        if (!ours || census.twoClusters()) {
            throw ApplyFailure.refused("""
                    The servers that answer do not all belong to the cluster `%s`. Nothing more is done. Check the
                    connection options with `stretchc status`.""", cluster);
        }
        if (!census.doubles().isEmpty()) {
            throw ApplyFailure.refused("""
                    More than one process answers under the name %s. Nothing more is done. Stop the process that should not
                    run: `stretchc status` says which one, and on which host. If this plan started a stand-in, the
                    original in the lost site must not run beside it. Then run apply again.""", census.doubles());
        }
        List<ServerName> back = seen.servers().stream()
                .map(ServerState::name)
                .filter(n -> lost.contains(n) && !(started.containsKey(n) && progress.called(started.get(n))))
                .toList();
        if (back.isEmpty()) {
            return;
        }
        String who = Messages.text("%s of the site %s, which was called lost,", back, sites)
                + (back.size() == 1 ? " answers." : " answer.");
        if (!progress.anyCalled()) {
            throw ApplyFailure.refused("""
                    %s Nothing was done. If the site is back, nothing needs to be forced: see `stretchc status`. If it is to
                    be given up, stop its servers first.""", who);
        }
        List<ServerName> again = removed.entrySet().stream()
                .filter(r -> progress.done(r.getValue()) && Peer.of(r.getKey()).listed(seen))
                .map(Map.Entry::getKey)
                .toList();
        String member = again.isEmpty()
                ? ""
                : " " + Messages.text("After its removal, %s became a member of the meta group again.", again);
        throw ApplyFailure.refused("""
                %s%s Nothing more is done. If the site is to stay out, stop these servers and run apply again: it removes them
                again where needed, and continues where it stopped. If the site is back for good, `stretchc status` shows
                what comes next.""", who, member);
    }
}

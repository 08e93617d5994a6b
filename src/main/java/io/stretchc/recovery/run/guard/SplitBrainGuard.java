package io.stretchc.recovery.run.guard;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.membership.StandbyClassifier;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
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
 * Checks in every snapshot, whatever the current step, that there is one cluster, that no two processes share a server
 * name, and that no server of a site that was declared lost is reachable. A site that returns while the others form a
 * quorum without it is the one case that loses acknowledged messages without any error (2.10.27, 2.15.1).
 */
public final class SplitBrainGuard {
    /** The expected cluster name. A standalone server reports an empty one. */
    private final String clusterName;

    private final boolean isStandalone;
    private final StandbyClassifier standbys;
    private final SortedSet<ServerName> lostServers = new TreeSet<>();
    private final SortedMap<ServerName, StepId> startSteps = new TreeMap<>();
    private final SortedMap<ServerName, StepId> removalSteps = new TreeMap<>();
    private final SortedSet<SiteName> lostSites = new TreeSet<>();

    public SplitBrainGuard(Plan plan, ClusterModel model) {
        clusterName = plan.cluster();
        isStandalone = model.isStandalone();
        standbys = new StandbyClassifier(model);
        for (Step step : plan.steps()) {
            Action action = step.action();
            lostSites.addAll(action.lostSites());
            Stream.ofNullable(action.startedServer()).forEach(s -> startSteps.put(s, step.id()));
            Stream.ofNullable(action.removedMetaPeer())
                    .flatMap(p -> Stream.ofNullable(p.name()))
                    .forEach(s -> removalSteps.put(s, step.id()));
        }
        model.all()
                .filter(s -> s.role() != Role.STAND_IN && s.site() != null && lostSites.contains(s.site()))
                .forEach(s -> lostServers.add(s.name()));
    }

    public void check(ClusterSnapshot snapshot, Progress progress) throws ApplyFailure {
        checkSingleCluster(snapshot);
        checkLostServersStayDown(snapshot, progress);
    }

    private void checkSingleCluster(ClusterSnapshot snapshot) throws ApplyFailure {
        Census census = Census.of(snapshot, null);
        boolean isExpectedCluster = snapshot.cluster().equals(clusterName)
                || (isStandalone && snapshot.cluster().isEmpty());
        if (!isExpectedCluster || census.hasForeignClusters()) {
            throw ApplyFailure.refused(Reason.FOREIGN_CLUSTER, """
                    some of the reachable servers do not belong to cluster `%s`

                    No further changes were made.

                    Check the connection options with `stretchc status`.""", clusterName);
        }
        if (!census.duplicates().isEmpty()) {
            throw ApplyFailure.refused(Reason.DUPLICATE_SERVER_NAME, """
                    more than one process is running as server %s

                    No further changes were made. A stand-in and its original must never run at the same time.

                    Stop the process that should not run, then run this command again. `stretchc status` shows
                    which process that is, and its host.""", census.duplicates());
        }
    }

    private void checkLostServersStayDown(ClusterSnapshot snapshot, Progress progress) throws ApplyFailure {
        List<ServerName> returned = snapshot.servers().stream()
                .filter(server -> !standbys.isStandIn(server))
                .map(ServerState::name)
                .filter(server -> lostServers.contains(server) && !wasStartedByPlan(server, progress))
                .toList();
        if (returned.isEmpty()) {
            return;
        }
        String cause = Messages.format("site %s was declared lost, but %s [is|are] up", lostSites, returned);
        if (!progress.hasAnyCall()) {
            throw ApplyFailure.refused(Reason.LOST_SERVER_RESPONDS, """
                    %s

                    Failing over from a running site causes split-brain. No changes were made.

                    To fail over, fence the servers of the site, then run this command again. If the site has
                    recovered, no failover is needed.""", cause);
        }
        List<ServerName> rejoined = removalSteps.entrySet().stream()
                .filter(r ->
                        progress.isDone(r.getValue()) && Peer.of(r.getKey()).isListedByMetaLeader(snapshot))
                .map(Map.Entry::getKey)
                .toList();
        String rejoinNote = rejoined.isEmpty()
                ? ""
                : " "
                        + Messages.format(
                                "%s rejoined the meta group, and will be removed again when apply resumes.", rejoined);
        throw ApplyFailure.refused(Reason.LOST_SERVER_RETURNED, """
                    %s

                    The failover has already started, so there is a risk of split-brain. No further changes were
                    made.%s

                    To finish the failover, fence these servers, then run this command again. To keep the site
                    instead, follow `stretchc status`.""", cause, rejoinNote);
    }

    /** A stand-in that the plan has just started has the name of a lost server, and may not report its tags yet. */
    private boolean wasStartedByPlan(ServerName server, Progress progress) {
        StepId start = startSteps.get(server);
        return start != null && progress.wasCalled(start);
    }
}

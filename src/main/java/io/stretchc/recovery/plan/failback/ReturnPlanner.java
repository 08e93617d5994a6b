package io.stretchc.recovery.plan.failback;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.ObservationWarning;
import io.stretchc.recovery.steps.MetaCondition.NaturalQuorum;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.TreeSet;

/**
 * Plans how a site rejoins with its data after a temporary failover. Its servers were never removed, and no stream was
 * moved.
 *
 * <ol>
 *   <li>Check that the survivors are reachable.
 *   <li>Wait until a rescue has expired. With a lowered quorum, both halves of the complete cluster could elect a
 *       leader, and 2.15.1 keeps it for five minutes even when all members are back. If the entire site already runs,
 *       the wait prevents nothing and comes after step 5.
 *   <li>Start the servers of the site with their stores.
 *   <li>Wait until they are current members, and until all streams have caught up.
 *   <li>Remove the arbiters, whose votes are no longer needed.
 *   <li>Move leaders to their preferred sites, and verify the cluster.
 * </ol>
 */
public final class ReturnPlanner extends AbstractScenarioPlanner {
    private final ReturningServers returningServers;

    public ReturnPlanner(PlanningContext context, Scenario.Return scenario, ReturningServers returningServers) {
        super(context, scenario, returningServers.finalHostTags(context));
        this.returningServers = returningServers;
    }

    @Override
    protected List<ServerName> serversExpectedToBeDown() {
        return returningServers.currentAndFormerNames();
    }

    @Override
    protected PlanResult buildSteps() {
        steps.cluster().addPreflightCheck(context.survivors());
        boolean siteAlreadyRuns = returningServers.names().stream().allMatch(context::isReachable);
        if (!siteAlreadyRuns) {
            awaitRescueExpiry();
        }
        boolean mustExcludeRescue = !siteAlreadyRuns && ServerFact.META_RESCUE.isTrueFor(context.version());
        startOfflineServersWithoutJetStream();
        for (ServerModel server : returningServers.servers()) {
            steps.servers()
                    .start(server, Store.KEPT, Readiness.REACHABLE)
                    .requires(mustExcludeRescue ? List.of(new NaturalQuorum()) : List.of())
                    .addWithReason("The server is still a peer, and rejoins with its data. Do not empty its store.");
        }
        var members = new TreeSet<ServerName>(context.reachableMembers());
        members.addAll(returningServers.names());
        steps.cluster()
                .awaitCurrentMembers(members)
                .addWithReason("The returning servers must catch up before any standby server is removed.");
        context.streams(StreamAssessment::isBehind).forEach(this::awaitCatchUp);
        removeServers(returningServers.temporaryServers(context));
        if (siteAlreadyRuns) {
            awaitRescueExpiry();
        }

        reportMissingStreams();
        if (!siteAlreadyRuns) {
            findings.warn(new DataWarning.OldStoresRequired());
        }
        String strategy = "The returning servers are still peers of the meta group, and rejoin with their data. Any"
                + " standby servers are then removed.";
        String nothingToDoReason = "The rejoin of " + context.describeScope()
                + " is complete: all streams are fully replicated, and no standby server is left.";
        return finishWithLeadersAndVerification(LeaderScope.ALL, strategy, nothingToDoReason);
    }

    /** They start first, because nothing shows that they are missing once the peers are back. */
    private void startOfflineServersWithoutJetStream() {
        List<ServerName> offline = context.offlineClusters().servers();
        for (ServerModel server : context.cluster().servers()) {
            if (!server.votes() && offline.contains(server.name()) && context.isInSite(server.name())) {
                steps.servers()
                        .start(server, Store.KEPT, Readiness.REACHABLE)
                        .addWithReason("The server has no JetStream, and was lost with its cluster.");
            }
        }
    }

    private void awaitRescueExpiry() {
        if (context.isRescueActive()) {
            steps.cluster()
                    .awaitRescueExpiry()
                    .addWithReason(
                            "Rejoining while the quorum is lowered could cause split-brain. META.RESCUE expires after"
                                    + " five minutes; there is then no meta leader until a returning server is up.");
        }
    }

    private void awaitCatchUp(StreamAssessment stream) {
        if (stream.isDegraded()) {
            findings.addLoss(LossReport.forTemporaryOutage(stream));
        }
        if (stream.replicas() == 0) {
            findings.warn(new ObservationWarning.StreamStateUnknown(stream.id()));
            return;
        }
        String reason = stream.hasNoSurvivor()
                ? "The replicas of this stream are on the returning servers."
                : "The returning replicas catch up with the messages that they missed.";
        steps.streams().awaitReplication(stream).addWithReason(reason);
    }

    private void reportMissingStreams() {
        List<StreamSpec> missing = context.possiblyLostStreams();
        missing.forEach(spec -> findings.addLoss(LossReport.forTemporaryOutage(spec)));
        if (!missing.isEmpty()) {
            findings.warn(new ObservationWarning.MissingStreamsUnknown(
                    missing.stream().map(StreamId::of).toList()));
        }
    }
}

package io.stretchc.recovery.plan.failback;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.MetaCondition.NaturalQuorum;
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
        for (ServerModel server : returningServers.servers()) {
            steps.servers()
                    .start(server, Store.KEPT, Readiness.REACHABLE)
                    .requires(mustExcludeRescue ? List.of(new NaturalQuorum()) : List.of())
                    .addWithReason(
                            "It is still a member, and comes back with its data. Its store must not be emptied.");
        }
        var members = new TreeSet<ServerName>(context.reachableMembers());
        members.addAll(returningServers.names());
        steps.cluster()
                .awaitCurrentMembers(members)
                .addWithReason(
                        "No reserve leaves before all servers of the site have what the group decided meanwhile.");
        context.streams(StreamAssessment::isBehind).forEach(this::awaitCatchUp);
        removeServers(returningServers.temporaryServers(context));
        if (siteAlreadyRuns) {
            awaitRescueExpiry();
        }

        reportMissingStreams();
        findings.warn(WarningKind.OLD_STORES_REQUIRED, """
                    Start the servers of the site with their old stores. Empty servers can elect a leader without those that hold the
                    data, which is then discarded.""");
        findings.addWarning(
                WarningKind.NO_CHANGES_DURING_PLAN,
                "Until this plan is done, remove no server, change no stream's placement, and request no rescue.");
        String strategy =
                "No server was removed: those that come back are still members. Reserves that took their place leave,"
                        + " if there are any.";
        String nothingToDoReason = "Every server of the site " + Messages.quote(context.failureScope())
                + " is a current member, all streams are whole, and no reserve that bridged its absence is left.";
        return finishWithLeadersAndVerification(LeaderScope.ALL, strategy, nothingToDoReason);
    }

    private void awaitRescueExpiry() {
        if (context.isRescueActive()) {
            steps.cluster()
                    .awaitRescueExpiry()
                    .addWithReason(
                            "With a lowered quorum, two halves of the whole cluster could both elect a leader. It"
                                    + " ends by itself five minutes after it was set; after that, there is no meta leader until a"
                                    + " server of the site runs.");
        }
    }

    private void awaitCatchUp(StreamAssessment stream) {
        if (stream.isDegraded()) {
            findings.addLoss(LossReport.forTemporaryOutage(stream));
        }
        if (stream.replicas() == 0) {
            findings.warn(WarningKind.STREAM_STATE_UNKNOWN, """
                    The meta leader lists the %s, but no server that answers has a copy, so nobody knows how many replicas it has:
                    check it when the site is back.""", stream.label());
            return;
        }
        String reason = stream.hasNoSurvivor()
                ? "Its copies come back with the site."
                : "Messages acknowledged meanwhile are copied to the servers that were away.";
        steps.streams().awaitReplication(stream).addWithReason(reason);
    }

    private void reportMissingStreams() {
        List<StreamSpec> missing = context.missingStreams();
        missing.forEach(spec -> findings.addLoss(LossReport.forTemporaryOutage(spec)));
        if (!missing.isEmpty()) {
            findings.warn(
                    WarningKind.STREAM_STATE_UNKNOWN,
                    """
                    The topology declares %s, but no server that answers has a copy: check them when the site is
                    back.""",
                    missing.stream().map(spec -> spec.name().text()).toList());
        }
    }
}

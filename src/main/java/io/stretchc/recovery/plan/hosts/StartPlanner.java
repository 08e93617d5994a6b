package io.stretchc.recovery.plan.hosts;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Plans the first deployment, and the start of stopped servers after an outage.
 *
 * <ol>
 *   <li>Start each server. No store is set aside, so the step is safe to repeat.
 *   <li>Wait until all of them are current peers of the meta group.
 *   <li>In a first deployment, create the streams, and move leaders to their preferred sites.
 *   <li>Verify the cluster.
 * </ol>
 *
 * <p>If a site stays down, the others may have no quorum, so the plan ends after the first step.
 */
public final class StartPlanner extends AbstractScenarioPlanner {
    private final Scenario.Start scenario;
    private final List<ServerModel> servers;

    public StartPlanner(PlanningContext context, Scenario.Start scenario) {
        super(context, scenario, declaredTags(context));
        this.scenario = scenario;
        servers = context.cluster()
                .all()
                .filter(model -> scenario.locations().contains(ServerLocation.of(model)))
                .toList();
    }

    private static SortedMap<ServerName, List<String>> declaredTags(PlanningContext context) {
        var tags = new TreeMap<ServerName, List<String>>();
        context.cluster().voters().forEach(model -> tags.put(model.name(), model.tags()));
        return tags;
    }

    @Override
    protected PlanResult buildSteps() {
        if (context.sharesMetaGroup()
                && !scenario.isFirstDeployment()
                && context.reachableServers().isEmpty()) {
            findings.warn(new ServerWarning.MayHaveBeenRemovedByConnectedCluster(
                    context.cluster().name()));
        }
        if (context.hasSite()) {
            return startWithoutSite();
        }
        startServers();
        awaitMetaGroup();
        if (scenario.isFirstDeployment()) {
            createStreams();
        }
        steps.cluster().verify(null).addWithReason("Runs the checks of `stretchc verify`.");
        if (scenario.deniesWrites()) {
            return finish(new Strategy(
                    null, "These servers start with their stores, but clients cannot publish to their streams."));
        }
        String strategy = scenario.isFirstDeployment()
                ? describeEvidenceOfNewCluster()
                : "These servers were running before the outage, and were not declared lost since, so they start with their stores.";
        return finish(new Strategy(null, strategy));
    }

    private PlanResult startWithoutSite() {
        steps.cluster().addAbsenceChecks();
        startServers();
        if (!scenario.deniesWrites()) {
            findings.warn(new FollowUpWarning.PlanFailoverAfterStart(context.describeScope()));
        }
        return finish(new Strategy(null, "The servers of the reachable " + places() + " start with their stores."));
    }

    private String describeEvidenceOfNewCluster() {
        return context.topology().lifecycle().kind() == Lifecycle.Kind.COMMAND
                ? "No server responds, and you have declared the cluster new. stretchc cannot check that the stores are empty."
                : "All " + places() + " were inspected, and none had a store before this deployment.";
    }

    private String places() {
        return HostWording.of(context.topology()).places();
    }

    private void startServers() {
        String reason = scenario.isFirstDeployment()
                ? "The server is new. The meta group elects a leader once enough servers are up."
                : "The server was running before the outage, and still has its store.";
        for (ServerModel server : servers) {
            steps.servers().start(server, Store.KEPT, Readiness.REACHABLE).addWithReason(reason);
        }
    }

    private void awaitMetaGroup() {
        List<ServerName> voters = servers.stream()
                .filter(ServerModel::votes)
                .map(ServerModel::name)
                .toList();
        if (!voters.isEmpty()) {
            steps.cluster()
                    .awaitCurrentMembers(voters)
                    .addWithReason("Requests can fail until the meta group has elected a leader.");
        }
    }

    private void createStreams() {
        List<StreamSpec> originsFirst = context.missingStreams().stream()
                .sorted(Comparator.comparing(spec -> !spec.config().origins().isEmpty()))
                .toList();
        for (StreamSpec spec : originsFirst) {
            steps.streams()
                    .create(spec, context.topology().placementTags(spec))
                    .addWithReason("The topology declares this stream.");
        }
        originsFirst.forEach(spec -> spreadQuorum(spec, context.topology().placementTags(spec)));
        originsFirst.forEach(
                spec -> moveLeaderToPreferredSite(spec, context.topology().placementTags(spec)));
        List<ServerName> preferred = context.preferredLeaders(finalHosts());
        if (preferred.size() < finalHosts().size() && !willShareMetaGroup()) {
            steps.cluster()
                    .moveMetaLeader(preferred, "lead-meta")
                    .addWithReason("The meta leader belongs in the preferred site.");
        }
    }

    /** Until servers run, the snapshot does not show that the topology has all clusters of a super-cluster. */
    private boolean willShareMetaGroup() {
        return context.cluster().isSuperCluster()
                ? !context.cluster().externalGateways().isEmpty()
                : context.sharesMetaGroup();
    }
}

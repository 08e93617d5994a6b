package io.stretchc.recovery.plan.maintenance;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.RollingRestart;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Optional;

/** Plans the stage after a direct upgrade: a rolling restart that removes the feature flag, and changes nothing else. */
public final class FlagRemovalPlanner extends AbstractScenarioPlanner {
    private final ServerVersion target;

    public FlagRemovalPlanner(PlanningContext context, Scenario.Upgrade scenario) {
        super(context, scenario, context.reachableMemberTags());
        target = scenario.to();
    }

    /** Returns the stage that must follow a plan. Mirrored clusters keep the flag, as does a topology that declares it. */
    public static Optional<Scenario> findScenarioAfter(Plan plan, ClusterModel cluster) {
        boolean keepsFlag = cluster.isMirroredSite()
                || cluster.servers().stream()
                        .allMatch(server -> server.extra()
                                .block("feature_flags")
                                .list("js_raft_delete_range")
                                .contains(new Setting.Literal("false")));
        boolean setsFlag =
                plan.steps().stream().anyMatch(step -> step.action().is(Trait.COMPATIBLE_WITH_OLDER_SERVERS));
        return setsFlag && !keepsFlag && plan.scenario() instanceof Scenario.Upgrade upgrade
                ? Optional.of(new Scenario.Upgrade(upgrade.to(), /* direct= */ true, /* removesFlag= */ true))
                : Optional.empty();
    }

    @Override
    protected void decide() {
        if (!context.runningVersions().equals(List.of(target))) {
            findings.refuse(Reason.VERSIONS, """
                    Without the feature flag, servers that do not run nats-server %s could crash.

                    Complete the upgrade: `stretchc plan --direct --upgrade-to %s TOPOLOGY`.""", target, target);
        }
    }

    @Override
    protected PlanResult buildSteps() {
        steps.cluster().addPreflightCheck(context.reachableServers().keySet());
        awaitMovesUnderWay();
        List<ServerName> servers = Lists.concat(
                List.copyOf(context.reachableServers().keySet()),
                List.copyOf(context.serversWithoutJetStream().keySet()));
        var order =
                new RollingRestart(context, steps, context.reachableServers().keySet());
        withThirdReplicas(() -> order.restart(
                servers,
                (server, others) -> steps.servers()
                        .removeFeatureFlag(context.runningModel(server).orElseThrow(), others)
                        .addWithReason("No server runs the previous version any more.")));
        leaveUnrecoveredStreamsToOwners();
        return finishWithLeadersAndVerification(
                LeaderScope.ALL,
                "Rolling restart: the servers lose the feature flag one at a time, so that every quorum is kept.",
                "No server runs.");
    }
}

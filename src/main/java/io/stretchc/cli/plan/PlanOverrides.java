package io.stretchc.cli.plan;

import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.plan.FirstDeployment;
import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.plan.PruneGoal;
import io.stretchc.application.session.Console;
import io.stretchc.cli.common.UsageException;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code stretchc plan} that request a plan which it would not select by itself. */
final class PlanOverrides {
    @Option(
            names = "--rebuild",
            paramLabel = "NAMES",
            description = "Rebuild these sites or servers after a failover, with empty stores and new server names.")
    List<String> toRebuild = List.of();

    @Option(
            names = "--same-names",
            description =
                    "With --rebuild: keep the original server names. This also rebuilds a member that has lost its store.")
    boolean sameNames;

    @Option(
            names = "--rejoin",
            paramLabel = "SERVERS",
            description = "Let these removed servers rejoin the meta group under their original names.")
    List<String> toRejoin = List.of();

    @Option(names = "--keep-stores", description = "With --rejoin: start them with their existing stores.")
    boolean keepStores;

    @Option(
            names = "--remove-stale-peers",
            description = "Only remove stale peers, and servers that the topology does not declare.")
    boolean removesStalePeers;

    @Option(
            names = "--rebalance",
            description = "Spread replicas over sites and servers, and leaders over their preferred servers.")
    private boolean rebalances;

    @Option(
            names = "--prune",
            paramLabel = "NAMES",
            split = ",",
            description =
                    "Delete these store backups and old stores, as `status` names them; or those of a server; or `all`.")
    private List<String> toPrune = List.of();

    @Option(
            names = "--first-deployment",
            description = "With the command driver: the servers have never run. Start them, and create the streams.")
    private boolean isFirstDeployment;

    /**
     * Returns the goals that the options request.
     *
     * @param oldTopology the value of {@code --from}
     */
    List<PlanCreator.Goal> goals(Console console, @Nullable String oldTopology) {
        if (sameNames && toRebuild.isEmpty()) {
            throw new UsageException("--same-names needs --rebuild.");
        }
        if (keepStores && toRejoin.isEmpty()) {
            throw new UsageException("--keep-stores needs --rejoin.");
        }
        var goals = new ArrayList<PlanCreator.Goal>();
        if (!toRebuild.isEmpty()) {
            goals.add(PlanCreator.scenarioGoal(new Scenario.Restore(FailureScope.encode(toRebuild), sameNames)));
        }
        if (!toRejoin.isEmpty()) {
            goals.add(PlanCreator.scenarioGoal(new Scenario.Readmit(serversToRejoin(), keepStores)));
        }
        if (removesStalePeers) {
            goals.add(ConfigChangeGoal.purgeGoal(console, oldTopology));
        }
        if (rebalances) {
            goals.add(PlanCreator.scenarioGoal(new Scenario.Rebalance()));
        }
        if (!toPrune.isEmpty()) {
            goals.add(new PruneGoal(console, toPrune));
        }
        if (isFirstDeployment) {
            goals.add(FirstDeployment.requestedGoal());
        }
        return goals;
    }

    private List<ServerName> serversToRejoin() {
        return toRejoin.stream()
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .map(ServerName::new)
                .toList();
    }
}

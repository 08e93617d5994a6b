package io.stretchc.cli;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.recovery.plan.Scenario;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc plan return}: plans how a site rejoins with its data after a temporary failover. */
@Command(
        name = "return",
        description = {
            "Plan how a site that was away comes back with its data.",
            "Its servers start with their stores, streams get all their replicas back, and the reserves"
                    + " that bridged its absence are removed."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan return --site us topologies/stretch.yaml -o plan.yaml")
final class PlanReturnCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Option(
            names = "--site",
            paramLabel = "X[,X...]",
            hideParamSyntax = true,
            required = true,
            description = "Site that comes back, or the sites and servers that were lost together.")
    private List<String> sites;

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    ExitCode run(Console console) {
        var scenario = new Scenario.Return(FailureScope.encode(sites));
        return options.planMaking(console, topology.file()).createPlan(PlanCreator.scenarioGoal(scenario));
    }
}

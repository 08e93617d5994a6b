package io.stretchc.cli.plan;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.recovery.plan.Scenario;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc plan return}: plans how a site rejoins with its data after a temporary failover. */
@Command(
        name = "return",
        hidden = true,
        description = {
            "Plan for a site to rejoin with its data after a temporary failover.",
            "Its servers start with their existing stores, streams become fully replicated again, and the standby"
                    + " servers of the failover are removed.",
            PlanScenarios.SELECTED_AUTOMATICALLY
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
            description = "Site that rejoins, or all sites and servers that were unavailable together.")
    private List<String> sites;

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    protected ExitCode run(Console console) {
        var scenario = new Scenario.Return(FailureScope.encode(sites));
        return options.newPlanCreator(console, topology.file()).createPlan(PlanCreator.scenarioGoal(scenario));
    }
}

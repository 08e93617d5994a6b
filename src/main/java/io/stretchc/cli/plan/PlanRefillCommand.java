package io.stretchc.cli.plan;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.recovery.plan.Scenario;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code stretchc plan refill}: plans how streams whose leader lacks messages are refilled from their fullest replica.
 */
@Command(
        name = "refill",
        hidden = true,
        description = {
            "Plan to resynchronize streams whose leader lacks messages that another replica has.",
            "The servers with incomplete replicas are stopped together and restarted with empty stores. They then"
                    + " catch up from the most complete replica.",
            PlanScenarios.SELECTED_AUTOMATICALLY
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan refill topologies/stretch.yaml -o plan.yaml")
final class PlanRefillCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    protected ExitCode run(Console console) {
        return options.newPlanCreator(console, topology.file())
                .createPlan(PlanCreator.scenarioGoal(new Scenario.Refill()));
    }
}

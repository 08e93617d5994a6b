package io.stretchc.cli;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.recovery.plan.Scenario;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code stretchc plan refill}: plans how streams whose leader lacks messages are refilled from their fullest replica.
 */
@Command(
        name = "refill",
        description = {
            "Plan how streams are filled again from their fullest copy, if their leader lacks some of"
                    + " its messages.",
            "The servers with shorter copies stop together and come back empty."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan refill topologies/stretch.yaml -o plan.yaml")
final class PlanRefillCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    ExitCode run(Console console) {
        return options.planMaking(console, topology.file()).createPlan(PlanCreator.scenarioGoal(new Scenario.Refill()));
    }
}

package io.stretchc.cli.plan;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.recovery.plan.Scenario;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stretchc plan refill}: plans the repair of replicas that lack messages or have stopped. */
@Command(
        name = "refill",
        hidden = true,
        description = {
            "Plan to repair replicas that differ, or that have stopped after a write error.",
            "A damaged replica is copied again from a complete one. If its stream can be neither moved nor scaled, or its"
                    + " leader is behind, the server restarts with an empty store.",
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

package io.stretchc.cli.plan;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.recovery.plan.Scenario;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stretchc plan home}: plans how streams and leaders move to their preferred placement. */
@Command(
        name = "home",
        hidden = true,
        description = {
            "Plan to move streams and leaders back to their preferred placement.",
            "Streams move first, then leaders. To limit concurrent moves, pass --moves or --move-bytes to `apply`.",
            PlanScenarios.SELECTED_AUTOMATICALLY
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan home topologies/stretch.yaml -o plan.yaml")
final class PlanHomeCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    protected ExitCode run(Console console) {
        return options.newPlanCreator(console, topology.file())
                .createPlan(PlanCreator.scenarioGoal(new Scenario.Home()));
    }
}

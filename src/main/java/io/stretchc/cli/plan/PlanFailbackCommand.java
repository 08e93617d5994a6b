package io.stretchc.cli.plan;

import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stretchc plan failback}: plans how leaders and streams return to servers that were drained. */
@Command(
        name = "failback",
        hidden = true,
        description = {
            "Plan the failback to drained servers that are running again.",
            "Restores their tags, moves streams and leaders back, and removes the arbiters that were added for the"
                    + " drain. The plan also includes all other pending changes of the topology.",
            PlanScenarios.SELECTED_AUTOMATICALLY
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan failback topologies/stretch.yaml -o plan.yaml")
final class PlanFailbackCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    protected ExitCode run(Console console) {
        return options.newPlanCreator(console, topology.file()).createPlan(ConfigChangeGoal.withDefaults(console));
    }
}

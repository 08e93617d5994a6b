package io.stretchc.cli;

import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stretchc plan failback}: plans how leaders and streams return to servers that were drained. */
@Command(
        name = "failback",
        description = {
            "Plan how leaders and streams come back to servers that were evacuated and run again.",
            "First the servers get their own tags again, last the arbiters that joined for the"
                    + " evacuation leave. Like `plan converge`, it also carries out every other change of the"
                    + " topology."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan failback topologies/stretch.yaml -o plan.yaml")
final class PlanFailbackCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    ExitCode run(Console console) {
        return options.planMaking(console, topology.file()).createPlan(ConfigChangeGoal.withDefaults(console));
    }
}

package io.stretchc.cli;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.recovery.plan.Scenario;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stretchc plan home}: plans how streams and leaders move to their preferred placement. */
@Command(
        name = "home",
        description = {
            "Plan how streams and leaders that are elsewhere come home: one change per stream, leaders" + " last.",
            "`apply` limits how much moves at the same time (--moves, --move-bytes)."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan home topologies/stretch.yaml -o plan.yaml")
final class PlanHomeCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    ExitCode run(Console console) {
        return options.planMaking(console, topology.file()).createPlan(PlanCreator.scenarioGoal(new Scenario.Home()));
    }
}

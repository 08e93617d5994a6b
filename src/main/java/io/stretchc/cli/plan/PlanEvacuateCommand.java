package io.stretchc.cli.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ServerSelection;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stretchc plan evacuate}: plans how servers are drained before they are stopped. */
@Command(
        name = "evacuate",
        hidden = true,
        description = {
            "Plan to drain servers or a site before maintenance.",
            "Moves leaders away, moves streams that would lose their quorum, and adds arbiters if the meta group"
                    + " would lose its quorum. After the maintenance, `stretchc plan` plans the failback.",
            "`stretchc plan --drain` creates the same plan."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc plan evacuate us_1 topologies/stretch.yaml -o plan.yaml",
            "  stretchc plan evacuate --site us topologies/stretch.yaml -o plan.yaml"
        })
final class PlanEvacuateCommand extends AbstractCommand {

    @Mixin
    private final ServerSelection servers = new ServerSelection();

    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Override
    protected ExitCode run(Console console) {
        return options.newPlanCreator(console, servers.topologyFile())
                .createPlan((topology, input) -> Planner.plan(
                        input,
                        new Scenario.Evacuate(servers.resolve(
                                topology.withCurrentNames(input.snapshot()).topology()))));
    }
}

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

/** {@code stretchc plan restore}: plans the rebuild of a lost site with empty stores. */
@Command(
        name = "restore",
        aliases = "rebuild-site",
        hidden = true,
        description = {
            "Plan to rebuild a site that was declared lost, with empty stores.",
            "Its servers join under new names, streams and leaders move back to their preferred placement, and the"
                    + " standby servers that took its place are removed. To restore a backup, use `stretchc restore-stream`.",
            PlanScenarios.SELECTED_AUTOMATICALLY
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan restore --site us topologies/stretch.yaml -o plan.yaml")
final class PlanRestoreCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Option(
            names = "--same-names",
            description = "Keep the original server names: removed names are readmitted, and the servers replace their"
                    + " stand-ins.")
    private boolean sameNames;

    @Option(
            names = "--site",
            paramLabel = "X[,X...]",
            hideParamSyntax = true,
            required = true,
            description = "Site to rebuild, or all sites and servers that were declared lost together.")
    private List<String> sites;

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    protected ExitCode run(Console console) {
        var scenario = new Scenario.Restore(FailureScope.encode(sites), sameNames);
        return options.newPlanCreator(console, topology.file()).createPlan(PlanCreator.scenarioGoal(scenario));
    }
}

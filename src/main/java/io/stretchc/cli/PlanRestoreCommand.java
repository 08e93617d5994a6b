package io.stretchc.cli;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.recovery.plan.Scenario;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc plan restore}: plans the rebuild of a lost site with empty stores. */
@Command(
        name = "restore",
        description = {
            "Plan how a site that was given up comes back empty, under new names or under its old ones.",
            "Its servers join, streams and leaders come home, and the reserves that took its place are" + " removed."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan restore --site us topologies/stretch.yaml -o plan.yaml")
final class PlanRestoreCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Option(
            names = "--same-names",
            description = "Bring it back under its old names: removed names are admitted again, originals replace"
                    + " their stand-ins.")
    private boolean sameNames;

    @Option(
            names = "--site",
            paramLabel = "X[,X...]",
            hideParamSyntax = true,
            required = true,
            description = "Site that comes back, or the sites and servers that were lost together.")
    private List<String> sites;

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    ExitCode run(Console console) {
        var scenario = new Scenario.Restore(FailureScope.encode(sites), sameNames);
        return options.planMaking(console, topology.file()).createPlan(PlanCreator.scenarioGoal(scenario));
    }
}

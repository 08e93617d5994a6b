package io.stretchc.cli.plan;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.EnumConverter;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.release.Technique;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc plan bridge}: plans a temporary failover from a site that will return with its data. */
@Command(
        name = "bridge",
        hidden = true,
        description = {
            "Plan a temporary failover from a site that will return with its data.",
            "Restores the quorum of the meta group. No server is removed, and no stream is moved.",
            "`stretchc plan --unavailable` selects this scenario when the meta group has no leader."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan bridge --lost us topologies/stretch.yaml -o plan.yaml")
final class PlanBridgeCommand extends AbstractCommand {
    @Option(
            names = "--technique",
            paramLabel = "T",
            converter = EnumConverter.ForTechnique.class,
            description = PlanCommand.TECHNIQUE_HELP)
    private @Nullable Technique technique;

    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Option(
            names = "--lost",
            paramLabel = "X[,X...]",
            hideParamSyntax = true,
            required = true,
            description = "Sites and servers that are temporarily unavailable.")
    private List<String> lost;

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    protected ExitCode run(Console console) {
        var scenario = new Scenario.Bridge(FailureScope.encode(lost));
        return options.newPlanCreator(console, topology.file())
                .createPlan(PlanCreator.scenarioGoal(scenario), technique, null);
    }
}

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

/** {@code stretchc plan recover}: plans the failover from a site that is permanently lost. */
@Command(
        name = "recover",
        hidden = true,
        description = {
            "Plan the failover from a permanently lost site.",
            "Restores the quorum of the meta group, moves streams to the surviving servers, and removes the lost"
                    + " peers, in the order that the running nats-server version requires.",
            "`stretchc plan --lost` selects this scenario when it is needed."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc plan recover --lost us topologies/stretch.yaml -o plan.yaml",
            "  stretchc plan recover --lost us_1,us_2,emea_1 topologies/stretch.yaml -o plan.yaml",
            "  stretchc plan recover --lost us --backups backups topologies/stretch.yaml -o plan.yaml"
        })
final class PlanRecoverCommand extends AbstractCommand {
    @Option(names = "--backups", paramLabel = "DIR", description = PlanCommand.BACKUPS_HELP)
    private @Nullable String backupsDirectory;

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
            description = "Sites and servers that are permanently lost.")
    private List<String> lost;

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    protected ExitCode run(Console console) {
        var scenario = new Scenario.Recover(FailureScope.encode(lost));
        return options.newPlanCreator(console, topology.file())
                .createPlan(PlanCreator.scenarioGoal(scenario), technique, backupsDirectory);
    }
}

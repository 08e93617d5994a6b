package io.stretchc.cli;

import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc plan converge}: plans the changes that make a cluster match its topology. */
@Command(
        name = "converge",
        description = {
            "Plan how a live cluster becomes what its topology declares: servers join, get new"
                    + " configurations and leave, and streams move and change their number of replicas.",
            "One change at a time, and no group loses its quorum. `stretchc diff` shows what the change" + " means."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc plan converge --from before.yaml topologies/stretch.yaml -o plan.yaml",
            "  stretchc plan converge topologies/stretch.yaml -o plan.yaml"
        })
final class PlanConvergeCommand extends AbstractCommand {
    @Option(names = "--target", paramLabel = "X", description = PlanCommand.TARGET_HELP)
    private List<String> targets = List.of();

    @Option(names = "--from", paramLabel = "OLD", description = PlanCommand.FROM_HELP)
    private @Nullable String oldTopology;

    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Option(
            names = "--restart",
            description = "Restart all servers, or those of --target, with their compiled configurations, even if"
                    + " nothing changed.")
    private boolean restart;

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    ExitCode run(Console console) {
        return options.planMaking(console, topology.file())
                .createPlan(new ConfigChangeGoal(console, oldTopology, targets, restart));
    }
}

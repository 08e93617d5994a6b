package io.stretchc.cli.plan;

import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.change.baseline.ChangePlanner.Restarts;
import io.stretchc.cli.common.AbstractCommand;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc plan converge}: plans the changes that make a cluster match its topology. */
@Command(
        name = "converge",
        hidden = true,
        description = {
            "Plan the changes that make a live cluster match its topology.",
            "Adds, reconfigures and removes servers, and creates, changes and moves streams. Every Raft group keeps"
                    + " its quorum. Use `stretchc diff` to review the effects of a change.",
            PlanScenarios.SELECTED_AUTOMATICALLY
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

    @Option(names = "--restart", description = PlanCommand.RESTART_HELP)
    private boolean restart;

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    protected ExitCode run(Console console) {
        return options.newPlanCreator(console, topology.file())
                .createPlan(new ConfigChangeGoal(
                        console, oldTopology, targets, restart ? Restarts.ALL : Restarts.AS_NEEDED));
    }
}

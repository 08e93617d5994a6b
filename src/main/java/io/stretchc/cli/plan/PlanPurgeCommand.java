package io.stretchc.cli.plan;

import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc plan purge}: plans the removal of stale peers, and of servers that the topology does not declare. */
@Command(
        name = "purge",
        aliases = "remove-stale-peers",
        hidden = true,
        description = {
            "Plan to remove stale peers, and servers that the topology does not declare.",
            "Covers peers of the meta group, streams and consumers, undeclared servers that are still running, and"
                    + " standby servers that are no longer needed. This is not a stream purge.",
            PlanScenarios.SELECTED_AUTOMATICALLY
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan purge topologies/stretch.yaml -o plan.yaml")
final class PlanPurgeCommand extends AbstractCommand {
    @Option(names = "--from", paramLabel = "OLD", description = PlanCommand.FROM_HELP)
    private @Nullable String oldTopology;

    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    protected ExitCode run(Console console) {
        return options.newPlanCreator(console, topology.file())
                .createPlan(ConfigChangeGoal.purgeGoal(console, oldTopology));
    }
}

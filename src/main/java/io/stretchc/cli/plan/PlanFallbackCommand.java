package io.stretchc.cli.plan;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.UsageException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc plan fallback}: plans how streams are re-replicated while one of their servers is unreachable. */
@Command(
        name = "fallback",
        aliases = "re-replicate",
        hidden = true,
        description = {
            "Plan to re-replicate streams while one of their servers is unreachable.",
            "Each stream gets a replica on a spare server with temporary tags, moves to its fallback placement, or"
                    + " waits. The safest option is chosen, then the one that moves the least data.",
            PlanScenarios.SELECTED_AUTOMATICALLY
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc plan fallback topologies/stretch.yaml -o plan.yaml",
            "  stretchc plan fallback --stream acc1/foo topologies/stretch.yaml -o plan.yaml",
            "  stretchc plan fallback --undo topologies/stretch.yaml -o plan.yaml"
        })
final class PlanFallbackCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Option(
            names = "--stream",
            paramLabel = "ACCOUNT/STREAM",
            description = "Re-replicate only this stream; repeatable (default: all streams).")
    private List<String> streams = List.of();

    @Option(
            names = "--undo",
            description = "Move streams back to their preferred placement, and remove temporary tags.")
    private boolean undo;

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    protected ExitCode run(Console console) {
        List<StreamId> streamIds =
                streams.stream().map(PlanFallbackCommand::parseStream).toList();
        return options.newPlanCreator(console, topology.file())
                .createPlan(PlanCreator.scenarioGoal(new Scenario.Fallback(streamIds, undo)));
    }

    private static StreamId parseStream(String argument) {
        int slash = argument.indexOf('/');
        if (slash < 1 || slash == argument.length() - 1) {
            throw new UsageException("invalid stream " + Messages.quote(argument) + ": expected ACCOUNT/STREAM");
        }
        return new StreamId(argument.substring(0, slash), argument.substring(slash + 1));
    }
}

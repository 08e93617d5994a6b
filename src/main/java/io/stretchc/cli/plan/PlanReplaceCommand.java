package io.stretchc.cli.plan;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Scenario;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc plan replace}: plans how another server takes over from one that is permanently lost. */
@Command(
        name = "replace",
        hidden = true,
        description = {
            "Plan to replace a permanently lost server.",
            "By default, the replacement that the topology declares joins under a new name. With --by, a running"
                    + " server takes over the tags of the lost one.",
            "`stretchc plan --lost SERVER` selects this scenario when a replacement is possible."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc plan replace us_2 topologies/stretch.yaml -o plan.yaml",
            "  stretchc plan replace us_2 --by us_3 topologies/stretch.yaml -o plan.yaml"
        })
final class PlanReplaceCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Option(
            names = "--by",
            paramLabel = "SERVER",
            description = "Server that takes over: a running server or a declared replacement.")
    private @Nullable String successor;

    @Parameters(
            index = "0..1",
            arity = "2",
            paramLabel = "SERVER TOPOLOGY",
            hideParamSyntax = true,
            description = "Lost server, followed by the topology file.")
    private List<String> arguments;

    @Override
    protected ExitCode run(Console console) {
        var lostServer = new ServerName(arguments.get(0));
        String topologyFile = arguments.get(1);
        var scenario = new Scenario.Replace(lostServer, successor == null ? null : new ServerName(successor));
        return options.newPlanCreator(console, topologyFile).createPlan(PlanCreator.scenarioGoal(scenario));
    }
}

package io.stretchc.cli.plan;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Scenario;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc plan readmit}: plans how removed servers rejoin the meta group under their own names. */
@Command(
        name = "readmit",
        hidden = true,
        description = {
            "Plan for removed servers to rejoin the meta group under their original names.",
            "A meta leader that remembers the removal rejects these names, so the plan restarts a follower and makes"
                    + " it the leader."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan readmit us_1 topologies/stretch.yaml -o plan.yaml")
final class PlanReadmitCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Option(
            names = "--keep-stores",
            description = "Start the servers with their existing stores instead of empty ones.")
    private boolean keepStores;

    @Parameters(
            arity = "2..*",
            paramLabel = "SERVER... TOPOLOGY",
            hideParamSyntax = true,
            description = "Removed servers, followed by the topology file.")
    private List<String> arguments;

    @Override
    protected ExitCode run(Console console) {
        int last = arguments.size() - 1;
        List<ServerName> servers =
                arguments.subList(0, last).stream().map(ServerName::new).toList();
        return options.newPlanCreator(console, arguments.get(last))
                .createPlan(PlanCreator.scenarioGoal(new Scenario.Readmit(servers, keepStores)));
    }
}

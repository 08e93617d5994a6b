package io.stretchc.cli;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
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
        description = {
            "Plan how servers that were removed from the meta group become members again under their" + " own names.",
            "A follower is restarted and becomes leader, since a leader that remembers the removal"
                    + " refuses the name."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan readmit us_1 topologies/stretch.yaml -o plan.yaml")
final class PlanReadmitCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Option(
            names = "--keep-stores",
            description = "Let the servers start with their old stores, which are emptied otherwise.")
    private boolean keepStores;

    @Parameters(
            arity = "2..*",
            paramLabel = "SERVER... TOPOLOGY",
            hideParamSyntax = true,
            description = "Servers that were removed, then the topology file.")
    private List<String> arguments;

    @Override
    ExitCode run(Console console) {
        int last = arguments.size() - 1;
        List<ServerName> servers =
                arguments.subList(0, last).stream().map(ServerName::new).toList();
        return options.planMaking(console, arguments.get(last))
                .createPlan(PlanCreator.scenarioGoal(new Scenario.Readmit(servers, keepStores)));
    }
}

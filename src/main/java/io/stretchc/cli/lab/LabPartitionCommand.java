package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.ServerSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stretchc lab partition}: partitions the network between groups of servers. */
@Command(
        name = "partition",
        description = {
            "Partition the network between groups of servers.",
            "Drops packets without closing connections. Needs a lab started with `lab up --netns`. `lab"
                    + " heal` removes all partitions.",
            "Without --netns, mirrored clusters can still be partitioned between their sites, which closes the link."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {"  stretchc lab partition 'emea|us'", "  stretchc lab partition 'us_1,us_2|us_3|emea'"})
final class LabPartitionCommand extends AbstractCommand {

    @Mixin
    private final LabSelection selection = new LabSelection();

    @Parameters(
            arity = "1..*",
            paramLabel = "A|B...",
            hideParamSyntax = true,
            description = "Groups of servers or sites to isolate from each other, separated by `|`.")
    private List<String> arguments;

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        SelectedLab selected = selection.select(console, arguments);
        try (Lab lab = selected.open(console)) {
            List<List<LocalServer>> groups = parseGroups(lab, selected.arguments());
            for (int i = 0; i < groups.size(); i++) {
                for (int j = i + 1; j < groups.size(); j++) {
                    lab.partition(groups.get(i), groups.get(j));
                }
            }
            console.println(
                    "Partitioned: " + groups.stream().map(LabOutput::joinNames).collect(Collectors.joining(" | ")));
        }
        return ExitCode.OK;
    }

    private static List<List<LocalServer>> parseGroups(Lab lab, List<String> arguments) throws LocalServerException {
        var groups = new ArrayList<List<LocalServer>>();
        for (String side : String.join(",", arguments).split("\\|", -1)) {
            List<LocalServer> group = new ServerSelector(lab.state()).serversAndStandbys(List.of(side));
            if (group.isEmpty()) {
                throw LocalServerException.invalid("a partition needs servers on both sides, as in 'emea|us'");
            }
            groups.add(group);
        }
        if (groups.size() < 2) {
            throw LocalServerException.invalid("a partition needs two groups separated by `|`, as in 'emea|us'");
        }
        return groups;
    }
}

package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stretchc lab heal}: ends all network partitions of a lab. */
@Command(
        name = "heal",
        description = "Remove all network partitions of a lab.",
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc lab heal")
final class LabHealCommand extends AbstractCommand {

    @Mixin
    private final LabSelection selection = new LabSelection();

    @Parameters(
            arity = "0..1",
            paramLabel = "[TOPOLOGY]",
            hideParamSyntax = true,
            description = "Topology file that selects the lab.")
    private List<String> arguments = List.of();

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        try (Lab lab = selection.selectWithoutTargets(console, arguments).open(console)) {
            console.println(lab.heal() == 0 ? "The lab has no partitions." : "Removed all partitions.");
        }
        return ExitCode.OK;
    }
}

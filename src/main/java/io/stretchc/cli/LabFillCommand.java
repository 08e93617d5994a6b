package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.ServerSelector;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc lab fill}: fills the disks of servers. */
@Command(
        name = "fill",
        description = "Move the stores of servers to disks that are almost full. Refuses while they run; needs"
                + " Linux and root.",
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc lab fill us_1          # after `stretchc lab kill us_1`",
            "  stretchc lab fill --undo us_1   # the same, before `stretchc lab start us_1`"
        })
final class LabFillCommand extends AbstractCommand {
    @Mixin
    private final LabServerArguments arguments = new LabServerArguments();

    @Option(names = "--undo", description = "Move them back to a disk with room; nothing is deleted.")
    private boolean undo;

    @Override
    ExitCode run(Console console) throws LocalServerException {
        SelectedLab selected = arguments.select(console);
        try (Lab lab = selected.open(console)) {
            List<LocalServer> servers = new ServerSelector(lab.state()).servers(selected.arguments());
            if (undo) {
                lab.freeDisks(servers);
                LabOutput.printServers(console, "with room again", servers, "");
            } else {
                lab.fillDisks(servers);
                LabOutput.printServers(console, "almost full", servers, "");
            }
        }
        return ExitCode.OK;
    }
}

package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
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
        description = {
            "Simulate a full disk on stopped servers.",
            "Moves their stores to a small, almost full file system. Needs Linux and root."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc lab fill us_1          # after `stretchc lab kill us_1`",
            "  stretchc lab fill --undo us_1   # also needs the server to be stopped"
        })
final class LabFillCommand extends AbstractCommand {
    @Mixin
    private final LabServerArguments arguments = new LabServerArguments();

    @Option(names = "--undo", description = "Move the stores back to the normal disk, with their data.")
    private boolean undo;

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        SelectedLab selected = arguments.select(console);
        try (Lab lab = selected.open(console)) {
            List<LocalServer> servers = new ServerSelector(lab.state()).servers(selected.arguments());
            if (undo) {
                lab.freeDisks(servers);
                LabOutput.printServers(console, "Freed the disk of", servers, "");
            } else {
                lab.fillDisks(servers);
                LabOutput.printServers(console, "Filled the disk of", servers, "");
            }
        }
        return ExitCode.OK;
    }
}

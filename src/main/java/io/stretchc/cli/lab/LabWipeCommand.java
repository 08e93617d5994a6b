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

/** {@code stretchc lab wipe}: deletes the stores of servers. */
@Command(
        name = "wipe",
        description = "Delete the stores of stopped servers, to simulate new disks.",
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc lab wipe us_1   # after `stretchc lab kill us_1`")
final class LabWipeCommand extends AbstractCommand {
    @Mixin
    private final LabServerArguments arguments = new LabServerArguments();

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        SelectedLab selected = arguments.select(console);
        try (Lab lab = selected.open(console)) {
            List<LocalServer> servers = new ServerSelector(lab.state()).servers(selected.arguments());
            lab.wipe(servers);
            LabOutput.printServers(console, "Deleted the store of", servers, "");
        }
        return ExitCode.OK;
    }
}

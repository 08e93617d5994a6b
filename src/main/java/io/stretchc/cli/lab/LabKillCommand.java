package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.ServerSelector;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stretchc lab kill}: kills servers. */
@Command(
        name = "kill",
        description = "Kill servers (SIGKILL), and keep their stores.",
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {"  stretchc lab kill us", "  stretchc lab kill us_1,us_2"})
final class LabKillCommand extends AbstractCommand {
    @Mixin
    private final LabServerArguments arguments = new LabServerArguments();

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        SelectedLab selected = arguments.select(console);
        try (Lab lab = selected.open(console)) {
            List<LocalServer> servers = new ServerSelector(lab.state()).serversAndStandbys(selected.arguments());
            LabOutput.printServers(console, "Killed", Processes.kill(servers), "None of these servers is running.");
        }
        return ExitCode.OK;
    }
}

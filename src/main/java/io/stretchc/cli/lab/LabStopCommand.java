package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.ServerSelector;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc lab stop}: stops servers in lame duck mode. */
@Command(
        name = "stop",
        description = {
            "Stop servers gracefully, in lame duck mode.",
            "They transfer their leaderships and close their client connections first."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc lab stop us_1")
final class LabStopCommand extends AbstractCommand {
    @Mixin
    private final LabServerArguments arguments = new LabServerArguments();

    @Option(
            names = "--timeout",
            paramLabel = "S",
            description = "Timeout in seconds (default: 180). Closing client connections can take two minutes.")
    private int timeoutSeconds = 180;

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        SelectedLab selected = arguments.select(console);
        try (Lab lab = selected.open(console)) {
            List<LocalServer> servers = new ServerSelector(lab.state()).serversAndStandbys(selected.arguments());
            LabOutput.printServers(
                    console,
                    "Stopped",
                    Processes.stopInLameDuckMode(servers, Duration.ofSeconds(timeoutSeconds)),
                    "None of these servers is running.");
        }
        return ExitCode.OK;
    }
}

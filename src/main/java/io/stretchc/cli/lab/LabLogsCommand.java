package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabState;
import io.stretchc.lab.process.ServerSelector;
import io.stretchc.platform.text.Messages;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc lab logs}: prints the last log lines of servers. */
@Command(
        name = "logs",
        description = "Print the last log lines of a lab's servers.",
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc lab logs us_1 --lines 50")
final class LabLogsCommand extends AbstractCommand {

    @Parameters(
            arity = "0..*",
            paramLabel = "[TARGET...]",
            hideParamSyntax = true,
            description = "Servers or sites (default: all).")
    private List<String> arguments = List.of();

    @Mixin
    private final LabSelection selection = new LabSelection();

    @Option(names = "--lines", paramLabel = "N", description = "Lines per server (default: 20).")
    private int lines = 20;

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        OptionChecks.requireAtLeast("--lines", lines, 1);
        SelectedLab selected = selection.select(console, arguments);
        LabState lab = selected.state();
        List<LocalServer> servers = selected.arguments().isEmpty()
                ? lab.servers()
                : new ServerSelector(lab).serversAndStandbys(selected.arguments());
        for (LocalServer server : servers) {
            List<String> log = Lab.tailLog(server, lines);
            if (!log.isEmpty()) {
                console.println("== " + server.name() + " (" + server.role().title() + "), " + server.log());
                log.forEach(l -> console.println(Messages.sanitizeSentence(l)));
            }
        }
        return ExitCode.OK;
    }
}

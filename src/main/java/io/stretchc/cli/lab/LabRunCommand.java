package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.ServerSelector;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stretchc lab run}: starts standby servers. */
@Command(
        name = "run",
        description = {
            "Start a standby server: arbiter, stand-in or replacement.",
            "A stand-in cannot start while the server with the same name is running."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {"  stretchc lab run arbiter emea_4", "  stretchc lab run replacement us_1.1"})
final class LabRunCommand extends AbstractCommand {

    @Mixin
    private final LabSelection selection = new LabSelection();

    @Parameters(
            arity = "2..*",
            paramLabel = "ROLE NAME...",
            hideParamSyntax = true,
            description = "The role (arbiter, stand-in or replacement), then names from the topology.")
    private List<String> arguments;

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        SelectedLab selected = selection.select(console, arguments);
        List<String> roleAndNames = selected.arguments();
        try (Lab lab = selected.open(console)) {
            Role role = parseRole(roleAndNames.get(0));
            var servers = new ArrayList<LocalServer>();
            for (String name : roleAndNames.subList(1, roleAndNames.size())) {
                servers.add(new ServerSelector(lab.state()).standby(role, name));
            }
            LabOutput.printServers(console, "Started", lab.start(servers), "These servers are already running.");
        }
        return ExitCode.OK;
    }

    private static Role parseRole(String argument) throws LocalServerException {
        return Stream.of(Role.ARBITER, Role.STAND_IN, Role.REPLACEMENT)
                .filter(role -> role.title().equals(argument))
                .findFirst()
                .orElseThrow(() -> LocalServerException.invalid(
                        "invalid role " + Messages.quote(argument) + ": expected arbiter, stand-in or replacement"));
    }
}

package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stretchc lab down}: stops all servers of a lab and deletes it. */
@Command(
        name = "down",
        description = "Stop a lab, and delete its data, configurations and networks.",
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc lab down")
final class LabDownCommand extends AbstractCommand {

    @Mixin
    private final LabSelection selection = new LabSelection();

    @Parameters(
            arity = "0..1",
            paramLabel = "[TOPOLOGY]",
            hideParamSyntax = true,
            description = "Topology file that selects the lab.")
    private List<String> arguments = List.of();

    /** Also removes a named lab whose state file is damaged or missing; its directory identifies its processes. */
    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        try (Lab lab = selection.selectWithoutTargets(console, arguments).open(console)) {
            int endedProcesses = lab.down();
            console.println(describeRemoval(lab.state().name(), endedProcesses));
            return ExitCode.OK;
        } catch (LocalServerException e) {
            Optional<LabName> name = selection.labName().flatMap(LabName::parse);
            LabHome home = LabHome.of(console.environment());
            if (name.isEmpty() || !home.exists(name.get()) || hasReadableState(home, name.get())) {
                throw e;
            }
            console.println(describeRemoval(name.get(), home.forceRemove(name.get()))
                    + " Its state file was missing or corrupt.");
            return ExitCode.OK;
        }
    }

    private static String describeRemoval(LabName name, int stoppedServers) {
        return "Removed lab " + name + ": stopped " + Messages.formatCount(stoppedServers, "server")
                + " and deleted its data.";
    }

    private static boolean hasReadableState(LabHome home, LabName name) {
        try {
            return home.find(name).isPresent();
        } catch (LocalServerException e) {
            return false;
        }
    }
}

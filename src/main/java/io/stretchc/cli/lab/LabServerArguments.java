package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.driver.process.LocalServerException;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The arguments of the {@code lab} commands that act on servers or sites. */
final class LabServerArguments {
    @Mixin
    private final LabSelection selection = new LabSelection();

    @Parameters(
            arity = "1..*",
            paramLabel = "TARGET...",
            hideParamSyntax = true,
            description = "Servers or sites. For `kill` and `stop`, a site includes its running standby servers.")
    private List<String> arguments;

    SelectedLab select(Console console) throws LocalServerException {
        return selection.select(console, arguments);
    }
}

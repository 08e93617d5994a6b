package io.stretchc.cli.lab;

import io.stretchc.application.lab.LabCatalog;
import io.stretchc.application.lab.LabView;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ViewFormat;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.LabState;
import io.stretchc.platform.text.Messages;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc lab status}: lists labs and their processes. */
@Command(
        name = "status",
        description = {
            "List the labs on this machine, and their servers.",
            "For the health of a lab's cluster, run `stretchc status TOPOLOGY`."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc lab status")
final class LabStatusCommand extends AbstractCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "[TOPOLOGY]",
            hideParamSyntax = true,
            description = "Topology file that selects the lab.")
    private List<String> arguments = List.of();

    @Mixin
    private final LabSelection selection = new LabSelection();

    @Option(names = "--format", paramLabel = "F", description = "Output format: text or json (default: text).")
    private ViewFormat format = ViewFormat.text;

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        LabCatalog catalog = LabCatalog.of(console.environment());
        List<LabState> shown = selection.labName().isPresent() || !arguments.isEmpty()
                ? List.of(selection.selectWithoutTargets(console, arguments).state())
                : catalog.home().all();
        format.print(console, () -> LabView.json(shown), screen -> LabView.text(shown, screen));
        catalog.home().findProblems().forEach(problem -> console.say("Warning: " + Messages.toOneLine(problem)));
        return ExitCode.OK;
    }
}

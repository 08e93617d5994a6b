package io.stretchc.cli;

import io.stretchc.application.lab.LabCatalog;
import io.stretchc.application.lab.LabView;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.LabState;
import java.util.List;

/** {@code stretchc lab status}: the processes of labs. */
final class LabStatusCommand extends Command {
    final String help = says("""
            List the labs of this machine with their processes, or one lab if it is named.

            For the state of the cluster, use `stretchc status TOPOLOGY`.

              stretchc lab status
            """);
    private final Value<List<String>> topology = arguments("0..1", "[TOPOLOGY]", "Topology of the lab.");
    private final LabSelection selection = with(new LabSelection());
    private final Value<ViewFormat> format = option("--format F", "text or json.", ViewFormat.text);

    @Override
    ExitCode run(Console console) throws LocalServerException {
        LabCatalog labs = LabCatalog.of(console.environment());
        List<LabState> shown = selection.name().isPresent() || !topology.get().isEmpty()
                ? List.of(selection.only(labs, topology.get()))
                : labs.home().all();
        format.get().print(console, () -> LabView.json(shown), screen -> LabView.text(shown, screen));
        labs.home().broken().forEach(b -> console.say("stretchc: " + b));
        return ExitCode.OK;
    }
}

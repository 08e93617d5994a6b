package io.stretchc.cli;

import io.stretchc.application.lab.LabCatalog;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabState;
import io.stretchc.lab.process.Targets;
import io.stretchc.language.diag.Messages;
import java.util.ArrayList;
import java.util.List;

/** {@code stretchc lab logs}: the logs of servers. */
final class LabLogsCommand extends Command {
    final String help = says("""
            Print the last log lines of servers of a lab; of all servers if none is named.

              stretchc lab logs us_1 --lines 50
            """);
    private final Value<List<String>> targets = arguments("0..*", "[TARGET...]", "Servers or sites.");
    private final LabSelection selection = with(new LabSelection());
    private final Value<Integer> lines = option("--lines N", "Number of lines for each server (default: 20).", 20);

    @Override
    ExitCode run(Console console) throws LocalServerException {
        atLeast(1, lines);
        LabCatalog labs = LabCatalog.of(console.environment());
        var named = new ArrayList<>(targets.get());
        LabState lab = selection.select(labs, named);
        List<LocalServer> servers = named.isEmpty() ? lab.servers() : new Targets(lab).everything(named);
        for (LocalServer server : servers) {
            List<String> log = Lab.log(server, lines.get());
            if (!log.isEmpty()) {
                console.println("== " + server.name() + " (" + server.role().title() + "), " + server.log());
                log.forEach(l -> console.println(Messages.sentence(l)));
            }
        }
        return ExitCode.OK;
    }
}

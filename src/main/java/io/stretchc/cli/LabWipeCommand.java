package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.Targets;
import java.util.List;

/** {@code stretchc lab wipe}: deletes the stores of servers. */
final class LabWipeCommand extends LabAction {
    final String help = says("""
            Delete the stores of servers, as if they got new disks. Refuses while they run.

              stretchc lab wipe us_1   # after `stretchc lab kill us_1`
            """);

    @Override
    void act(Console console, Lab lab, List<String> named) throws LocalServerException {
        List<LocalServer> servers = new Targets(lab.state()).servers(named);
        lab.wipe(servers);
        say(console, "wiped", servers, "");
    }
}

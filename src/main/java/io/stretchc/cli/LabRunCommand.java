package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.Targets;
import io.stretchc.language.diag.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** {@code stretchc lab run}: starts reserves. */
final class LabRunCommand extends LabAction {
    final String help = says("""
            Start an arbiter, stand-in or replacement of the topology.

            Refuses a stand-in while the server with the same name still runs.

              stretchc lab run arbiter emea_4
              stretchc lab run replacement us_1.1
            """);

    LabRunCommand() {
        super("2..*", "ROLE NAME...", "arbiter, stand-in or replacement, and its name in the topology.");
    }

    @Override
    void act(Console console, Lab lab, List<String> named) throws LocalServerException {
        Role role = Stream.of(Role.ARBITER, Role.STAND_IN, Role.REPLACEMENT)
                .filter(r -> r.title().equals(named.get(0)))
                .findFirst()
                .orElseThrow(() -> LocalServerException.invalid(Messages.of(named.get(0))
                        + " is not a role that `lab run` can start; those are arbiter, stand-in and replacement."));
        var servers = new ArrayList<LocalServer>();
        for (String name : named.subList(1, named.size())) {
            servers.add(new Targets(lab.state()).reserve(role, name));
        }
        say(console, "started", lab.start(servers), "all of them are running already");
    }
}

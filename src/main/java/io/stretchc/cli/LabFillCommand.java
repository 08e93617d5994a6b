package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.Targets;
import java.util.List;

/** {@code stretchc lab fill}: fills the disks of servers. */
final class LabFillCommand extends LabAction {
    final String help = says("""
            Move the stores of servers to disks that are almost full. Refuses while they run; needs Linux and root.

              stretchc lab fill us_1          # after `stretchc lab kill us_1`
              stretchc lab fill --undo us_1   # the same, before `stretchc lab start us_1`
            """);
    private final Value<Boolean> undo = flag("--undo", "Move them back to a disk with room; nothing is deleted.");

    @Override
    void act(Console console, Lab lab, List<String> named) throws LocalServerException {
        List<LocalServer> servers = new Targets(lab.state()).servers(named);
        lab.fill(servers, undo.get());
        say(console, undo.get() ? "with room again" : "almost full", servers, "");
    }
}

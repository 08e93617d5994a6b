package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import java.util.List;

/** {@code stretchc lab heal}: the end of a partition. */
final class LabHealCommand extends LabAction {
    final String help = says("""
            Undo all cuts that `lab partition` made.

              stretchc lab heal
            """);

    LabHealCommand() {
        super("0..1", "[TOPOLOGY]", "Topology of the lab.");
    }

    @Override
    void act(Console console, Lab lab, List<String> named) throws LocalServerException {
        console.println(lab.heal() == 0 ? "nothing was cut" : "all cuts undone");
    }
}

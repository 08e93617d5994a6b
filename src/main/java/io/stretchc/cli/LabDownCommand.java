package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabName;
import java.util.List;
import java.util.Optional;

/** {@code stretchc lab down}: the end of a lab. */
final class LabDownCommand extends LabAction {
    final String help = says("""
            End every process of a lab, and delete its stores, configurations and networks.

              stretchc lab down
            """);

    LabDownCommand() {
        super("0..1", "[TOPOLOGY]", "Topology of the lab.");
    }

    /** Also removes a lab that is named and whose state is damaged or gone: its directory shows which processes belong to it. */
    @Override
    ExitCode run(Console console) throws LocalServerException {
        try {
            return super.run(console);
        } catch (LocalServerException e) {
            Optional<LabName> name = selection.name().flatMap(LabName::parse);
            LabHome home = LabHome.of(console.environment());
            if (name.isEmpty() || !home.exists(name.get()) || intact(home, name.get())) {
                throw e;
            }
            console.println("lab " + name.get() + ": " + home.clear(name.get())
                    + " processes ended, everything deleted; its state file was not usable");
            return ExitCode.OK;
        }
    }

    private static boolean intact(LabHome home, LabName name) {
        try {
            return home.find(name).isPresent();
        } catch (LocalServerException e) {
            return false;
        }
    }

    @Override
    void act(Console console, Lab lab, List<String> named) throws LocalServerException {
        int ended = lab.down();
        console.println("lab " + lab.state().name() + ": " + ended + " processes ended, everything deleted");
    }
}

package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabState;
import java.util.List;

/**
 * The lab that a {@code lab} command works on.
 *
 * @param arguments the positional arguments of the command, without the topology file that selected the lab
 */
record SelectedLab(LabHome home, LabState state, List<String> arguments) {
    /** Opens the lab for a change. It stays locked until it is closed. */
    Lab open(Console console) throws LocalServerException {
        Lab lab = Lab.open(home, state.name(), console.environment());
        console.showActivity("Updating the lab");
        return lab;
    }
}

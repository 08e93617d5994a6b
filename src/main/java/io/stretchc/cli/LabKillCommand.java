package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.Targets;
import java.util.List;

/** {@code stretchc lab kill}: kills servers. */
final class LabKillCommand extends LabAction {
    final String help = says("""
            Kill servers at once (SIGKILL), as a power cut would. Their stores stay.

              stretchc lab kill us
              stretchc lab kill us_1,us_2
            """);

    @Override
    void act(Console console, Lab lab, List<String> named) throws LocalServerException {
        say(console, "killed", Processes.kill(new Targets(lab.state()).everything(named)), "none of them was running");
    }
}

package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.Targets;
import java.time.Duration;
import java.util.List;

/** {@code stretchc lab stop}: stops servers in lame duck mode. */
final class LabStopCommand extends LabAction {
    final String help = says("""
            Stop servers in lame duck mode: they hand over what they lead and close their client connections.

              stretchc lab stop us_1
            """);
    private final Value<Integer> timeout = option("--timeout S", """
            Seconds to wait at most (default: 180); closing client connections can take two minutes.""", 180);

    @Override
    void act(Console console, Lab lab, List<String> named) throws LocalServerException {
        List<LocalServer> servers = new Targets(lab.state()).everything(named);
        say(console, "stopped", Processes.stop(servers, Duration.ofSeconds(timeout.get())), "none of them was running");
    }
}

package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.driver.process.LocalServer;
import java.util.List;
import java.util.stream.Collectors;

/** Reports which servers a {@code lab} command has changed. */
final class LabOutput {
    private LabOutput() {}

    /** Prints a line such as {@code Killed us_1, us_2}, or the other message if there are no servers. */
    static void printServers(Console console, String label, List<LocalServer> servers, String messageIfNone) {
        console.println(servers.isEmpty() ? messageIfNone : label + " " + joinNames(servers));
    }

    static String joinNames(List<LocalServer> servers) {
        return servers.stream().map(server -> server.name().text()).collect(Collectors.joining(", "));
    }
}

package io.stretchc.cli;

import io.stretchc.application.boot.BootRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.nats.CredentialsException;
import org.jspecify.annotations.Nullable;

/** {@code stretchc ok-to-start}: whether a server may start after a boot. */
final class OkToStartCommand extends Command {
    final String help = says("""
            Say whether a stopped server is still a member of its cluster, and so may start after a boot.

            Runs on the host of the server, and changes nothing. Exits with code 0 for yes, 3 if there is no evidence
            yet, 4 if the server was replaced or removed, and 6 if the cluster cannot be queried. Finds credentials like
            `observe`.

              stretchc ok-to-start /etc/nats/servers/us_1.conf /etc/nats/topology.yaml
            """);
    private final Value<String> config = argument("CONFIG", "The configuration file with which the server starts.");
    private final Value<@Nullable String> given = optional("TOPOLOGY", "Topology file (default: $STRETCHC_TOPOLOGY).");
    private final ConnectionOptions connection = with(new ConnectionOptions());

    @Override
    ExitCode run(Console console) throws ConfException, CredentialsException {
        String file = topology(given.get(), connection, console);
        return new BootRun(console, connection.connection(), TopologyLoader.read(console, file, null))
                .run(config.get());
    }
}

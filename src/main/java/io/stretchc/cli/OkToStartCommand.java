package io.stretchc.cli;

import io.stretchc.application.boot.BootRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.nats.CredentialsException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stretchc ok-to-start}: checks whether a server may start after its host has booted. */
@Command(
        name = "ok-to-start",
        description = {
            "Say whether a stopped server is still a member of its cluster, and so may start after a" + " boot.",
            "Runs on the host of the server, and changes nothing. Exits with code 0 for yes, 3 if there"
                    + " is no evidence yet, 4 if the server was replaced or removed, and 6 if the cluster cannot"
                    + " be queried. Finds credentials like `observe`."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc ok-to-start /etc/nats/servers/us_1.conf /etc/nats/topology.yaml")
final class OkToStartCommand extends AbstractCommand {

    @Parameters(
            index = "0",
            paramLabel = "CONFIG",
            description = "The configuration file with which the server starts.")
    private String configFile;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TOPOLOGY",
            description = "Topology file (default: $STRETCHC_TOPOLOGY).")
    private @Nullable String topologyFile;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    ExitCode run(Console console) throws ConfException, CredentialsException {
        String file = connectionOptions.chooseTopologyFile(console, topologyFile);
        return new BootRun(console, connectionOptions.connection(), TopologyLoader.read(console, file, null))
                .run(configFile);
    }
}

package io.stretchc.cli.status;

import io.stretchc.application.boot.BootRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ConnectionOptions;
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
            "Check whether a stopped server may start, for example after its host has booted.",
            "Makes no changes. Run it on the server's host. Exits with code 0 if the server is still a member"
                    + " of its cluster, 3 if that cannot be determined yet, 4 if it was replaced or removed,"
                    + " and 6 if the cluster is unreachable."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc ok-to-start /etc/nats/servers/us_1.conf /etc/nats/topology.yaml")
public final class OkToStartCommand extends AbstractCommand {

    @Parameters(index = "0", paramLabel = "CONFIG", description = "The server's configuration file.")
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
    protected ExitCode run(Console console) throws ConfException, CredentialsException {
        String file = connectionOptions.chooseTopologyFile(console, topologyFile);
        return BootRun.prepare(console, connectionOptions.connection(), file, configFile)
                .run(configFile);
    }
}

package io.stretchc.cli;

import io.stretchc.application.importer.ImportRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code stretchc import}: a topology from the configurations of running servers. */
final class ImportCommand extends Command {
    final String help = says("""
            Make a topology from the configurations of running servers, or from a live cluster.

            Files that the configurations include are read too. A live cluster does not report users, secrets
            and certificates; the command lists what you must complete.

            The topology holds no secrets. Those of the files go into files of their own, which the new
            configurations include: so the servers take these by a reload. Settings that the topology does not
            reproduce are listed with file and line, and the exit code is 3.

              stretchc import /etc/nats/nats.conf --output topology.yaml
              stretchc import n1.conf n2.conf n3.conf --output topology.yaml --secrets secrets
              stretchc import values.yaml --cluster shop-nats   # of the Helm release `shop`, whose pods are `shop-nats-0`, ...
              stretchc import configs/ --cluster ORDERS   # a directory with files of several clusters
              stretchc import configs/ --context admin   # with the streams of the live cluster
              stretchc import --context admin   # without any file
            """);
    private final Value<List<String>> files = arguments("0..*", "[FILE...]", """
            Configurations of all servers, or directories with them. A ConfigMap, the values of the official Helm chart,
            a compose file, or a unit of systemd will do, too.""");
    private final Value<String> output =
            option("-o, --output FILE", "File to write; it must not exist (default: standard output).", "-");
    private final Value<@Nullable String> secrets = text("--secrets DIR", """
            Write the secrets of the files into this new directory, for the hosts of the servers. Keep it out of version
            control.""");
    private final Value<@Nullable String> cluster = text("--cluster NAME", "Take only the servers of this cluster.");
    private final Value<@Nullable ServerVersion> version = parsed("--server-version V", """
            Version of nats-server that runs, which the files do not say (default: that of the snapshot, or
            2.12.15).""", new VersionOption());
    private final Value<@Nullable String> snapshot =
            text("--snapshot FILE", "Use a snapshot of `observe` instead of a live cluster.");
    private final ConnectionOptions connection = with(new ConnectionOptions());

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException {
        var run = new ImportRun(console);
        var login = connection.connection();
        return run.run(files.get(), cluster.get(), version.get(), snapshot.get(), login, output.get(), secrets.get());
    }
}

package io.stretchc.cli;

import io.stretchc.application.importer.ImportRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc import}: creates a topology from the configurations of running servers. */
@Command(
        name = "import",
        description = {
            "Make a topology from the configurations of running servers, or from a live cluster.",
            "Files that the configurations include are read too. A live cluster does not report users,"
                    + " secrets and certificates; the command lists what you must complete.",
            "The topology holds no secrets. Those of the files go into files of their own, which the"
                    + " new configurations include: so the servers take these by a reload. Settings that the"
                    + " topology does not reproduce are listed with file and line, and the exit code is 3."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc import /etc/nats/nats.conf --output topology.yaml",
            "  stretchc import n1.conf n2.conf n3.conf --output topology.yaml --secrets secrets",
            "  stretchc import values.yaml --cluster shop-nats   # of the Helm release `shop`, whose pods are"
                    + " `shop-nats-0`, ...",
            "  stretchc import configs/ --cluster ORDERS   # a directory with files of several clusters",
            "  stretchc import configs/ --context admin   # with the streams of the live cluster",
            "  stretchc import --context admin   # without any file"
        })
final class ImportCommand extends AbstractCommand {

    @Parameters(
            arity = "0..*",
            paramLabel = "[FILE...]",
            hideParamSyntax = true,
            description = "Configurations of all servers, or directories with them. A ConfigMap, the values of the"
                    + " official Helm chart, a compose file, or a unit of systemd will do, too.")
    private List<String> configFiles = List.of();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "File to write; it must not exist (default: standard output).")
    private String outputFile = "-";

    @Option(
            names = "--secrets",
            paramLabel = "DIR",
            description = "Write the secrets of the files into this new directory, for the hosts of the servers. Keep"
                    + " it out of version control.")
    private @Nullable String secretsDirectory;

    @Option(names = "--cluster", paramLabel = "NAME", description = "Take only the servers of this cluster.")
    private @Nullable String cluster;

    @Option(
            names = "--server-version",
            paramLabel = "V",
            converter = VersionConverter.class,
            description = "Version of nats-server that runs, which the files do not say (default: that of the"
                    + " snapshot, or 2.12.15).")
    private @Nullable ServerVersion version;

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "Use a snapshot of `observe` instead of a live cluster.")
    private @Nullable String snapshotFile;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException {
        return new ImportRun(console)
                .run(
                        configFiles,
                        cluster,
                        version,
                        snapshotFile,
                        connectionOptions.connection(),
                        outputFile,
                        secretsDirectory);
    }
}

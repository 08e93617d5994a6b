package io.stretchc.cli.topology;

import io.stretchc.application.importer.ImportRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.importer.deployment.ReleaseNaming;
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
            "Create a topology from existing server configurations, or from a live cluster.",
            "Clusters that gateways connect become one topology. Included files are read too. A live cluster does not report users, secrets or certificates, so the command lists what you must add.",
            "Secrets are not written to the topology. They go into separate files that the compiled configurations include, so a reload is enough to switch over.",
            "Exits with code 3 if the topology does not reproduce a setting, or if a part of the input could not be compared, and lists each with its file and line."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc import /etc/nats/nats.conf --output topology.yaml",
            "  stretchc import n1.conf n2.conf n3.conf --output topology.yaml --secrets secrets",
            "  stretchc import values.yaml --cluster shop-nats   # Helm values; the pods are shop-nats-0, ...",
            "  stretchc import configs/ --cluster ORDERS   # select one of several clusters",
            "  stretchc import configs/ --context admin   # add the streams of the live cluster",
            "  stretchc import orders.json nack/ --account SHOP   # only streams and consumers",
            "  stretchc import --context admin    # from the live cluster only"
        })
public final class ImportCommand extends AbstractCommand {

    @Parameters(
            arity = "0..*",
            paramLabel = "[FILE...]",
            hideParamSyntax = true,
            description =
                    "The configuration files of all servers, or directories that contain them. Also accepts Kubernetes manifests, values of the official Helm chart, Compose files, systemd units, and streams and consumers as JSON of the nats CLI or as NACK resources. Helm values and Compose files are merged in the given order.")
    private List<String> configFiles = List.of();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write the topology to this new file (default: standard output).")
    private String outputFile = "-";

    @Option(
            names = "--secrets",
            paramLabel = "DIR",
            description =
                    "Write the extracted secrets to this new directory. Copy it to the server hosts, and keep it out of version control.")
    private @Nullable String secretsDirectory;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "Import only this cluster, or this standalone server.")
    private @Nullable String cluster;

    @Option(
            names = "--helm-release",
            paramLabel = "NAME",
            description =
                    "The name of the Helm release, from which the pods get their names (default: that of --cluster).")
    private @Nullable String helmRelease;

    @Option(
            names = "--account",
            paramLabel = "NAME",
            description = "The account of the streams that files define (default: the only account with JetStream).")
    private @Nullable String account;

    @Option(
            names = "--server-version",
            paramLabel = "V",
            converter = VersionConverter.class,
            description = "The nats-server version in use (default: the observed version, or 2.12.15).")
    private @Nullable ServerVersion version;

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "Read a snapshot from `observe` instead of the live cluster.")
    private @Nullable String snapshotFile;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    protected ExitCode run(Console console) throws QueryFault, CredentialsException {
        return new ImportRun(console)
                .run(
                        configFiles,
                        new ReleaseNaming(helmRelease, cluster, null),
                        account,
                        version,
                        snapshotFile,
                        connectionOptions.connection(),
                        outputFile,
                        secretsDirectory);
    }
}

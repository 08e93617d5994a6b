package io.stretchc.cli.backup;

import io.stretchc.application.backup.BackupPruning;
import io.stretchc.application.backup.BackupRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cli.common.ViewFormat;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.CredentialsException;
import io.stretchc.render.backup.BackupView;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc backup}: backs up the streams of a live cluster to a directory. */
@Command(
        name = "backup",
        description = {
            "Back up streams and their consumers, in the format of the nats CLI, with checksums.",
            "Each backup goes to DIR/ACCOUNT/STREAM, and can be restored with `stretchc restore-stream` or"
                    + " `nats stream restore`. A failed run leaves no partial backup: run it again to resume."
                    + " Unchanged streams are skipped.",
            "Exits with code 3 if a stream or consumer could not be backed up, for example because it has no leader."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc backup topologies/stretch.yaml --out backups/monday",
            "  stretchc backup topologies/stretch.yaml --out backups/orders --account acc1 --stream foo"
        })
public final class BackupCommand extends AbstractCommand {
    private static final int MAX_MEGABYTES_IN_FLIGHT = 64;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TOPOLOGY",
            description = "Topology file, used to find servers and credentials.")
    private @Nullable String topologyFile;

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Directory to write the backups to.")
    private String backupDirectory;

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "Back up only this account; repeatable.")
    private List<String> accounts = List.of();

    @Option(names = "--stream", paramLabel = "STREAM", description = "Back up only streams with this name; repeatable.")
    private List<String> streams = List.of();

    @Option(
            names = "--prune",
            description =
                    "Delete the backups in DIR of streams that no longer exist and that the topology does not declare.")
    private boolean prune;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description = "Number of streams to transfer in parallel, 1 to 16 (default: 2).")
    private int parallelism = 2;

    @Option(names = "--chunk", paramLabel = "KB", description = "Chunk size in kilobytes, 1 to 1024 (default: 128).")
    private int chunkKilobytes = 128;

    @Option(
            names = "--window",
            paramLabel = "MB",
            description = "Megabytes in flight per stream, 1 to 32 (default: 8).")
    private int windowMegabytes = 8;

    @Option(names = "--format", paramLabel = "FORMAT", description = "Output format: text (default) or json.")
    private ViewFormat format = ViewFormat.text;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    protected ExitCode run(Console console) throws QueryFault, CredentialsException, BackupException {
        console.keepShowingActivity("Backing up");
        OptionChecks.requireInRange("--parallel", parallelism, 1, 16);
        OptionChecks.requireInRange("--chunk", chunkKilobytes, 1, 1024);
        OptionChecks.requireInRange("--window", windowMegabytes, 1, 32);
        if (parallelism * windowMegabytes > MAX_MEGABYTES_IN_FLIGHT) {
            throw new UsageException("`--parallel` times `--window` must not exceed " + MAX_MEGABYTES_IN_FLIGHT
                    + "\n\nTheir product is the number of megabytes buffered in memory.");
        }
        if (prune && (topologyFile == null || !streams.isEmpty())) {
            throw new UsageException("`--prune` needs a topology, and cannot be used with `--stream`");
        }
        ResolvedTopology topology = readOptionalTopology(console, topologyFile);
        ClusterConnectionSettings credentials = connectionOptions.connection().findCredentials(console, topology);
        ClusterSnapshot snapshot;
        try (var live = LiveCluster.connect(console.clock(), credentials)) {
            snapshot = live.observe(LiveCluster.expected(topology));
        }
        try (var connections = new LiveAccounts(credentials)) {
            var run = new BackupRun(
                    console, backupDirectory, parallelism, chunkKilobytes * 1024, windowMegabytes * 1024 * 1024);
            BackupView view = run.backUp(snapshot, connections, accounts, streams);
            format.print(console, view::renderJson, screen -> view.renderText());
            if (prune && topology != null) {
                new BackupPruning(console, topology, snapshot, connections).prune(backupDirectory, accounts);
            }
            return view.isComplete() ? ExitCode.OK : ExitCode.DIFFERENT;
        }
    }
}

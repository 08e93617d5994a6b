package io.stretchc.cli;

import io.stretchc.application.backup.BackupRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.CredentialsException;
import io.stretchc.render.BackupView;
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
            "Back up streams of a live cluster with their consumers, in the format of the nats CLI,"
                    + " with checksums.",
            "DIR gets a directory for each account, with one for each stream, which `nats stream"
                    + " restore` and `stretchc restore-stream` can read. A backup is complete or does not exist."
                    + " The same command again continues where it stopped, and skips streams that did not change."
                    + " Streams and consumers without a leader are listed, and the command then exits with code 3."
                    + " Finds credentials like `observe`."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc backup topologies/stretch.yaml --out backups/monday",
            "  stretchc backup topologies/stretch.yaml --out backups/orders --account acc1 --stream foo"
        })
final class BackupCommand extends AbstractCommand {
    private static final int MAX_MEGABYTES_IN_FLIGHT = 64;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TOPOLOGY",
            description = "Topology file, which names contexts to log in with.")
    private @Nullable String topologyFile;

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Directory of the backups.")
    private String backupDirectory;

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "Only streams of this account; may be repeated.")
    private List<String> accounts = List.of();

    @Option(names = "--stream", paramLabel = "STREAM", description = "Only streams with this name; may be repeated.")
    private List<String> streams = List.of();

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description = "How many streams at the same time, 1 to 16 (default: 2).")
    private int parallelism = 2;

    @Option(names = "--chunk", paramLabel = "KB", description = "Kilobytes per message, 1 to 1024 (default: 128).")
    private int chunkKilobytes = 128;

    @Option(
            names = "--window",
            paramLabel = "MB",
            description = "Megabytes in flight per stream, 1 to 32 (default: 8).")
    private int windowMegabytes = 8;

    @Option(names = "--format", paramLabel = "FORMAT", description = "text (default) or json.")
    private ViewFormat format = ViewFormat.text;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException, BackupException {
        OptionChecks.requireInRange("--parallel", parallelism, 1, 16);
        OptionChecks.requireInRange("--chunk", chunkKilobytes, 1, 1024);
        OptionChecks.requireInRange("--window", windowMegabytes, 1, 32);
        if (parallelism * windowMegabytes > MAX_MEGABYTES_IN_FLIGHT) {
            throw new UsageException("`--parallel` times `--window` must be " + MAX_MEGABYTES_IN_FLIGHT
                    + " at most: that many megabytes are held in memory.");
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
            return view.isComplete() ? ExitCode.OK : ExitCode.DIFFERENT;
        }
    }
}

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
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.Logins;
import io.stretchc.render.BackupView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code stretchc backup}: streams of a live cluster to disk. */
final class BackupCommand extends Command {
    private static final int MOST_UNDER_WAY = 64;
    final String help = says("""
            Back up streams of a live cluster with their consumers, in the format of the nats CLI, with
            checksums.

            DIR gets a directory for each account, with one for each stream, which `nats stream restore` and
            `stretchc restore-stream` can read. A backup is complete or does not exist. The same command again
            continues where it stopped, and skips streams that did not change. Streams and consumers without a
            leader are listed, and the command then exits with code 3. Finds credentials like `observe`.

              stretchc backup topologies/stretch.yaml --out backups/monday
              stretchc backup topologies/stretch.yaml --out backups/orders --account acc1 --stream foo
            """);
    private final Value<@Nullable String> file =
            optional("TOPOLOGY", "Topology file, which names contexts to log in with.");
    private final Value<String> out = needed("--out DIR", "Directory of the backups.");
    private final Value<List<String>> accounts =
            texts("--account ACCOUNT", "Only streams of this account; may be repeated.");
    private final Value<List<String>> streams =
            texts("--stream STREAM", "Only streams with this name; may be repeated.");
    private final Value<Integer> parallel =
            option("--parallel N", "How many streams at the same time, 1 to 16 (default: 2).", 2);
    private final Value<Integer> chunk = option("--chunk KB", "Kilobytes per message, 1 to 1024 (default: 128).", 128);
    private final Value<Integer> window =
            option("--window MB", "Megabytes in flight per stream, 1 to 32 (default: 8).", 8);
    private final Value<ViewFormat> format = option("--format FORMAT", "text (default) or json.", ViewFormat.text);
    private final ConnectionOptions connection = with(new ConnectionOptions());

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException, BackupException {
        within(1, 16, parallel);
        within(1, 1024, chunk);
        within(1, 32, window);
        if (parallel.get() * window.get() > MOST_UNDER_WAY) {
            throw misuse("`--parallel` times `--window` must be " + MOST_UNDER_WAY
                    + " at most: that many megabytes are held in memory.");
        }
        ResolvedTopology topology = read(console, file.get());
        Logins logins = connection.connection().logins(console, topology);
        ClusterSnapshot seen;
        try (var live = LiveCluster.connect(console.clock(), logins)) {
            seen = live.observe(LiveCluster.expected(topology));
        }
        try (var reached = new LiveAccounts(logins)) {
            var run = new BackupRun(console, out.get(), parallel.get(), chunk.get() << 10, window.get() << 20);
            BackupView view = run.take(seen, reached, accounts.get(), streams.get());
            format.get().print(console, view::json, screen -> view.text());
            return view.complete() ? ExitCode.OK : ExitCode.DIFFERENT;
        }
    }
}

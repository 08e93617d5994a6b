package io.stretchc.cli;

import io.stretchc.application.backup.RestoreRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.nats.CredentialsException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code stretchc restore-stream}: restores streams from disk into a live cluster. */
final class RestoreStreamCommand extends Command {
    final String help = says("""
            Restore streams with their consumers from backups made by `stretchc backup` or the nats CLI.

            First reads every backup to its end. Refuses a backup that is cut off, changed or incomplete, and a
            stream that exists already, before anything is changed. Ends when each stream has a leader and all
            its replicas are current. A stream keeps its name, since nats-server cannot restore it under
            another. Finds the login like `observe`.

              stretchc restore-stream backups/monday/acc1/foo --topology topologies/stretch.yaml
              stretchc restore-stream backups/monday --account acc1 --stream foo --tag dc:2 --context admin
            """);
    private final Value<String> directory =
            argument("DIR", "Directory of one backup, or one with several backups below it.");
    private final Value<@Nullable String> topology =
            text("--topology FILE", "Topology file, which names contexts to log in with.");
    private final Value<@Nullable String> account = text("--account ACCOUNT", """
            Only backups of this account; the target account for a backup that does not name its own.""");
    private final Value<List<String>> streams =
            texts("--stream STREAM", "Only streams with this name; may be repeated.");
    private final Value<List<String>> tags =
            texts("--tag TAG", "Place the streams by this tag, instead of their own; may be repeated.");
    private final Value<@Nullable Integer> replicas =
            number("--replicas N", "Number of replicas, 1 to 5, instead of their own.");
    private final Value<Boolean> check =
            flag("--check", "Only read the backups to their end, and report what is in them.");
    private final ConnectionOptions connection = with(new ConnectionOptions());

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException, BackupException {
        within(1, 5, replicas);
        return new RestoreRun(
                        console,
                        directory.get(),
                        account.get(),
                        streams.get(),
                        tags.get(),
                        replicas.get() == null ? 0 : replicas.get(),
                        check.get(),
                        connection.connection(),
                        read(console, topology.get()))
                .run();
    }
}

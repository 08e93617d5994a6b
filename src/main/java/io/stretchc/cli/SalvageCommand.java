package io.stretchc.cli;

import io.stretchc.application.backup.SalvageRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.ServerVersion;
import org.jspecify.annotations.Nullable;

/** {@code stretchc salvage}: a stream from the store of a lost server. */
final class SalvageCommand extends Command {
    final String help = says("""
            Read a stream out of the copied store of a lost server, for messages that nobody else has.

            Writes a backup, which `stretchc restore-stream` brings into a cluster. With `--as`, the stream gets
            another name, so that it can be there beside the one that goes on. The copy is not changed. A
            nats-server of its own reads it, on this machine.

              stretchc salvage /copies/us_1 --stream foo --after 4711 --as foo_lost \\
                  --server-version 2.12.15 --out salvaged
              stretchc restore-stream salvaged --topology topologies/stretch.yaml
            """);
    private final Value<String> copy = argument("COPY", "The copied store: a directory that contains `jetstream`.");
    private final Value<String> stream = needed("--stream STREAM", "The stream to read.");
    private final Value<@Nullable String> account =
            text("--account ACCOUNT", "Its account, if several have a stream of this name.");
    private final Value<Long> after = option("--after SEQUENCE", """
            Only messages after this one, such as the last one that survivors have.""", 0L);
    private final Value<@Nullable String> name = text("--as NAME", "Another name for the stream.");
    private final Value<ServerVersion> version = add(named("--server-version V", """
            The nats-server release of the cluster; fetched if this machine does not have it.""")
            .type(Object.class)
            .converters(new VersionOption())
            .required(true));
    private final Value<String> out = needed("--out DIR", "Directory of the backup.");

    @Override
    ExitCode run(Console console) throws QueryFault, BackupException {
        atLeast(0, after);
        if (name.get() != null && !name.get().matches("[A-Za-z0-9_-]{1,255}")) {
            throw misuse("`--as` must consist of letters, digits, `_` and `-`.");
        }
        var salvage = new SalvageRun(
                console, copy.get(), account.get(), stream.get(), name.get(), after.get(), version.get(), out.get());
        return salvage.run();
    }
}

package io.stretchc.cli;

import io.stretchc.application.backup.SalvageRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.ServerVersion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc salvage}: extracts a stream from the copied store of a lost server. */
@Command(
        name = "salvage",
        description = {
            "Read a stream out of the copied store of a lost server, for messages that nobody else has.",
            "Writes a backup, which `stretchc restore-stream` brings into a cluster. With `--as`, the"
                    + " stream gets another name, so that it can be there beside the one that goes on. The copy is"
                    + " not changed. A nats-server of its own reads it, on this machine."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc salvage /copies/us_1 --stream foo --after 4711 --as foo_lost \\",
            "      --server-version 2.12.15 --out salvaged",
            "  stretchc restore-stream salvaged --topology topologies/stretch.yaml"
        })
final class SalvageCommand extends AbstractCommand {

    @Parameters(
            index = "0",
            paramLabel = "COPY",
            description = "The copied store: a directory that contains `jetstream`.")
    private String storeCopy;

    @Option(names = "--stream", paramLabel = "STREAM", required = true, description = "The stream to read.")
    private String stream;

    @Option(
            names = "--account",
            paramLabel = "ACCOUNT",
            description = "Its account, if several have a stream of this name.")
    private @Nullable String account;

    @Option(
            names = "--after",
            paramLabel = "SEQUENCE",
            description = "Only messages after this one, such as the last one that survivors have.")
    private long afterSequence = 0L;

    @Option(names = "--as", paramLabel = "NAME", description = "Another name for the stream.")
    private @Nullable String newName;

    @Option(
            names = "--server-version",
            paramLabel = "V",
            required = true,
            converter = VersionConverter.class,
            description = "The nats-server release of the cluster; fetched if this machine does not have it.")
    private ServerVersion version;

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Directory of the backup.")
    private String backupDirectory;

    @Override
    ExitCode run(Console console) throws QueryFault, BackupException {
        OptionChecks.requireAtLeast("--after", afterSequence, 0);
        if (newName != null && !newName.matches("[A-Za-z0-9_-]{1,255}")) {
            throw new UsageException("`--as` must consist of letters, digits, `_` and `-`.");
        }
        var salvage =
                new SalvageRun(console, storeCopy, account, stream, newName, afterSequence, version, backupDirectory);
        return salvage.run();
    }
}

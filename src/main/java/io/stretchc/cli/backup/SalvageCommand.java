package io.stretchc.cli.backup;

import io.stretchc.application.backup.SalvageRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cli.common.VersionConverter;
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
            "Extract a stream from a copy of a lost server's store, to recover messages that no other replica has.",
            "Writes a backup for `stretchc restore-stream`. Use --as to restore it next to the live stream, under"
                    + " another name. Runs a temporary nats-server on this machine, and does not modify the store."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc salvage /copies/us_1 --stream foo --after 4711 --as foo_lost \\",
            "      --server-version 2.12.15 --out salvaged",
            "  stretchc restore-stream salvaged --topology topologies/stretch.yaml"
        })
public final class SalvageCommand extends AbstractCommand {

    @Parameters(
            index = "0",
            paramLabel = "STORE",
            description = "Copy of the store: the directory that contains `jetstream`.")
    private String storeCopy;

    @Option(names = "--stream", paramLabel = "STREAM", required = true, description = "Stream to extract.")
    private String stream;

    @Option(
            names = "--account",
            paramLabel = "ACCOUNT",
            description = "Account of the stream, if the name is ambiguous.")
    private @Nullable String account;

    @Option(
            names = "--after",
            paramLabel = "SEQUENCE",
            description = "Extract only messages after this sequence, such as the last one on the surviving replicas.")
    private long afterSequence = 0L;

    @Option(names = "--as", paramLabel = "NAME", description = "Name of the stream in the backup.")
    private @Nullable String newName;

    @Option(
            names = "--server-version",
            paramLabel = "VERSION",
            required = true,
            converter = VersionConverter.class,
            description = "nats-server version of the cluster; downloaded if not installed.")
    private ServerVersion version;

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Directory to write the backup to.")
    private String backupDirectory;

    @Override
    protected ExitCode run(Console console) throws QueryFault, BackupException {
        OptionChecks.requireAtLeast("--after", afterSequence, 0);
        if (newName != null && !newName.matches("[A-Za-z0-9_-]{1,255}")) {
            throw new UsageException("`--as` may contain only letters, digits, `_` and `-`");
        }
        var salvage =
                new SalvageRun(console, storeCopy, account, stream, newName, afterSequence, version, backupDirectory);
        return salvage.run();
    }
}

package io.stretchc.cli;

import io.stretchc.application.backup.RestoreRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.nats.CredentialsException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc restore-stream}: restores streams from disk into a live cluster. */
@Command(
        name = "restore-stream",
        description = {
            "Restore streams with their consumers from backups made by `stretchc backup` or the nats CLI.",
            "First reads every backup to its end. Refuses a backup that is cut off, changed or"
                    + " incomplete, and a stream that exists already, before anything is changed. Ends when each"
                    + " stream has a leader and all its replicas are current. A stream keeps its name, since"
                    + " nats-server cannot restore it under another. Finds the login like `observe`."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc restore-stream backups/monday/acc1/foo --topology topologies/stretch.yaml",
            "  stretchc restore-stream backups/monday --account acc1 --stream foo --tag dc:2 --context admin"
        })
final class RestoreStreamCommand extends AbstractCommand {

    @Parameters(
            index = "0",
            paramLabel = "DIR",
            description = "Directory of one backup, or one with several backups below it.")
    private String directory;

    @Option(
            names = "--topology",
            paramLabel = "FILE",
            description = "Topology file, which names contexts to log in with.")
    private @Nullable String topologyFile;

    @Option(
            names = "--account",
            paramLabel = "ACCOUNT",
            description = "Only backups of this account; the target account for a backup that does not name its own.")
    private @Nullable String account;

    @Option(names = "--stream", paramLabel = "STREAM", description = "Only streams with this name; may be repeated.")
    private List<String> streams = List.of();

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            description = "Place the streams by this tag, instead of their own; may be repeated.")
    private List<String> tags = List.of();

    @Option(names = "--replicas", paramLabel = "N", description = "Number of replicas, 1 to 5, instead of their own.")
    private @Nullable Integer replicas;

    @Option(names = "--check", description = "Only read the backups to their end, and report what is in them.")
    private boolean checkOnly;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException, BackupException {
        OptionChecks.requireInRange("--replicas", replicas, 1, 5);
        return new RestoreRun(
                        console,
                        directory,
                        account,
                        streams,
                        tags,
                        Objects.requireNonNullElse(replicas, 0),
                        checkOnly,
                        connectionOptions.connection(),
                        readOptionalTopology(console, topologyFile))
                .run();
    }
}

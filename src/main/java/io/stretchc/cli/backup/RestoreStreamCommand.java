package io.stretchc.cli.backup;

import io.stretchc.application.backup.RestoreRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.cli.common.OptionChecks;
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
            "Restore streams and their consumers from backups of `stretchc backup` or the nats CLI.",
            "Verifies all backups first. If one is corrupt or incomplete, or another stream has its name or"
                    + " subjects, no changes are made. Waits until each stream is fully replicated. Streams keep their"
                    + " names: nats-server cannot rename them during a restore."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc restore-stream backups/monday/acc1/foo --topology topologies/stretch.yaml",
            "  stretchc restore-stream backups/monday --account acc1 --stream foo --tag dc:2 --context admin",
            "  stretchc restore-stream backups/monday --account '$G' --to-account SHOP --topology prod.yaml"
        })
public final class RestoreStreamCommand extends AbstractCommand {

    @Parameters(index = "0", paramLabel = "DIR", description = "A backup, or a directory that contains backups.")
    private String directory;

    @Option(
            names = "--topology",
            paramLabel = "FILE",
            description = "Topology file, used to find servers and credentials.")
    private @Nullable String topologyFile;

    @Option(
            names = "--account",
            paramLabel = "ACCOUNT",
            description = "Restore only this account. Also the target account for backups that do not record one.")
    private @Nullable String account;

    @Option(
            names = "--to-account",
            paramLabel = "ACCOUNT",
            description = "Restore into this account instead of the one that was backed up.")
    private @Nullable String toAccount;

    @Option(names = "--stream", paramLabel = "STREAM", description = "Restore only streams with this name; repeatable.")
    private List<String> streams = List.of();

    @Option(names = "--tag", paramLabel = "TAG", description = "Override the placement tags; repeatable.")
    private List<String> tags = List.of();

    @Option(names = "--cluster", paramLabel = "NAME", description = "Override the cluster of the placement.")
    private @Nullable String cluster;

    @Option(names = "--replicas", paramLabel = "N", description = "Override the number of replicas, 1 to 5.")
    private @Nullable Integer replicas;

    @Option(names = "--check", description = "Verify and list the backups without restoring them.")
    private boolean checkOnly;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    protected ExitCode run(Console console) throws QueryFault, CredentialsException, BackupException {
        OptionChecks.requireInRange("--replicas", replicas, 1, 5);
        return new RestoreRun(
                        console,
                        directory,
                        account,
                        toAccount,
                        streams,
                        tags,
                        cluster,
                        Objects.requireNonNullElse(replicas, 0),
                        checkOnly,
                        connectionOptions.connection(),
                        readOptionalTopology(console, topologyFile))
                .run();
    }
}

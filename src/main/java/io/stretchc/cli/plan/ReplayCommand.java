package io.stretchc.cli.plan;

import io.stretchc.application.mirroring.ReplayRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.recovery.replay.Replay;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc replay}: publishes the messages that a failback has saved to the primary. */
@Command(
        name = "replay",
        description = {
            "Publish the messages that a failback of mirrored clusters has saved to the primary, and read them back.",
            "Shows what it would do, and asks first. Messages that the primary has are not stored again, so an"
                    + " interrupted replay can be repeated. Newer values of keys and objects are kept, and named."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {"  stretchc replay prod.yaml", "  stretchc replay prod.yaml --stream APP/ORDERS --yes"})
public final class ReplayCommand extends AbstractCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TOPOLOGY",
            description = "Topology file (default: $STRETCHC_TOPOLOGY, or that of the running lab).")
    private @Nullable String topologyFile;

    @Option(
            names = "--stream",
            paramLabel = "ACCOUNT/STREAM",
            description = "Replay only the saved messages of this stream; repeatable.")
    private List<String> streams = List.of();

    @Option(names = "--yes", description = "Do not ask for approval.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Show what would be replayed, and change nothing.")
    private boolean dryRun;

    @Option(names = "--overwrite", description = "Also replace keys and objects that have newer values in the primary.")
    private boolean overwrite;

    @Option(names = "--include-expired", description = "Also publish messages whose TTL or max_age has passed.")
    private boolean includeExpired;

    @Option(names = "--allow-duplicates", description = "Also replay a stream that may then get some messages twice.")
    private boolean allowDuplicates;

    @Option(names = "--no-lock", description = "Do not take the cluster lock. Two runs at once can store duplicates.")
    private boolean noLock;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    protected ExitCode run(Console console) throws StretchcException {
        MirroredFile mirrored = connectionOptions.readMirrored(console, topologyFile, "a replay");
        var request = new ReplayRun.Request(
                streams, new Replay.Choices(overwrite, includeExpired), mode(), noLock, allowDuplicates);
        return new ReplayRun(console, connectionOptions.connection(), mirrored, request).run();
    }

    private ReplayRun.Mode mode() {
        if (dryRun) {
            return ReplayRun.Mode.DRY_RUN;
        }
        return yes ? ReplayRun.Mode.APPROVED : ReplayRun.Mode.ASK;
    }
}

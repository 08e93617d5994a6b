package io.stretchc.cli.plan;

import io.stretchc.application.mirroring.CheckpointRun;
import io.stretchc.application.mirroring.FollowedTopology;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc checkpoint}: copies to the standby of mirrored clusters what nats-server does not mirror. */
@Command(
        name = "checkpoint",
        description = {
            "Copy consumer positions, deletions and stream settings from the primary site to the standby site of"
                    + " mirrored clusters.",
            "After a failover, consumers receive again what they acknowledged since the last checkpoint, and messages"
                    + " that were deleted since reappear, so run this on a schedule. It changes only the standby, gives"
                    + " way to `apply`, and fails if a stream there accepts writes."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {"  stretchc checkpoint prod.yaml", "  stretchc checkpoint prod.yaml --every 10"})
public final class CheckpointCommand extends AbstractCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TOPOLOGY",
            description = "Topology file (default: $STRETCHC_TOPOLOGY, or that of the running lab).")
    private @Nullable String topologyFile;

    @Option(
            names = "--every",
            paramLabel = "SECONDS",
            description = "Repeat at this interval until interrupted, also after failures. Follows changes of the"
                    + " topology file. Prints only changes.")
    private @Nullable Integer intervalSeconds;

    @Option(
            names = "--confirm-deleted",
            paramLabel = "ACCOUNT/STREAM",
            description = "Also remove from this mirror the messages that its origin may have lost. They have no other"
                    + " copy. Repeatable.")
    private List<String> confirmedDeleted = List.of();

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    protected ExitCode run(Console console) throws StretchcException {
        OptionChecks.requireInRange("--every", intervalSeconds, 1, 86_400);
        if (intervalSeconds != null && !confirmedDeleted.isEmpty()) {
            throw new CommandExitException(ExitCode.USAGE, """
                    `--confirm-deleted` cannot be used with `--every`

                    That would also remove what the primary loses later. Run it once, without `--every`.""");
        }
        MirroredFile mirrored = connectionOptions.readMirrored(console, topologyFile, "a checkpoint");
        Connection connection = connectionOptions.connection();
        if (intervalSeconds == null) {
            console.say(new CheckpointRun(console, connection, mirrored).run(confirmedDeleted));
            return ExitCode.OK;
        }
        var topology = new FollowedTopology(console, mirrored);
        String previous = "";
        while (true) {
            topology.refresh().ifPresent(change -> sayWithTime(console, change));
            String result = runOrDescribeFailure(new CheckpointRun(console, connection, topology.current()));
            if (!result.equals(previous)) {
                sayWithTime(console, result);
                previous = result;
            }
            console.pause(Duration.ofSeconds(intervalSeconds));
        }
    }

    private static void sayWithTime(Console console, String text) {
        console.say(console.clock().now().truncatedTo(ChronoUnit.SECONDS) + " " + text);
    }

    private static String runOrDescribeFailure(CheckpointRun run) {
        try {
            return run.run(List.of());
        } catch (StretchcException e) {
            return "Error: " + Messages.toOneLine(e.getMessage());
        }
    }
}

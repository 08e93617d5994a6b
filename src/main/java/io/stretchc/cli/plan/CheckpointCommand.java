package io.stretchc.cli.plan;

import io.stretchc.application.mirroring.CheckpointRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.cli.common.UsageException;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc checkpoint}: saves the consumer positions of mirrored clusters in the standby. */
@Command(
        name = "checkpoint",
        description = {
            "Save the consumer positions of the primary site in the standby site of mirrored clusters.",
            "After a failover, consumers receive again what they acknowledged since the last checkpoint, so run this"
                    + " on a schedule. It changes only the standby, and gives way to `apply`."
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
            description = "Repeat at this interval until interrupted, also after failures. Prints only changes.")
    private @Nullable Integer intervalSeconds;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    protected ExitCode run(Console console) throws StretchcException {
        OptionChecks.requireInRange("--every", intervalSeconds, 1, 86_400);
        String file = connectionOptions.chooseTopologyFile(console, topologyFile);
        Optional<MirroredFile> mirrored = TopologyLoader.findMirrored(console, file);
        if (mirrored.isEmpty()) {
            TopologyLoader.read(console, file, null); // Reports the errors of the file, if that is the cause.
            throw new UsageException(
                    "a checkpoint needs a topology file with `cluster.mirroring`, and both of its sites");
        }
        var run = new CheckpointRun(console, connectionOptions.connection(), mirrored.get());
        if (intervalSeconds == null) {
            console.say(run.run());
            return ExitCode.OK;
        }
        String previous = "";
        while (true) {
            String result = runOrDescribeFailure(run);
            if (!result.equals(previous)) {
                console.say(console.clock().now().truncatedTo(ChronoUnit.SECONDS) + " " + result);
                previous = result;
            }
            console.pause(Duration.ofSeconds(intervalSeconds));
        }
    }

    private static String runOrDescribeFailure(CheckpointRun run) {
        try {
            return run.run();
        } catch (StretchcException e) {
            return "Error: " + Messages.toOneLine(e.getMessage());
        }
    }
}

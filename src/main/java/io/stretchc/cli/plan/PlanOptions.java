package io.stretchc.cli.plan;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.plan.PlanRequest;
import io.stretchc.application.session.Console;
import io.stretchc.cli.common.CompareOption;
import io.stretchc.cli.common.ConnectionOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code plan} and its subcommands share. */
final class PlanOptions {

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description =
                    "Save the plan to this file. Without it, a terminal gets only the summary, and a pipe gets the plan.")
    @Nullable
    String outputFile;

    @Option(names = "--detailed-exitcode", description = "Exit with code 3 if the plan has changes.")
    boolean detailedExitCode;

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "Plan from a snapshot saved by `observe`, instead of the live cluster.")
    @Nullable
    String snapshotFile;

    @Option(
            names = "--since",
            paramLabel = "FILE",
            description = "A snapshot from before the loss. The plan then also names lost streams and consumers"
                    + " that no server lists.")
    @Nullable
    String earlierSnapshotFile;

    @Mixin
    final CompareOption compare = new CompareOption();

    @Mixin
    final ConnectionOptions connectionOptions = new ConnectionOptions();

    /** Prepares planning for a topology with these options. */
    PlanCreator newPlanCreator(Console console, String topologyFile) {
        return new PlanCreator(console, toRequest(topologyFile));
    }

    PlanRequest toRequest(String topologyFile) {
        if (snapshotFile != null) {
            compare.rejectForSnapshot();
        }
        return new PlanRequest(
                topologyFile,
                snapshotFile,
                earlierSnapshotFile,
                compare.streams(),
                outputFile,
                detailedExitCode,
                /* isAppliedNext= */ false,
                connectionOptions.connection());
    }
}

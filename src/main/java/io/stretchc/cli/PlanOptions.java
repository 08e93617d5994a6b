package io.stretchc.cli;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.plan.PlanRequest;
import io.stretchc.application.session.Console;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code plan} and all of its scenarios share. */
final class PlanOptions {

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "Plan from a snapshot of `observe` instead of a live cluster.")
    @Nullable
    String snapshotFile;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "File for the plan (default: standard output).")
    @Nullable
    String outputFile;

    @Option(names = "--detailed-exitcode", description = "End with 3 if there is something to do.")
    boolean detailedExitCode;

    @Mixin
    final ConnectionOptions connectionOptions = new ConnectionOptions();

    /** Prepares planning for a topology with these options. */
    PlanCreator planMaking(Console console, String topologyFile) {
        return new PlanCreator(
                console,
                new PlanRequest(
                        topologyFile,
                        snapshotFile,
                        outputFile,
                        detailedExitCode,
                        /* isAppliedNext= */ false,
                        connectionOptions.connection()));
    }
}

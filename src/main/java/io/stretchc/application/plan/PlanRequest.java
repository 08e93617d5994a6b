package io.stretchc.application.plan;

import io.stretchc.application.session.Connection;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code plan} that all scenarios share.
 *
 * @param file the topology file
 * @param snapshot the snapshot file to plan from; null to observe the live cluster
 * @param since the file of a snapshot from before a loss; null if there is none
 * @param output the file to write the plan to; null for standard output
 * @param detailedExitCode whether exit code 3 reports that there is something to do
 * @param isAppliedNext whether {@code apply} runs the plan at once, so that a summary is printed instead of commands
 */
public record PlanRequest(
        String file,
        @Nullable String snapshot,
        @Nullable String since,
        List<String> compared,
        @Nullable String output,
        boolean detailedExitCode,
        boolean isAppliedNext,
        Connection connection) {
    /** Returns the request for a plan that only shows whether the live cluster needs one. */
    public static PlanRequest forCheck(Path topologyFile, Connection connection) {
        return new PlanRequest(
                topologyFile.toString(),
                /* snapshot= */ null,
                /* since= */ null,
                /* compared= */ List.of(),
                /* output= */ null,
                /* detailedExitCode= */ true,
                /* isAppliedNext= */ false,
                connection);
    }
}

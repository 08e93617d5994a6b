package io.stretchc.cli.common;

import java.util.List;
import picocli.CommandLine.Option;

/** The option that names streams whose gaps are compared, besides those that a command chooses. */
public final class CompareOption {
    /** For the description of each command that lists replicas. */
    public static final String CHANGES_HELP = "Makes no changes, apart from temporary consumers that compare replicas.";

    @Option(
            names = "--compare",
            paramLabel = "STREAM",
            description =
                    "Also compare the sequences on the live replicas of this stream (ACCOUNT/STREAM). Repeatable.")
    private List<String> streams = List.of();

    public List<String> streams() {
        return streams;
    }

    /** Rejects the option for a command that reads a snapshot file. */
    public void rejectForSnapshot() {
        if (!streams.isEmpty()) {
            throw new UsageException("--compare needs a live cluster, so it cannot be used with --snapshot");
        }
    }
}

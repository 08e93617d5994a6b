package io.stretchc.cli.common;

import java.util.List;
import picocli.CommandLine.Option;

/** The option that names streams whose gaps are compared, besides those that a command chooses. */
public final class CompareOption {
    @Option(
            names = "--compare",
            paramLabel = "STREAM",
            description =
                    "Also compare the sequences on the live replicas of this stream (ACCOUNT/STREAM). Repeatable.")
    private List<String> streams = List.of();

    public List<String> streams() {
        return streams;
    }
}

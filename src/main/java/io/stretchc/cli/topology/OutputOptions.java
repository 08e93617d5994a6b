package io.stretchc.cli.topology;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options of the commands that write configuration files. */
final class OutputOptions {

    @Option(
            names = {"-o", "--out"},
            paramLabel = "DIR",
            description = "Output directory (default: out).")
    Path directory = Path.of("out");

    @Option(
            names = "--check",
            description = "Print a diff instead of writing files. Exit with code 3 if settings in DIR are out of date.")
    boolean checkOnly;

    @Option(names = "--strict", description = "Treat warnings as errors.")
    boolean strict;
}

package io.stretchc.cli.topology;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.DiagnosticReporter;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc validate}: reports every finding about topologies in one run. */
@Command(
        name = "validate",
        description = "Check topologies for errors and fault tolerance risks.",
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc validate topologies/*.yaml --format sarif > findings.sarif")
public final class ValidateCommand extends AbstractCommand {

    @Parameters(
            arity = "1..*",
            paramLabel = "TOPOLOGY...",
            hideParamSyntax = true,
            description = "Topology files, or - for standard input.")
    private List<String> topologyFiles = List.of();

    @Option(names = "--format", paramLabel = "F", description = "Output format: text (default), json, sarif or github.")
    private DiagnosticReporter.Format format = DiagnosticReporter.Format.text;

    @Option(names = "--strict", description = "Treat warnings as errors.")
    private boolean strict;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Output directory of `compile` (default: out). --strict enforces checks added by a stretchc upgrade"
                            + " only after the next `compile` into it.")
    private Path configDirectory = Path.of("out");

    @Option(
            names = "--server-version",
            paramLabel = "V",
            converter = VersionConverter.class,
            description = "Validate against this nats-server version instead of the declared one.")
    private @Nullable ServerVersion version;

    @Override
    protected ExitCode run(Console console) {
        List<TopologyLoader.Loaded> loaded = topologyFiles.stream()
                .map(f -> TopologyLoader.load(console, f, version))
                .toList();
        var reporter = new DiagnosticReporter(strict, configDirectory);
        console.print(DiagnosticReporter.render(loaded, format, console.screen()));
        console.say(DiagnosticReporter.view(loaded).summary());
        reporter.describeExemptWarnings(loaded).ifPresent(console::say);
        return reporter.fails(loaded) ? ExitCode.INVALID : ExitCode.OK;
    }
}

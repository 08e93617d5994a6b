package io.stretchc.cli.topology;

import io.stretchc.application.plan.RecoveryPreviews;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Resources;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.compile.DriverHelmValues;
import io.stretchc.compiler.compile.HelmValues;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.platform.system.Directories;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc compile}: compiles topologies into configuration files. */
@Command(
        name = "compile",
        description = {
            "Generate the nats-server configuration of every server and standby server.",
            "Also generates survival.md, a fault tolerance report, and plans/recover-SITE.md, a preview of the"
                    + " failover from each site."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc compile topologies/stretch.yaml",
            "  stretchc compile --check   # in CI: check every file in topologies/"
        })
public final class CompileCommand extends AbstractCommand {
    private static final Path DEFAULT_DIRECTORY = Path.of("topologies");

    @Parameters(
            arity = "0..*",
            paramLabel = "[TOPOLOGY...]",
            hideParamSyntax = true,
            description = "Topology files (default: topologies/*.yaml).")
    private List<String> topologyFiles = List.of();

    @Option(
            names = "--format",
            paramLabel = "F",
            description = "conf (default), or helm for one values file per release of the NATS Helm chart.")
    private Format format = Format.conf;

    @Mixin
    private final OutputOptions outputOptions = new OutputOptions();

    /** The kind of files to write. The constants are spelled as the user types them. */
    enum Format {
        conf,
        helm
    }

    @Override
    protected ExitCode run(Console console) {
        List<String> files = topologyFiles.isEmpty() ? findDefaultTopologies() : topologyFiles;
        if (files.isEmpty()) {
            return console.fail(
                    ExitCode.USAGE,
                    "no topology found\n\nPass a topology file, put one in topologies/, or create one with `stretchc init`.");
        }
        var compiler = new ConfigCompiler(Resources.templates());
        var writer = new OutputWriter(console, outputOptions);
        if (format == Format.conf) {
            return writer.write(files, topology -> compileAll(topology, compiler), OutputWriter.Scope.ALL_FILES);
        }
        var impossible = new ArrayList<String>();
        ExitCode exitCode = writer.write(
                files, topology -> compileHelmValues(topology, compiler, impossible), OutputWriter.Scope.SOME_FILES);
        if (impossible.isEmpty()) {
            return exitCode;
        }
        return console.fail(
                ExitCode.INVALID, "the Helm chart cannot express this topology\n\n" + String.join("\n", impossible));
    }

    private static List<String> findDefaultTopologies() {
        return Directories.list(DEFAULT_DIRECTORY).stream()
                .map(Path::toString)
                .filter(file -> file.endsWith(".yaml") || file.endsWith(".yml"))
                .toList();
    }

    private static List<ConfigFile> compileAll(ResolvedTopology topology, ConfigCompiler compiler) {
        return Stream.concat(compiler.compile(topology).stream(), RecoveryPreviews.renderFiles(topology).stream())
                .toList();
    }

    /**
     * Compiles the Helm values of all clusters.
     *
     * @param impossible receives a message for each setting that the chart cannot express
     */
    private static List<ConfigFile> compileHelmValues(
            ResolvedTopology topology, ConfigCompiler compiler, List<String> impossible) {
        var files = new ArrayList<ConfigFile>();
        for (ClusterModel cluster : topology.clusters()) {
            HelmValues.Values values = DriverHelmValues.areUsedBy(topology, cluster)
                    ? new HelmValues.Values(DriverHelmValues.of(topology, cluster), List.of())
                    : HelmValues.of(cluster, compiler);
            files.addAll(values.files());
            impossible.addAll(values.obstacles());
        }
        return files;
    }
}

package io.stretchc.cli;

import io.stretchc.application.plan.RecoveryPreviews;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Resources;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigFile;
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

/** {@code stretchc compile}: topologies to configuration files. */
@Command(
        name = "compile",
        description = {
            "Write the configuration of every server, arbiter, stand-in and replacement.",
            "Beside them: survival.md, what the cluster survives; and plans/recover-SITE.md, the way"
                    + " back from the loss of each site."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc compile topologies/stretch.yaml",
            "  stretchc compile --check   # all of topologies/, in CI"
        })
final class CompileCommand extends AbstractCommand {
    private static final Path TOPOLOGIES = Path.of("topologies");

    @Parameters(
            arity = "0..*",
            paramLabel = "[TOPOLOGY...]",
            hideParamSyntax = true,
            description = "Topology files (default: topologies/*.yaml).")
    private List<String> topologyFiles = List.of();

    @Option(
            names = "--format",
            paramLabel = "F",
            description = "conf, or helm: values for the official Helm chart of NATS, a file for each release.")
    private Format format = Format.conf;

    @Mixin
    private final OutputOptions outputOptions = new OutputOptions();

    /** The files to write. */
    enum Format {
        conf,
        helm
    }

    @Override
    ExitCode run(Console console) {
        List<String> topologies = topologyFiles.isEmpty()
                ? Directories.list(TOPOLOGIES).stream()
                        .map(Path::toString)
                        .filter(f -> f.endsWith(".yaml") || f.endsWith(".yml"))
                        .toList()
                : topologyFiles;
        if (topologies.isEmpty()) {
            return console.end(ExitCode.USAGE, "no topology was given, and topologies/ contains none.");
        }
        var compiler = new ConfigCompiler(Resources.templates());
        boolean helm = format == Format.helm;
        var impossible = new ArrayList<String>();
        ExitCode code = new OutputWriter(console, outputOptions)
                .write(topologies, t -> helm ? helm(t, compiler, impossible) : whole(t, compiler), !helm);
        impossible.forEach(s -> console.say("stretchc: " + s));
        return impossible.isEmpty() ? code : ExitCode.INVALID;
    }

    private static List<ConfigFile> whole(ResolvedTopology topology, ConfigCompiler compiler) {
        return Stream.concat(compiler.compile(topology).stream(), RecoveryPreviews.files(topology).stream())
                .toList();
    }

    private static List<ConfigFile> helm(ResolvedTopology topology, ConfigCompiler compiler, List<String> impossible) {
        var files = new ArrayList<ConfigFile>();
        for (ClusterModel cluster : topology.clusters()) {
            HelmValues.Values values = HelmValues.of(cluster, compiler);
            files.addAll(values.files());
            impossible.addAll(values.impossible());
        }
        return files;
    }
}

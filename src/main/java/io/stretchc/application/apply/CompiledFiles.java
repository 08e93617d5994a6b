package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.TagsLine;
import io.stretchc.compiler.files.FileChange;
import io.stretchc.compiler.files.OutputDirectory;
import io.stretchc.compiler.files.OutputException;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.ServerName;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks that the compiled files which a plan deploys match the topology. */
final class CompiledFiles {
    private CompiledFiles() {}

    /**
     * Finds a compiled file that is older than the topology. A server would load it without any error, and the change
     * would silently not happen.
     *
     * @param out the directory of the compiled files
     * @param file the topology file
     * @param servers the servers that get a new configuration
     */
    static Optional<Path> findOutdated(Console console, String out, String file, Set<ServerName> servers) {
        if (servers.isEmpty()) {
            return Optional.empty();
        }
        ClusterModel cluster = TopologyLoader.read(console, file, null).backbone();
        var compiler = new ConfigCompiler(Resources.templates());
        var texts = new TreeMap<String, String>();
        Stream.concat(
                        compiler.servers(cluster, m -> servers.contains(m.name())).stream(),
                        Stream.of(compiler.accounts(cluster)))
                .forEach(f -> texts.put(f.path().substring(cluster.directory().length() + 1), f.text()));
        Path root = Path.of(out).resolve(cluster.directory());
        try {
            return new OutputDirectory(root, String.valueOf(Path.of(file).getFileName()))
                    .findPartialChanges(texts).stream()
                            .filter(c ->
                                    c.kind() == FileChange.Kind.CHANGE && c.affectsSettings() && !differsOnlyInTags(c))
                            .map(c -> root.resolve(c.path()))
                            .findFirst();
        } catch (OutputException e) {
            return Optional.empty(); // the driver reports an unreadable file when it needs it
        }
    }

    /** Plans write temporary tags into the compiled files, so other tags do not make a file outdated. */
    private static boolean differsOnlyInTags(FileChange change) {
        Optional<String> before = TagsLine.withTags(change.before(), List.of());
        Optional<String> after = TagsLine.withTags(change.after(), List.of());
        return before.isPresent() && after.isPresent() && FileChange.hasSameSettings(before.get(), after.get());
    }
}

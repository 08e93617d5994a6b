package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.TagsLine;
import io.stretchc.compiler.files.Change;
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

/** The compiled files that servers get while a plan is applied. */
final class CompiledFiles {
    private CompiledFiles() {}

    /**
     * A file that is older than the topology; empty if there is none. A server that gets it would read it without a fault, and
     * nothing would have changed.
     *
     * @param out the directory of the compiled files
     * @param file the topology
     * @param servers the servers that get a new configuration
     */
    static Optional<Path> outdated(Console console, String out, String file, Set<ServerName> servers) {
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
                    .changes(texts, false).stream()
                            .filter(c -> c.kind() == Change.Kind.CHANGE && c.matters() && !onlyTags(c))
                            .map(c -> root.resolve(c.path()))
                            .findFirst();
        } catch (OutputException e) {
            return Optional.empty(); // whoever reads the file says what is wrong
        }
    }

    /** Plans write the tags of servers into the compiled files. */
    private static boolean onlyTags(Change change) {
        Optional<String> before = TagsLine.changed(change.before(), List.of());
        return before.isPresent() && before.equals(TagsLine.changed(change.after(), List.of()));
    }
}

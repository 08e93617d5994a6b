package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.TagsLine;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.files.FileChange;
import io.stretchc.compiler.files.OutputDirectory;
import io.stretchc.compiler.files.OutputException;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.ConfigurationHistory;
import io.stretchc.language.topology.ServerName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The compiled files that a plan deploys.
 *
 * @param differences how those in the directory differ from the topology
 */
record CompiledFiles(OutputDirectory directory, List<FileChange> differences) {
    /**
     * Compares the files of some servers with the topology.
     *
     * @param out the directory of the compiled files
     * @param file the topology file
     * @param servers the servers that get a new configuration
     */
    static CompiledFiles read(Console console, String out, String file, Set<ServerName> servers) {
        ClusterModel cluster = TopologyLoader.read(console, file, null).backbone();
        SortedMap<String, String> texts = compile(cluster, server -> servers.contains(server.name()));
        var directory = new OutputDirectory(
                Path.of(out).resolve(cluster.directory()),
                String.valueOf(Path.of(file).getFileName()));
        try {
            return new CompiledFiles(
                    directory,
                    directory.findPartialChanges(texts).stream()
                            .filter(change -> change.kind() == FileChange.Kind.CHANGE && change.affectsSettings())
                            .toList());
        } catch (OutputException e) {
            return new CompiledFiles(directory, List.of()); // the driver reports an unreadable file when it needs it
        }
    }

    /**
     * Finds a file that is older than the topology. A server would load it without any error, and the change would
     * silently not happen.
     */
    Optional<Path> findOutdated() {
        return differences.stream()
                .filter(change -> !FileChange.hasSameSettings(
                        change.before(), Fingerprints.inText(change.before()).restrict(withCurrentTags(change))))
                .map(change -> directory.root().resolve(change.path()))
                .findFirst();
    }

    /** Adds the fingerprints to the files that lack them. No file may be outdated. */
    void addFingerprints() throws OutputException, IOException {
        var texts = new TreeMap<String, String>();
        differences.stream()
                .filter(change -> Fingerprints.inText(change.before()).isEmpty())
                .forEach(change -> texts.put(change.path(), withCurrentTags(change)));
        if (!texts.isEmpty()) {
            // A rollback restores what local processes have loaded.
            ConfigurationHistory.keepRunningBelow(
                    directory.root().toAbsolutePath().normalize());
            directory.apply(directory.findPartialChanges(texts));
        }
    }

    /**
     * Gives a directory the files of the topology as the console reads it, with the tags that they have. Only the stages of
     * a plan with intermediate configurations do this.
     */
    static void write(Console console, String out, String file, String owner) throws OutputException, IOException {
        ClusterModel cluster = TopologyLoader.read(console, file, null).backbone();
        var directory = new OutputDirectory(Path.of(out).resolve(cluster.directory()), owner);
        SortedMap<String, String> texts = compile(cluster, server -> true);
        directory.findPartialChanges(texts).stream()
                .filter(change -> change.kind() == FileChange.Kind.CHANGE && texts.containsKey(change.path()))
                .forEach(change -> texts.put(change.path(), withCurrentTags(change)));
        List<FileChange> changes = directory.findPartialChanges(texts);
        if (!changes.isEmpty()) {
            ConfigurationHistory.keepRunningBelow(
                    directory.root().toAbsolutePath().normalize());
            directory.apply(changes);
        }
    }

    private static SortedMap<String, String> compile(ClusterModel cluster, Predicate<ServerModel> servers) {
        var compiler = new ConfigCompiler(Resources.templates());
        var texts = new TreeMap<String, String>();
        Stream.concat(compiler.servers(cluster, servers).stream(), Stream.of(compiler.accounts(cluster)))
                .forEach(f -> texts.put(f.path().substring(cluster.directory().length() + 1), f.text()));
        return texts;
    }

    /** Plans write temporary tags into the compiled files, so other tags do not make a file outdated. */
    private static String withCurrentTags(FileChange change) {
        return TagsLine.withTagsOf(change.after(), change.before());
    }
}

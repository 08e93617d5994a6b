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
import io.stretchc.driver.process.ConfigurationHistory;
import io.stretchc.language.topology.ServerName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
        var compiler = new ConfigCompiler(Resources.templates());
        var texts = new TreeMap<String, String>();
        Stream.concat(
                        compiler.servers(cluster, m -> servers.contains(m.name())).stream(),
                        Stream.of(compiler.accounts(cluster)))
                .forEach(f -> texts.put(f.path().substring(cluster.directory().length() + 1), f.text()));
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

    /** Plans write temporary tags into the compiled files, so other tags do not make a file outdated. */
    private static String withCurrentTags(FileChange change) {
        return TagsLine.withTagsOf(change.after(), change.before());
    }
}

package io.stretchc.application.session;

import io.stretchc.change.baseline.InstalledState;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.process.ConfigurationHistory;
import io.stretchc.driver.process.ConfigurationHistory.Contents;
import io.stretchc.driver.process.ProcessEnvironment;
import io.stretchc.driver.process.Processes;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds what fingerprints cannot show about the servers of the process driver: other values of variables, files with
 * secrets that were replaced, and manual edits. Nothing is found for a process that this user cannot inspect.
 */
public record LiveProcesses(Console console, TopologyComparison comparison, ClusterSnapshot snapshot) {
    /** These differ from server to server, and the driver derives them. */
    private static final Set<String> URL_SETTINGS = Set.of("routes", "urls");

    /**
     * The process of a server.
     *
     * @param settings those of its file as it is now, without the values of variables
     * @param loaded when it last loaded that file
     */
    private record Running(
            CompiledServer server, ProcessHandle process, Path file, ConfBlock settings, Instant loaded) {}

    /** Returns the changes that the running servers need, as those of secrets. */
    public InstalledState read(LiveTopology topology) {
        ResolvedTopology target = topology.withCurrentNames(snapshot).topology();
        if (target.source().lifecycle().kind() != Lifecycle.Kind.PROCESS
                || topology.localCluster().isPresent()) {
            return InstalledState.UNKNOWN;
        }
        Map<Path, ProcessHandle> processes = Processes.findRunningBelow(Path.of("/"));
        var changes = new TreeMap<ServerName, List<ClassifiedChange>>();
        var loadedFiles = new ArrayList<ServerConf>();
        for (CompiledServer server : CompiledServer.compileAll(target.backbone(), comparison.compiler())) {
            find(server, processes).ifPresent(running -> {
                changes.put(
                        server.model().name(),
                        new ArrayList<>(Stream.concat(findVariables(running), findFiles(running))
                                .toList()));
                readLoaded(running).ifPresent(loadedFiles::add);
            });
        }
        new InstalledState(loadedFiles, Map.of(), List.of())
                .findManualEdits(comparison, snapshot, target)
                .forEach((server, edits) -> changes.computeIfAbsent(server, key -> new ArrayList<>())
                        .addAll(edits));
        return new InstalledState(List.of(), changes, List.of());
    }

    /** Other clusters on this machine can have the same names, but not the same address. */
    private Optional<Running> find(CompiledServer server, Map<Path, ProcessHandle> processes) {
        ServerName name = server.model().name();
        String loaded = snapshot.server(name)
                .map(ServerState::live)
                .map(ServerState.Live::configLoadTime)
                .orElse(null);
        if (loaded == null) {
            return Optional.empty();
        }
        Object address = SettingChanges.read(server.configuration(), "").get("listen");
        List<Running> found = processes.entrySet().stream()
                .filter(entry -> entry.getKey().endsWith(name + ".conf"))
                .flatMap(entry -> readPresent(entry.getKey())
                        .filter(settings -> Objects.equals(settings.get("listen"), address))
                        .map(settings -> new Running(
                                server,
                                entry.getValue(),
                                entry.getKey(),
                                settings,
                                OffsetDateTime.parse(loaded).toInstant()))
                        .stream())
                .toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    private Stream<ClassifiedChange> findVariables(Running running) {
        var names = new TreeSet<>(running.server().variables());
        running.settings().visit((parent, setting, value) -> {
            if (URL_SETTINGS.contains(setting) && value instanceof ConfBlock.UnresolvedVariable urls) {
                names.remove(urls.variable());
            }
        });
        Map<String, String> ofServer = ProcessEnvironment.of(running.process()).orElse(Map.of());
        Map<String, String> here = console.environment();
        return names.stream()
                .filter(name -> here.containsKey(name)
                        && ofServer.containsKey(name)
                        && !Objects.equals(here.get(name), ofServer.get(name)))
                .map(name -> ClassifiedChange.ofInstalled(
                        SettingChange.changed(
                                SettingChange.nameOfVariable(name), "(of the server)", "(of this command)"),
                        /* needsRestart= */ true));
    }

    private Stream<ClassifiedChange> findFiles(Running running) {
        var files = new TreeMap<String, Path>();
        running.server()
                .includes()
                .forEach(path -> files.put(
                        path, running.file().resolveSibling("..").resolve(path).normalize()));
        ProcessEnvironment.directoryOf(running.process())
                .ifPresent(directory ->
                        running.server().files().forEach(path -> files.put(path, directory.resolve(path))));
        return files.entrySet().stream()
                .filter(file -> isNewer(file.getValue(), running))
                .map(file -> ClassifiedChange.ofInstalled(
                        SettingChange.changed("file " + file.getKey(), "(as loaded)", "(modified since)"),
                        /* needsRestart= */ false));
    }

    /** No reload would catch up with a time in the future. */
    private boolean isNewer(Path file, Running running) {
        try {
            Instant modified = Files.getLastModifiedTime(file).toInstant();
            return modified.isAfter(running.loaded())
                    && snapshot.server(running.server().model().name())
                            .flatMap(ServerState::time)
                            .filter(modified::isBefore)
                            .isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    private static Optional<ConfBlock> readPresent(Path file) {
        try {
            return Optional.of(parse(file, new ConfigurationHistory(file).readPresent(), Map.of()));
        } catch (IOException | ConfException e) {
            return Optional.empty();
        }
    }

    /** Returns the files as the server has loaded them, even if {@code compile} has replaced them since. */
    private Optional<ServerConf> readLoaded(Running running) {
        try {
            Optional<Contents> loaded = new ConfigurationHistory(running.file()).findAt(running.loaded());
            return loaded.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ServerConf.of(
                            running.file().toString(), parse(running.file(), loaded.get(), console.environment())));
        } catch (IOException | ConfException e) {
            return Optional.empty();
        }
    }

    /** Like a compiled configuration, it is read without the files that it includes for their secrets. */
    private static ConfBlock parse(Path file, Contents contents, Map<String, String> environment) throws ConfException {
        return ConfReader.forCompiled(contents.accounts(), environment::get).read(file.toString(), contents.server());
    }
}

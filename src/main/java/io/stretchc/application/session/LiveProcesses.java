package io.stretchc.application.session;

import io.stretchc.change.baseline.InstalledState;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.membership.RunningStandbys;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.process.ConfigurationHistory;
import io.stretchc.driver.process.ConfigurationHistory.Contents;
import io.stretchc.driver.process.ProcessEnvironment;
import io.stretchc.driver.process.Processes;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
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
 * Finds what fingerprints cannot show about servers whose driver inspects no hosts: other values of variables, files with
 * secrets that were replaced, and manual edits. It reads the processes on this machine, and the {@link HostCopies}.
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
    private record Running(CompiledServer server, ServerProcess process, ConfBlock settings, Instant loaded) {
        Path file() {
            return process.file();
        }
    }

    /** Returns the changes that the running servers need, as those of secrets. */
    public InstalledState read(LiveTopology topology) {
        if (LiveHosts.areUsedBy(topology) || topology.localCluster().isPresent()) {
            return InstalledState.UNKNOWN;
        }
        ResolvedTopology target = RunningStandbys.withStandInsAsServers(
                topology.withCurrentNames(snapshot).topology(), snapshot);
        Map<Path, ProcessHandle> processes = Processes.findRunningBelow(Path.of("/"));
        var changes = new TreeMap<ServerName, List<ClassifiedChange>>();
        var loadedFiles = new ArrayList<ServerConf>();
        var inspected = new TreeSet<ServerName>();
        var compiled = new TreeMap<ServerName, ConfBlock>();
        for (ServerModel model : target.backbone().servers()) {
            find(target, model, processes).ifPresent(running -> {
                changes.put(
                        model.name(),
                        new ArrayList<>(Stream.concat(findVariables(running), findFiles(running))
                                .toList()));
                readLoaded(running, Map.of())
                        .filter(file -> isCompiled(running, file))
                        .ifPresent(file -> compiled.put(model.name(), file.settings()));
                readLoaded(running, console.environment()).ifPresent(file -> {
                    loadedFiles.add(file);
                    if (showsEverything(running, file)) {
                        inspected.add(model.name());
                    }
                });
            });
        }
        new InstalledState(loadedFiles, Map.of(), List.of())
                .findManualEdits(comparison, snapshot, target)
                .forEach((server, edits) -> changes.computeIfAbsent(server, key -> new ArrayList<>())
                        .addAll(edits));
        return new InstalledState(List.of(), changes, List.of(), inspected, compiled);
    }

    private boolean isCompiled(Running running, ServerConf file) {
        Fingerprints loaded = snapshot.loadedFilesOf(running.server().model().name());
        return !loaded.isEmpty() && loaded.equals(file.fingerprints());
    }

    /** The topology only names its variables, so one that this command lacks has no value to differ from. */
    private boolean showsEverything(Running running, ServerConf file) {
        return isCompiled(running, file)
                && (running.server().definesVariables()
                        || running.process().variables().keySet().containsAll(findComparedVariables(running)));
    }

    /** Other clusters on this machine can have the same names, but not the same address. */
    private Optional<Running> find(ResolvedTopology target, ServerModel model, Map<Path, ProcessHandle> processes) {
        Instant loaded = snapshot.server(model.name())
                .map(server -> server.live().configLoadTime())
                .flatMap(LiveProcesses::parseTime)
                .orElse(null);
        if (loaded == null) {
            return Optional.empty();
        }
        List<ServerProcess> candidates = new HostCopies(console.environment())
                .find(model, loaded)
                .map(List::of)
                .orElseGet(() -> findLocal(target, model, processes));
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        CompiledServer server = CompiledServer.compile(target.backbone(), model, comparison.compiler());
        Object address = SettingChanges.read(server.configuration(), "").get("listen");
        List<Running> found = candidates.stream()
                .flatMap(process -> readPresent(process.file())
                        .filter(settings -> Objects.equals(settings.get("listen"), address))
                        .map(settings -> new Running(server, process, settings, loaded))
                        .stream())
                .toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    private static Optional<Instant> parseTime(String time) {
        try {
            return Optional.of(OffsetDateTime.parse(time).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static List<ServerProcess> findLocal(
            ResolvedTopology target, ServerModel model, Map<Path, ProcessHandle> processes) {
        List<ServerProcess> named = processes.entrySet().stream()
                .filter(entry -> entry.getKey().endsWith(model.name() + ".conf"))
                .map(entry -> new ServerProcess(
                        entry.getKey(),
                        ProcessEnvironment.of(entry.getValue()).orElse(Map.of()),
                        ProcessEnvironment.directoryOf(entry.getValue()).orElse(null)))
                .toList();
        return named.isEmpty()
                        || target.source().lifecycle().kind() == Lifecycle.Kind.PROCESS
                        || isThisMachine(model.host())
                ? named
                : List.of();
    }

    private static boolean isThisMachine(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false;
        }
    }

    private Set<String> findComparedVariables(Running running) {
        var names = new TreeSet<>(running.server().variables());
        running.settings().visit((parent, setting, value) -> {
            if (URL_SETTINGS.contains(setting) && value instanceof ConfBlock.UnresolvedVariable urls) {
                names.remove(urls.variable());
            }
        });
        names.retainAll(console.environment().keySet());
        return names;
    }

    private Stream<ClassifiedChange> findVariables(Running running) {
        Map<String, String> ofServer = running.process().variables();
        return findComparedVariables(running).stream()
                .filter(name -> ofServer.containsKey(name)
                        && !Objects.equals(console.environment().get(name), ofServer.get(name)))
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
        Optional.ofNullable(running.process().directory())
                .ifPresent(directory ->
                        running.server().files().forEach(path -> files.put(path, directory.resolve(path))));
        return files.entrySet().stream()
                .filter(file -> isNewer(file.getValue(), running))
                .map(file -> ClassifiedChange.ofModifiedFile(file.getKey()));
    }

    private boolean isNewer(Path file, Running running) {
        try {
            Instant modified = Files.getLastModifiedTime(file).toInstant();
            return snapshot.server(running.server().model().name())
                    .filter(server -> server.hasNotLoadedFileOf(modified))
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
    private Optional<ServerConf> readLoaded(Running running, Map<String, String> environment) {
        try {
            Optional<Contents> loaded = new ConfigurationHistory(running.file()).findAt(running.loaded());
            return loaded.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            ServerConf.of(running.file().toString(), parse(running.file(), loaded.get(), environment)));
        } catch (IOException | ConfException e) {
            return Optional.empty();
        }
    }

    /** Like a compiled configuration, it is read without the files that it includes for their secrets. */
    private static ConfBlock parse(Path file, Contents contents, Map<String, String> environment) throws ConfException {
        return ConfReader.forCompiled(contents.accounts(), environment::get).read(file.toString(), contents.server());
    }
}

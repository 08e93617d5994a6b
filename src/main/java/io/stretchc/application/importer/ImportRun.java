package io.stretchc.application.importer;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.DiagnosticReporter;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.application.session.SourceText;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.diff.ImportComparison;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ClusterSelection;
import io.stretchc.importer.Clusters;
import io.stretchc.importer.DifferenceAdvice;
import io.stretchc.importer.SecretFiles;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.StreamDefinitions;
import io.stretchc.importer.TopologyImporter;
import io.stretchc.importer.deployment.ReleaseNaming;
import io.stretchc.language.diag.Code;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.topology.ImportText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates a topology from running servers, and lists the settings that the topology does not reproduce. */
public record ImportRun(Console console) {
    /**
     * Writes the topology.
     *
     * @param naming the only cluster to import, and the name of a Helm release
     * @param account the account of the streams that files define; null to derive it from the servers
     * @param version the running version; null for that of the snapshot, or else the newest of 2.12
     * @param snapshotFile a file that {@code observe} wrote; null to observe the live cluster, or to use only the files
     * @param connection the options for the live cluster. Without a snapshot, the cluster is observed if there are no
     *     files or if any option is given
     * @param output the file to write, or {@code -}
     * @param secrets the directory to create for the secrets; null to write none
     */
    public ExitCode run(
            List<String> files,
            ReleaseNaming naming,
            @Nullable String account,
            @Nullable ServerVersion version,
            @Nullable String snapshotFile,
            Connection connection,
            String output,
            @Nullable String secrets)
            throws QueryFault, CredentialsException {
        try {
            StreamFiles streamFiles = StreamFiles.read(files);
            Optional<ServerInput> inFiles = readServers(streamFiles, naming);
            ClusterSnapshot observed = null;
            if (snapshotFile != null) {
                observed = SnapshotFile.read(snapshotFile, console);
            } else if (files.isEmpty() || !connection.equals(Connection.NONE)) {
                observed = observe(connection, expectClusters(naming.cluster(), inFiles));
            }
            Optional<ServerInput> input = inFiles.isPresent() || observed == null
                    ? inFiles
                    : Optional.of(readReportedServers(observed, naming.cluster()));
            List<ServerConf> servers = input.map(ServerInput::servers).orElse(List.of());
            var selection = new ClusterSelection(
                    naming.cluster(),
                    servers,
                    input.map(ServerInput::otherServers).orElse(List.of()));
            streamFiles.definitions().retain(selection).forEach(console::say);
            var streams = new ImportedStreams();
            if (observed != null) {
                streams.addRunning(observed, selection);
            }
            streams.addDefined(streamFiles.definitions(), account, servers);
            if (input.isEmpty()) {
                return writeOnlyStreams(streams.result(), output);
            }
            Optional<String> ambiguity = findAmbiguity(servers, naming.cluster());
            if (ambiguity.isPresent()) {
                return console.fail(ExitCode.USAGE, ambiguity.get());
            }
            if (observed != null) {
                ReportedServers.describeDifferences(servers, observed).forEach(console::say);
            }
            if (version == null) {
                warnAboutMixedVersions(servers);
            }
            ServerVersion runningVersion =
                    version != null ? version : detectVersion(observed, servers).orElse(null);
            return write(input.get(), streams.result(), runningVersion, output, secrets);
        } catch (ConfException e) {
            return console.fail(ExitCode.INVALID, e.getMessage());
        }
    }

    /** Returns empty if there are no files, or only streams. */
    private Optional<ServerInput> readServers(StreamFiles files, ReleaseNaming naming) throws ConfException {
        List<String> names = files.otherInputs();
        return files.definitions().isEmpty() && !names.isEmpty()
                ? Optional.of(ConfFiles.readInput(names, naming, console))
                : ConfFiles.findInput(names, naming, console);
    }

    /** Expects the whole super-cluster, unless the user or the files select one cluster. */
    private static ExpectedCluster expectClusters(@Nullable String cluster, Optional<ServerInput> inFiles) {
        if (inFiles.filter(input -> input.servers().stream().allMatch(server -> server.isStandalone(cluster)))
                .isPresent()) {
            return ExpectedCluster.NONE;
        }
        boolean isOneSelected = cluster != null
                || inFiles.filter(input ->
                                TopologyImporter.clusterNames(input.servers()).size() < 2)
                        .isPresent();
        return new ExpectedCluster(
                cluster, new TreeMap<>(), Map.of(), isOneSelected ? null : ExpectedCluster.SuperCluster.ANY);
    }

    private ServerInput readReportedServers(ClusterSnapshot observed, @Nullable String cluster) {
        ReportedServers.findUnreported(observed)
                .forEach(s -> console.say(
                        "Skipped server " + Messages.sanitize(s) + ": it reported no settings, and is probably down."));
        return ServerInput.ofReported(
                ClusterFilter.ofCluster(cluster).select(ReportedServers.readForImport(observed), console));
    }

    /** Returns the error if the servers do not form exactly one cluster or super-cluster, or not the one that the user names. */
    private static Optional<String> findAmbiguity(List<ServerConf> servers, @Nullable String cluster) {
        List<String> clusters = TopologyImporter.clusterNames(servers);
        List<String> standalone = servers.stream()
                .filter(server -> !server.isClustered())
                .map(ServerConf::name)
                .toList();
        boolean isFound = cluster == null || clusters.contains(cluster) || standalone.contains(cluster);
        if (isFound && clusters.isEmpty() && standalone.size() > 1 && standalone.size() == servers.size()) {
            return Optional.of("the servers are not clustered: " + Messages.quoteAll(standalone)
                    + "\n\nEach standalone server needs its own topology. Select one by its name with --cluster.");
        }
        if (isFound && (clusters.size() < 2 || Clusters.areConnected(servers))) {
            return Optional.empty();
        }
        String choices = (clusters.isEmpty() ? "" : "Clusters found: " + Messages.quoteAll(clusters) + ". ")
                + (standalone.isEmpty() ? "" : "Standalone servers found: " + Messages.quoteAll(standalone) + ". ");
        return Optional.of("cannot tell which cluster to import\n\n"
                + (choices.isEmpty()
                        ? "The cluster has no name. Omit --cluster."
                        : choices + "Select one with --cluster."));
    }

    private void warnAboutMixedVersions(List<ServerConf> servers) {
        List<String> versions = servers.stream()
                .flatMap(server -> Stream.ofNullable(server.version()))
                .map(ServerVersion::toString)
                .distinct()
                .toList();
        if (versions.size() > 1) {
            console.say("Warning: a topology has one version, but the servers have " + Messages.quoteAll(versions)
                    + ". Choose it with `--server-version`.");
        }
    }

    /** Takes the version from the snapshot, or else from a deployment file. */
    private static Optional<ServerVersion> detectVersion(
            @Nullable ClusterSnapshot snapshotFile, List<ServerConf> servers) {
        Stream<ServerVersion> observed = snapshotFile == null
                ? Stream.empty()
                : snapshotFile.servers().stream().map(ServerState::version);
        Stream<ServerVersion> deployed = servers.stream().flatMap(server -> Stream.ofNullable(server.version()));
        return Stream.concat(observed, deployed).findFirst();
    }

    private ClusterSnapshot observe(Connection connection, ExpectedCluster expected)
            throws QueryFault, CredentialsException {
        try (var live = LiveCluster.connect(console.clock(), connection.findCredentials(console, null))) {
            return live.observe(expected);
        }
    }

    /** Writes the part of a topology that declares the streams. */
    private ExitCode writeOnlyStreams(StreamDefinitions.Result streams, String output) {
        String text = StreamDefinitions.toTopologyFragment(streams.streams());
        writeText(text, output, "It has only streams.");
        ResolvedTopology topology = CheckedTopology.of(Resources::topologySchema, output, text, null)
                .topology();
        List<String> differences = topology == null ? streams.omissions() : streams.findDifferences(topology.source());
        console.err().print(ImportText.renderOnlyStreams(differences, console.messageScreen()));
        return topology != null && differences.isEmpty() ? ExitCode.OK : ExitCode.DIFFERENT;
    }

    private void writeText(String text, String output, String remark) {
        if (output.equals("-")) {
            console.print(text);
            return;
        }
        try {
            // The same text is no loss, and lets the command be repeated with `--secrets`.
            if (!hasContent(Path.of(output), text)) {
                Files.writeString(Path.of(output), text, StandardOpenOption.CREATE_NEW);
            }
            console.say("Wrote " + output + ". " + remark);
        } catch (IOException | InvalidPathException e) {
            throw CommandExitException.cannotWrite(output, e);
        }
    }

    private static boolean hasContent(Path file, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return Files.isRegularFile(file)
                && Files.size(file) == bytes.length
                && Arrays.equals(Files.readAllBytes(file), bytes);
    }

    private ExitCode write(
            ServerInput input,
            StreamDefinitions.Result streams,
            @Nullable ServerVersion version,
            String output,
            @Nullable String secrets)
            throws ConfException {
        List<ServerConf> servers = input.servers();
        if (!input.shellVariables().isEmpty()) {
            console.say("Took these variables from this shell, so they must be the same on the servers: "
                    + Messages.quoteAll(input.shellVariables()) + ".");
        }
        TopologyImporter.Imported imported = TopologyImporter.importCluster(servers, version, streams.streams());
        writeText(imported.text(), output, "Next: stretchc validate " + output);
        imported.accountDifferences().forEach(difference -> console.say("Warning: " + difference));
        imported.hostNotes()
                .forEach(note -> console.say(Messages.sanitizeSentence(note) + " Check `host` in the topology."));
        String name = output.equals("-") ? "topology" : output;
        CheckedTopology checked = CheckedTopology.of(Resources::topologySchema, name, imported.text(), null);
        var loaded = new TopologyLoader.Loaded(new SourceText(name, imported.text(), List.of()), checked);
        ResolvedTopology topology = checked.topology();
        if (checked.failed() || topology == null) {
            console.err()
                    .print(DiagnosticReporter.render(
                            List.of(loaded), DiagnosticReporter.Format.text, console.messageScreen()));
            Stream.concat(
                            input.unverifiedExcept(imported.secrets().keySet(), null).stream(),
                            imported.unverified().stream())
                    .forEach(part -> console.say("Warning: " + part.describe()));
            streams.omissions().forEach(omission -> console.say("Warning: " + omission));
            writeSecrets(SecretFiles.withoutCompiling(imported), secrets);
            console.say("Fix these errors in the topology before you compile it.");
            return ExitCode.DIFFERENT;
        }
        // A limit that rejects every client, or an invalid stream, is reproduced, but is hardly intended.
        checked.diagnostics().stream()
                .filter(diagnostic -> diagnostic.code() == Code.TP117 || diagnostic.code() == Code.ST113)
                .forEach(diagnostic -> console.say("Warning: " + diagnostic.message()));
        var compiler = new ConfigCompiler(Resources.templates());
        SecretFiles secretFiles = SecretFiles.of(imported, servers, topology.backbone(), compiler);
        writeSecrets(secretFiles, secrets);
        List<ServerChange> changes =
                new ImportComparison(compiler, Resources.reloads(), secretFiles).servers(servers, topology);
        Access.Operator operator = topology.backbone().access().operator();
        var unverified = new LinkedHashSet<>(
                input.unverifiedExcept(secretFiles.variables(), operator == null ? null : operator.include()));
        unverified.addAll(imported.unverified());
        List<String> streamDifferences = streams.findDifferences(topology.source());
        console.err()
                .print(ImportText.render(
                        changes,
                        streamDifferences,
                        List.copyOf(unverified),
                        input.assumedRelease(),
                        new DifferenceAdvice(servers, compareClustersAlone(servers, changes, version, compiler)),
                        imported,
                        secretFiles,
                        secrets,
                        console.messageScreen()));
        boolean isReproduced = changes.stream().allMatch(c -> c.settings().isEmpty())
                && unverified.isEmpty()
                && imported.accountDifferences().isEmpty()
                && streamDifferences.isEmpty();
        if (!isReproduced) {
            explainRepetition(output, secrets);
        }
        return isReproduced && imported.unreported().isEmpty() ? ExitCode.OK : ExitCode.DIFFERENT;
    }

    private void explainRepetition(String output, @Nullable String secrets) {
        List<String> written = Stream.of(output.equals("-") ? null : output, secrets)
                .filter(Objects::nonNull)
                .toList();
        if (!written.isEmpty()) {
            console.say("");
            console.say(
                    "`import` overwrites nothing. To import again, remove " + Messages.quoteAll(written) + " first.");
        }
    }

    /** Tries what {@code --cluster} would do for each cluster with changes, and returns those that remain by server. */
    private static Map<String, Set<String>> compareClustersAlone(
            List<ServerConf> servers,
            List<ServerChange> changes,
            @Nullable ServerVersion version,
            ConfigCompiler compiler)
            throws ConfException {
        Set<String> changed = changes.stream()
                .filter(change -> !change.settings().isEmpty())
                .map(change -> change.name().text())
                .collect(Collectors.toSet());
        var remaining = new HashMap<String, Set<String>>();
        for (List<ServerConf> members : Clusters.group(servers).values()) {
            if (members.size() == servers.size()
                    || members.stream().noneMatch(server -> changed.contains(server.name()))) {
                continue;
            }
            TopologyImporter.Imported imported = TopologyImporter.importCluster(members, version, List.of());
            CheckedTopology checked = CheckedTopology.of(Resources::topologySchema, "topology", imported.text(), null);
            ResolvedTopology topology = checked.topology();
            if (!checked.failed() && topology != null) {
                SecretFiles secrets = SecretFiles.of(imported, members, topology.backbone(), compiler);
                Set<String> settings = new ImportComparison(compiler, Resources.reloads(), secrets)
                        .servers(members, topology).stream()
                                .flatMap(server -> server.settings().stream())
                                .map(setting -> setting.change().name())
                                .collect(Collectors.toSet());
                members.forEach(server -> remaining.put(server.name(), settings));
            }
        }
        return remaining;
    }

    /** Writes the secrets to a new directory, if one is given. */
    private static void writeSecrets(SecretFiles secrets, @Nullable String directory) {
        if (directory == null) {
            return;
        }
        try {
            Path path = Files.createDirectory(Path.of(directory), OwnerOnly.directory());
            for (Map.Entry<String, String> file : secrets.filesToWrite().entrySet()) {
                Files.writeString(Files.createFile(path.resolve(file.getKey()), OwnerOnly.file()), file.getValue());
            }
        } catch (IOException | InvalidPathException e) {
            throw CommandExitException.cannotWrite(directory, e);
        }
    }
}

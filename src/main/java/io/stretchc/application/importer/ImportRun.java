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
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.SecretFiles;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.StreamConf;
import io.stretchc.importer.TopologyImporter;
import io.stretchc.importer.deployment.ReleaseNaming;
import io.stretchc.importer.deployment.UnverifiedPart;
import io.stretchc.language.diag.Code;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.ImportText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates a topology from running servers, and lists the settings that the topology does not reproduce. */
public record ImportRun(Console console) {
    /**
     * Writes the topology.
     *
     * @param naming the cluster to select if the files describe several, and the name of a Helm release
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
            @Nullable ServerVersion version,
            @Nullable String snapshotFile,
            Connection connection,
            String output,
            @Nullable String secrets)
            throws QueryFault, CredentialsException {
        String cluster = naming.cluster();
        ClusterSnapshot observed = null;
        if (snapshotFile != null) {
            observed = SnapshotFile.read(snapshotFile, console);
        } else if (files.isEmpty() || !connection.equals(Connection.NONE)) {
            observed = observe(connection, cluster);
        }
        if (observed != null && files.isEmpty()) {
            ReportedServers.findUnreported(observed)
                    .forEach(s -> console.say("Skipped server " + Messages.sanitize(s)
                            + ": it reported no settings, and is probably down."));
        }
        try {
            ServerInput input = files.isEmpty() && observed != null
                    ? ServerInput.ofReported(
                            ClusterFilter.ofCluster(cluster, ReportedServers.readForImport(observed), console))
                    : ConfFiles.readInput(files, naming, console);
            List<ServerConf> servers = input.servers();
            List<String> clusters = TopologyImporter.clusterNames(servers);
            if (clusters.size() > 1 || (cluster != null && !clusters.contains(cluster))) {
                return console.fail(
                        ExitCode.USAGE,
                        "cannot tell which cluster to import\n\nClusters found: " + Messages.quoteAll(clusters)
                                + ". Select one with --cluster.");
            }
            if (clusters.isEmpty() && servers.size() > 1 && servers.stream().noneMatch(ServerConf::isClustered)) {
                return console.fail(
                        ExitCode.USAGE,
                        "the servers are not clustered: "
                                + Messages.quoteAll(
                                        servers.stream().map(ServerConf::name).toList())
                                + "\n\nEach standalone server needs its own topology. Import one file at a time.");
            }
            if (observed != null) {
                ReportedServers.describeDifferences(servers, observed).forEach(console::say);
            }
            ServerVersion runningVersion =
                    version != null ? version : detectVersion(observed, servers).orElse(null);
            List<StreamConf> streams = observed == null ? List.of() : importStreams(observed);
            return write(input, TopologyImporter.importCluster(servers, runningVersion, streams), output, secrets);
        } catch (ConfException e) {
            return console.fail(ExitCode.INVALID, e.getMessage());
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

    private static List<StreamConf> importStreams(ClusterSnapshot snapshotFile) {
        return snapshotFile.streams().stream()
                .filter(stream -> !stream.name().startsWith("$")) // nats-server creates these for MQTT
                .map(ImportRun::toStreamConf)
                .toList();
    }

    private static StreamConf toStreamConf(StreamState stream) {
        ServerName leader = stream.now().leader();
        return new StreamConf(
                stream.account(),
                StreamRequest.settings(stream.config().redacted().json()),
                leader == null ? null : leader.text());
    }

    private ClusterSnapshot observe(Connection connection, @Nullable String cluster)
            throws QueryFault, CredentialsException {
        try (var live = LiveCluster.connect(console.clock(), connection.findCredentials(console, null))) {
            return live.observe(new ExpectedCluster(cluster, new TreeMap<>()));
        }
    }

    private ExitCode write(
            ServerInput input, TopologyImporter.Imported imported, String output, @Nullable String secrets)
            throws ConfException {
        List<ServerConf> servers = input.servers();
        if (!input.shellVariables().isEmpty()) {
            console.say("Took these variables from this shell, so they must be the same on the servers: "
                    + Messages.quoteAll(input.shellVariables()) + ".");
        }
        if (output.equals("-")) {
            console.print(imported.text());
        } else {
            try {
                Files.writeString(Path.of(output), imported.text(), StandardOpenOption.CREATE_NEW);
                console.say("Wrote " + output + ". Next: stretchc validate " + output);
            } catch (IOException | InvalidPathException e) {
                throw CommandExitException.cannotWrite(output, e);
            }
        }
        String name = output.equals("-") ? "topology" : output;
        CheckedTopology checked = CheckedTopology.of(Resources::topologySchema, name, imported.text(), null);
        var loaded = new TopologyLoader.Loaded(new SourceText(name, imported.text(), List.of()), checked);
        ResolvedTopology topology = checked.topology();
        if (checked.failed() || topology == null) {
            console.err()
                    .print(DiagnosticReporter.render(
                            List.of(loaded), DiagnosticReporter.Format.text, console.messageScreen()));
            input.unverifiedExcept(imported.secrets().keySet(), null)
                    .forEach(part -> console.say("Warning: " + part.describe()));
            writeSecrets(SecretFiles.withoutCompiling(imported), secrets);
            console.say("Fix these errors in the topology before you compile it.");
            return ExitCode.DIFFERENT;
        }
        // A limit that rejects every client is reproduced, but is hardly intended.
        checked.diagnostics().stream()
                .filter(diagnostic -> diagnostic.code() == Code.TP117)
                .forEach(diagnostic -> console.say("Warning: " + diagnostic.message()));
        var compiler = new ConfigCompiler(Resources.templates());
        SecretFiles secretFiles = SecretFiles.of(imported, servers, topology.backbone(), compiler);
        writeSecrets(secretFiles, secrets);
        List<ServerChange> changes =
                new ImportComparison(compiler, Resources.reloads(), secretFiles).servers(servers, topology);
        Access.Operator operator = topology.backbone().access().operator();
        List<UnverifiedPart> unverified =
                input.unverifiedExcept(secretFiles.variables(), operator == null ? null : operator.include());
        console.err()
                .print(ImportText.render(
                        changes, unverified, servers, imported, secretFiles, secrets, console.messageScreen()));
        boolean isReproduced = changes.stream().allMatch(c -> c.settings().isEmpty()) && unverified.isEmpty();
        return isReproduced && imported.unreported().isEmpty() ? ExitCode.OK : ExitCode.DIFFERENT;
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

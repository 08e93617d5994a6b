package io.stretchc.application.importer;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.application.session.Reporter;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.application.session.SourceText;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.diff.ConfComparison;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.cluster.observe.Expected;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.SecretFiles;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.StreamConf;
import io.stretchc.importer.TopologyImport;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.render.ImportText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes a topology from running servers, and lists the settings that the topology does not reproduce. */
public record ImportRun(Console console) {
    /**
     * Writes the topology.
     *
     * @param cluster the cluster to take where the files are those of several; null for the only one
     * @param version the release that runs; null for that of the snapshot, or else the newest of 2.12
     * @param snapshot a file that {@code observe} wrote; null to observe the live cluster, or to use the files alone
     * @param connection how to log in to the live cluster. Without a snapshot, the cluster is observed if there are no
     * files or if a login is given
     * @param output the file to write, or {@code -}
     * @param secrets the directory to write for the secrets; null to write none
     */
    public ExitCode run(
            List<String> files,
            @Nullable String cluster,
            @Nullable ServerVersion version,
            @Nullable String snapshot,
            Connection connection,
            String output,
            @Nullable String secrets)
            throws QueryFault, CredentialsException {
        boolean live = snapshot == null && (files.isEmpty() || !connection.equals(Connection.NONE));
        ClusterSnapshot seen =
                live ? observe(connection, cluster) : snapshot == null ? null : SnapshotFile.read(snapshot, console);
        if (seen != null && files.isEmpty()) {
            ReportedServers.silent(seen)
                    .forEach(s -> console.say("skipped " + Messages.plain(s)
                            + ": it reports no settings, most likely because it does not run."));
        }
        try {
            List<ServerConf> servers = files.isEmpty() && seen != null
                    ? ConfFiles.of(cluster, ReportedServers.of(seen), console)
                    : ConfFiles.read(files, cluster, console);
            List<String> clusters = TopologyImport.clusters(servers);
            if (clusters.size() > 1 || (cluster != null && !clusters.contains(cluster))) {
                return console.end(
                        ExitCode.USAGE,
                        "the servers belong to the clusters " + Messages.all(clusters)
                                + "; name one of them with --cluster.");
            }
            if (clusters.isEmpty() && servers.size() > 1 && servers.stream().noneMatch(ServerConf::clustered)) {
                return console.end(
                        ExitCode.USAGE,
                        "the servers "
                                + Messages.all(
                                        servers.stream().map(ServerConf::name).toList())
                                + " are in no cluster, so each has a topology of its own; import one file at a time.");
            }
            if (seen != null) {
                ReportedServers.unlike(servers, seen).forEach(console::say);
            }
            ServerVersion runs = Stream.of(
                            Stream.ofNullable(version),
                            Stream.ofNullable(seen)
                                    .flatMap(s -> s.servers().stream())
                                    .map(ServerState::version),
                            servers.stream().flatMap(s -> Stream.ofNullable(s.release())))
                    .flatMap(v -> v)
                    .findFirst()
                    .orElse(null);
            List<StreamConf> streams = seen == null
                    ? List.of()
                    : seen.streams().stream()
                            .filter(s -> !s.name().startsWith("$")) // those that nats-server makes for MQTT
                            .map(s -> new StreamConf(
                                    s.account(),
                                    StreamRequest.settings(s.config().redacted().json()),
                                    s.now().leader() == null
                                            ? null
                                            : s.now().leader().text()))
                            .toList();
            return write(servers, TopologyImport.of(servers, runs, streams), output, secrets);
        } catch (ConfException e) {
            return console.end(ExitCode.INVALID, e.getMessage());
        }
    }

    private ClusterSnapshot observe(Connection connection, @Nullable String cluster)
            throws QueryFault, CredentialsException {
        try (var live = LiveCluster.connect(console.clock(), connection.logins(console, null))) {
            return live.observe(new Expected(cluster, new TreeMap<>()));
        }
    }

    private ExitCode write(
            List<ServerConf> servers, TopologyImport.Imported made, String output, @Nullable String secrets) {
        if (output.equals("-")) {
            console.print(made.text());
        } else {
            try {
                Files.writeString(Path.of(output), made.text(), StandardOpenOption.CREATE_NEW);
                console.say("wrote " + output + "; next: stretchc validate " + output);
            } catch (IOException | InvalidPathException e) {
                throw CommandExitException.unwritten(output, e);
            }
        }
        String name = output.equals("-") ? "topology" : output;
        CheckedTopology checked = CheckedTopology.of(Resources::topologySchema, name, made.text(), null);
        var loaded = new TopologyLoader.Loaded(new SourceText(name, made.text(), List.of()), checked);
        ResolvedTopology topology = checked.topology();
        if (checked.failed() || topology == null) {
            console.err().print(Reporter.render(List.of(loaded), Reporter.Format.text, console.messages()));
            console.say("Correct these errors in the topology first.");
            return ExitCode.DIFFERENT;
        }
        var compiler = new ConfigCompiler(Resources.templates());
        SecretFiles needed = SecretFiles.of(made, servers, topology.backbone(), compiler);
        if (secrets != null) {
            try {
                write(needed, Path.of(secrets));
            } catch (IOException | InvalidPathException e) {
                throw CommandExitException.unwritten(secrets, e);
            }
        }
        var comparison = new ConfComparison(compiler, Resources.reloads(), variable -> null);
        List<ServerChange> changes = comparison.servers(servers, topology);
        console.err().print(ImportText.render(changes, servers, made, needed, secrets, console.messages()));
        boolean same = changes.stream().allMatch(c -> c.settings().isEmpty());
        return same && made.untold().isEmpty() ? ExitCode.OK : ExitCode.DIFFERENT;
    }

    private static void write(SecretFiles secrets, Path directory) throws IOException {
        Files.createDirectory(directory, OwnerOnly.directory());
        for (Map.Entry<String, String> file : secrets.texts().entrySet()) {
            Path path = directory.resolve(file.getKey().replaceFirst(".*/", ""));
            Files.writeString(Files.createFile(path, OwnerOnly.file()), file.getValue());
        }
    }
}

package io.stretchc.application.session;

import io.stretchc.change.diff.LiveMatch;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.importer.PodDigests;
import io.stretchc.language.topology.ServerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Computes the configuration digests that the servers of a backbone should report, by configuration file. */
public final class ExpectedDigests {
    private ExpectedDigests() {}

    /** Returns the digests of the selected servers. For a lab, returns those of all its own configuration files. */
    public static SortedMap<String, String> of(
            LiveTopology topology, ClusterSnapshot snapshot, Console console, Predicate<ServerModel> servers) {
        return topology.localCluster()
                .map(ExpectedDigests::ofLab)
                .orElseGet(() -> ofCompiled(topology.topology(), snapshot, console, servers));
    }

    private static SortedMap<String, String> ofCompiled(
            ResolvedTopology topology, ClusterSnapshot snapshot, Console console, Predicate<ServerModel> servers) {
        ClusterModel cluster = topology.backbone();
        var compiler = new ConfigCompiler(Resources.templates());
        String compiledAccounts = compiler.accounts(cluster).text();
        List<ServerModel> models = cluster.all().filter(servers).toList();
        List<ConfigFile> files = compiler.servers(cluster, servers);
        var digests = new TreeMap<String, String>();
        for (int index = 0; index < models.size(); index++) {
            ServerModel model = models.get(index);
            Fingerprints loaded = snapshot.loadedFilesOf(model.name());
            String text = loaded.restrict(files.get(index).text());
            String accounts = loaded.restrict(compiledAccounts);
            snapshot.server(model.name())
                    .filter(state -> LiveMatch.matchesWithClaimLimit(
                            topology, state, text, accounts, console.environment()::get))
                    .map(state -> state.live().configDigest())
                    .or(() -> ConfigDigest.of(text, accounts, console.environment()::get))
                    .ifPresent(digest -> digests.put(model.configPath(), digest));
        }
        if (topology.source().lifecycle().managesHosts()) {
            return digests; // Such a driver installs the compiled configuration itself.
        }
        // A server that runs as a pod of the Helm chart has a different but equivalent configuration.
        List<ServerModel> mismatched = cluster.servers().stream()
                .filter(servers)
                .filter(server -> reportedDigest(server, snapshot)
                        .filter(digest -> !digest.equals(digests.get(server.configPath())))
                        .isPresent())
                .toList();
        if (!mismatched.isEmpty()) {
            Map<ServerName, String> podDigests =
                    PodDigests.of(cluster, compiler, console.environment()::get, snapshot::loadedFilesOf);
            for (ServerModel server : mismatched) {
                reportedDigest(server, snapshot)
                        .filter(digest -> digest.equals(podDigests.get(server.name())))
                        .ifPresent(digest -> digests.put(server.configPath(), digest));
            }
        }
        return digests;
    }

    /** Returns the fingerprints of the selected servers, with the keys of {@link #of}. */
    public static Map<String, Fingerprints> fingerprintsOf(LiveTopology topology, Predicate<ServerModel> servers) {
        var fingerprints = new TreeMap<String, Fingerprints>();
        if (topology.localCluster().isPresent()) {
            readFiles(topology.localCluster().get())
                    .forEach((path, files) ->
                            fingerprints.put(path, Fingerprints.inTexts(files.server(), files.accounts())));
            return fingerprints;
        }
        ClusterModel cluster = topology.topology().backbone();
        var compiler = new ConfigCompiler(Resources.templates());
        String accounts = compiler.accounts(cluster).text();
        for (ConfigFile file : compiler.servers(cluster, servers)) {
            String path = file.path().substring(cluster.directory().length() + 1);
            fingerprints.put(path, Fingerprints.inTexts(file.text(), accounts));
        }
        return fingerprints;
    }

    private static Optional<String> reportedDigest(ServerModel server, ClusterSnapshot snapshot) {
        return snapshot.server(server.name()).map(s -> s.live().configDigest());
    }

    private static SortedMap<String, String> ofLab(LocalCluster lab) {
        var digests = new TreeMap<String, String>();
        readFiles(lab)
                .forEach((path, files) -> ConfigDigest.of(
                                lab.substitutePassword(files.server()), lab.substitutePassword(files.accounts()))
                        .ifPresent(digest -> digests.put(path, digest)));
        return digests;
    }

    private record LabFiles(String server, String accounts) {}

    private static SortedMap<String, LabFiles> readFiles(LocalCluster lab) {
        var files = new TreeMap<String, LabFiles>();
        for (LocalServer server : lab.servers()) {
            if (server.cluster().equals(lab.backboneName())) {
                try {
                    Path accounts = server.configuration()
                            .resolveSibling("../accounts.conf")
                            .normalize();
                    files.put(
                            server.role().directory() + "/" + server.name() + ".conf",
                            new LabFiles(Files.readString(server.configuration()), Files.readString(accounts)));
                } catch (IOException e) {
                    // Without an entry, the configuration is reported as unknown.
                }
            }
        }
        return files;
    }
}

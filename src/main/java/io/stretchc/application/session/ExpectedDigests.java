package io.stretchc.application.session;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.resolve.ClusterModel;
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

/** Digests of the configurations that the servers of a backbone should run with, by file. */
public final class ExpectedDigests {
    private ExpectedDigests() {}

    /** Those of some servers. Those of a lab are the compiled ones, adapted to this machine. */
    public static SortedMap<String, String> of(
            LiveTopology topology, ClusterSnapshot seen, Console console, Predicate<ServerModel> servers) {
        return topology.localCluster()
                .map(ExpectedDigests::ofLab)
                .orElseGet(() -> compiled(topology.topology().backbone(), seen, console, servers));
    }

    private static SortedMap<String, String> compiled(
            ClusterModel cluster, ClusterSnapshot seen, Console console, Predicate<ServerModel> servers) {
        var compiler = new ConfigCompiler(Resources.templates());
        String accounts = compiler.accounts(cluster).text();
        var digests = new TreeMap<String, String>();
        for (ConfigFile file : compiler.servers(cluster, servers)) {
            ConfigDigest.of(file.text(), accounts, console.environment()::get)
                    .ifPresent(d -> digests.put(
                            file.path().substring(cluster.directory().length() + 1), d));
        }
        List<ServerModel> others = cluster.servers().stream()
                .filter(servers)
                .filter(s -> runs(s, seen)
                        .filter(d -> !d.equals(digests.get(s.file())))
                        .isPresent())
                .toList();
        Map<ServerName, String> pods =
                others.isEmpty() ? Map.of() : PodDigests.of(cluster, compiler, console.environment()::get);
        others.forEach(
                s -> runs(s, seen).filter(d -> d.equals(pods.get(s.name()))).ifPresent(d -> digests.put(s.file(), d)));
        return digests;
    }

    private static Optional<String> runs(ServerModel server, ClusterSnapshot seen) {
        return seen.server(server.name()).map(s -> s.now().configDigest());
    }

    private static SortedMap<String, String> ofLab(LocalCluster lab) {
        var digests = new TreeMap<String, String>();
        for (LocalServer server : lab.servers()) {
            if (server.cluster().equals(lab.backboneName())) {
                try {
                    Path accounts = server.configuration()
                            .resolveSibling("../accounts.conf")
                            .normalize();
                    ConfigDigest.of(
                                    lab.substitutePassword(Files.readString(server.configuration())),
                                    lab.substitutePassword(Files.readString(accounts)))
                            .ifPresent(d -> digests.put(server.role().directory() + "/" + server.name() + ".conf", d));
                } catch (IOException e) {
                    // left unknown, and reported as unknown
                }
            }
        }
        return digests;
    }
}

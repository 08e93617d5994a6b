package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ServerFact;
import io.stretchc.release.TextFormats;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the URLs of leaf connections, under {@code hubs} and in {@code extra}. */
record RemoteRules(ServerVersion version, Diagnostics diagnostics) {
    /**
     * A leaf connection.
     *
     * @param identity the values in which two connections must differ
     */
    private record Remote(List<String> urls, List<?> identity, Path path) {}

    static void check(ResolvedTopology topology, Diagnostics diagnostics) {
        ServerVersion version = topology.backbone().version();
        if (version != null) {
            topology.clusters().forEach(new RemoteRules(version, diagnostics)::checkCluster);
        }
    }

    private void checkCluster(ClusterModel cluster) {
        var hubs = new ArrayList<Remote>();
        cluster.settingsPath().child("hubs").forEachItem(cluster.access().hubs(), (hub, path) -> {
            path.child("urls").forEachItem(hub.urls(), this::checkUrl);
            hubs.add(new Remote(hub.urls(), List.of(hub), path));
        });
        checkRemotes(hubs);
        // Servers usually share their settings, which are then reported once.
        Set<Setting.Block> checked = new HashSet<>();
        cluster.all()
                .filter(server -> checked.add(server.extra().block("leafnodes")))
                .forEach(server -> checkRemotes(readRemotes(server)));
    }

    private void checkUrl(String url, Path path) {
        if (!TextFormats.isUrl(url)) {
            diagnostics.add(Code.NW104, path, """
                    nats-server will not start: `%s` is not a valid URL.

                    Use a URL such as `nats://hub.example:7422`.""", url);
        }
    }

    private static List<Remote> readRemotes(ServerModel server) {
        Setting.Block leafnodes = server.extra().block("leafnodes");
        return KnownSettings.withCanonicalNames("leafnodes", leafnodes).blocks("remotes").stream()
                .map(remote -> new Remote(
                        remote.texts("urls"),
                        Stream.of("urls", "account", "credentials", "nkey", "include")
                                .map(remote::list)
                                .toList(),
                        server.path()))
                .toList();
    }

    private void checkRemotes(List<Remote> remotes) {
        var identities = new HashSet<List<?>>();
        for (Remote remote : remotes) {
            long webSockets = remote.urls().stream()
                    .filter(url -> url.strip().matches("(?i)wss?://.*"))
                    .count();
            if (webSockets > 0 && webSockets < remote.urls().size()) {
                diagnostics.add(Code.TP109, remote.path(), """
                        nats-server will not start: a leaf connection has both WebSocket URLs and others.

                        Use `ws://` or `wss://` in all of its URLs, or in none.""");
            }
            if (!identities.add(remote.identity()) && ServerFact.DUPLICATE_REMOTES_REFUSED.isTrueFor(version)) {
                diagnostics.add(Code.TP109, remote.path(), """
                        nats-server %s will not start: two leaf connections have the same URLs, account and credentials.

                        Remove one of the two.""", version);
            }
        }
    }
}

package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Topology;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that connections between sites are encrypted, and what others on the network can read. */
final class TlsRules implements Rule {
    /** IPv4 or IPv6. */
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        Topology t = topology.source();
        Path tls = Path.ROOT.child("tls");
        if (t.sites().size() > 1 && t.tls().of("cluster") == null) {
            Path at = t.tls().blocks().isEmpty() ? Path.ROOT.child("sites") : tls.child("cluster");
            found.add(Code.NW201, at, """
                    Routes between the %s sites are not encrypted.

                    Add `tls.cluster` with certificates that every server has.""", t.sites().size());
        }
        if (t.gateway() != null && t.tls().of("gateway") == null) {
            int others = t.gateway().clusters().size();
            String which = others == 1
                    ? "The gateway to the other cluster is"
                    : "Gateways to " + others + " other clusters are";
            found.add(Code.NW201, Path.ROOT.child("gateway"), """
                    %s not encrypted.

                    Add `tls.gateway`.""", which);
        }
        topology.clusters().forEach(c -> open(c, found));
        topology.clusters().forEach(c -> advertisedRoutes(c, found));
        for (ClusterModel leaf : topology.leafClusters()) {
            leaf.path().child("remotes").each(leaf.remotes(), (remote, at) -> leaf(leaf, remote.tls(), t, at, found));
        }
    }

    /**
     * Checks what others on the network can read, where a cluster shows by its other TLS settings that it does not trust the
     * network. What only a machine itself reaches needs no protection.
     */
    private static void open(ClusterModel cluster, Diagnostics found) {
        List<ServerModel> reached = cluster.servers().stream()
                .filter(s -> !Machines.local(s.host()))
                .toList();
        List<String> users = cluster.access().accounts().stream()
                .flatMap(a -> a.users().stream())
                .filter(u -> u.password() != null)
                .flatMap(u -> Stream.ofNullable(u.user()))
                .toList();
        boolean encrypted = cluster.tls().of("client") != null;
        if (!reached.isEmpty()
                && !users.isEmpty()
                && !encrypted
                && !cluster.tls().blocks().isEmpty()) {
            found.add(Code.NW202, cluster.base().child("accounts"), """
                    Connections of clients are not encrypted, so others on the network can read the [password|passwords]
                    of %s.

                    Add `tls.client`, or give users an nkey, whose secret is never sent.""", users);
        }
        for (ServerModel s : reached) {
            String listen = s.monitoring().listen() == null
                    ? s.listen()
                    : s.monitoring().listen();
            if (encrypted && s.ports().monitor() != null && Machines.everywhere(listen)) {
                found.add(Code.NW203, s.path().child("ports").child("monitor"), """
                        Everybody who reaches the host of `%s` can read its monitoring pages, which have no login.

                        Set `monitor_listen` to an address that only your monitoring reaches, such as `127.0.0.1`.""", s.name());
                return;
            }
        }
    }

    /**
     * A server without {@code advertise} is announced to its peers by IP address. They connect to that address too, and
     * retry without end if the certificate is for the host name only.
     */
    private static void advertisedRoutes(ClusterModel cluster, Diagnostics found) {
        if (cluster.tls().of("cluster") == null || !cluster.routed()) {
            return;
        }
        List<ServerModel> announcedByAddress = cluster.all()
                .filter(s -> !s.doubtful() && !IP_ADDRESS.matcher(s.host()).matches())
                .filter(s -> !s.advertise() && s.extra().block("cluster").get("advertise") == null)
                .toList();
        if (!announcedByAddress.isEmpty()) {
            List<ServerName> names =
                    ServerModel.names(announcedByAddress).stream().distinct().toList();
            found.add(Code.NW204, cluster.base().child("tls").child("cluster"), """
                    Route handshakes fail in an endless loop unless the certificates include IP addresses: without
                    `advertise`, peers connect to %s by IP address instead of host name.

                    Set `advertise: true` in `defaults`.""", names);
        }
    }

    /** Checks a leaf connection. {@link LeafRules} reports TLS at one end only. */
    private static void leaf(ClusterModel leaf, boolean tls, Topology t, Path at, Diagnostics found) {
        if (!tls && t.tls().of("leaf") == null) {
            found.add(Code.NW201, at, """
                    The connection of leaf cluster `%s` to the backbone is not encrypted.

                    Add `tls.leaf` to the topology and to the leaf cluster, and `tls: true` here.""", leaf.name());
        } else if (tls && leaf.tls().of("leaf") == null) {
            found.add(Code.NW201, at, """
                    The leaf cluster `%s` has no `tls.leaf`, so its connection presents no certificate and trusts the
                    authorities that the machine trusts.

                    Add `tls.leaf` to the leaf cluster.""", leaf.name());
        }
    }
}

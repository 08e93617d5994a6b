package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.SiteName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that servers of one machine share no port and no store directory, and that required listeners exist. */
final class PortRules implements Rule {
    /** The server that uses a port, and the purpose of the port. */
    private record Holder(ServerModel server, String purpose) {
        Path path() {
            return server.path().child("ports").child(purpose);
        }
    }

    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        Map<String, List<Holder>> ports = new HashMap<>();
        Map<String, ServerModel> stores = new HashMap<>();
        for (ClusterModel cluster : topology.clusters()) {
            // A replacement uses the address of the server that it replaces, and never runs beside it.
            cluster.all().filter(s -> s.role() != Role.REPLACEMENT).forEach(s -> {
                ports(s, cluster.routed(), ports, found);
                store(s, stores, found);
            });
        }
        listeners(topology, found);
    }

    private static void ports(ServerModel server, boolean routed, Map<String, List<Holder>> taken, Diagnostics found) {
        var open = new LinkedHashMap<>(server.ports().byPurpose());
        if (!routed) {
            open.remove("cluster");
        }
        open.forEach((purpose, port) -> {
            var mine = new Holder(server, purpose);
            boolean reported = false;
            for (String machine : Machines.of(server)) {
                List<Holder> others = taken.computeIfAbsent(machine + " " + port, k -> new ArrayList<>());
                Holder other = others.stream()
                        .filter(o -> Machines.sameSocket(o.server(), server))
                        .findFirst()
                        .orElse(null);
                others.add(mine);
                if (other != null && !reported) {
                    clash(mine, other, port, machine, found);
                    reported = true;
                }
            }
        });
    }

    private static void clash(Holder mine, Holder other, int port, String machine, Diagnostics found) {

        ServerModel server = mine.server();
        boolean itself = other.server().path().equals(server.path());
        String holder = itself ? "the same server" : Messages.of(other.server().name());
        boolean sameName = server.host().equalsIgnoreCase(other.server().host());
        String where = sameName || machine.equals(Machines.LOOPBACK)
                ? " on host " + Messages.of(server.host())
                : ", which listens on the same machine " + Messages.of(machine);
        var link = new Link(other.path(), "the other port");
        String use = mine.purpose() + " port " + port;
        Optional<ServerModel> wildcard = Stream.of(other.server(), server)
                .filter(s -> !sameName && Machines.everywhere(s.listen()))
                .findFirst();
        if (wildcard.isPresent()) {
            ServerModel binding = wildcard.get();
            found.add(
                    Code.NW101,
                    mine.path(),
                    link,
                    """
                    The %s of `%s` is already used as the %s port of %s: `%s` and `%s` are one machine, and `%s` listens
                    on all its addresses (`listen: %s`).

                    Set `listen` of each server to an address of its own, or give one of them another port.
                    """,
                    use,
                    server.name(),
                    other.purpose(),
                    holder,
                    other.server().host(),
                    server.host(),
                    binding.name(),
                    binding.listen());
            return;
        }
        found.add(Code.NW101, mine.path(), link, """
                The %s of `%s` is already used as the %s port of %s%s.

                Give one of them another port or host.""", use, server.name(), other.purpose(), holder, where);
    }

    private static void store(ServerModel server, Map<String, ServerModel> taken, Diagnostics found) {
        if (!server.votes()) {
            return;
        }
        String directory = server.storeDir().replaceAll("/+$", "").replaceFirst("^\\./", "");
        ServerModel other = null;
        for (String machine : Machines.of(server)) {
            ServerModel holder = taken.putIfAbsent(machine + " " + directory, server);
            other = other == null ? holder : other;
        }
        if (other != null && !server.name().text().isEmpty() && !same(server, other)) {

            boolean standIn = server.role() == Role.STAND_IN;
            String who = (standIn ? "stand-in for " : "server ") + Messages.of(server.name());
            String host = Messages.of(server.host()) + (standIn ? "; a stand-in must start empty" : "");
            var holder = new Link(other.path(), "the other server");
            Path at = server.path().child("store_dir");
            found.add(Code.NW105, at, holder, """
                    The %s would use the store directory `%s` of `%s` on host %s.

                    Put `{server}` into `store_dir`, or give this server a directory of its own.
                    """, who, server.storeDir(), other.name(), host);
        }
    }

    /** Returns whether both have the same name, which is reported already. */
    private static boolean same(ServerModel a, ServerModel b) {
        return a.name().equals(b.name()) && a.role() != Role.STAND_IN && b.role() != Role.STAND_IN;
    }

    private static void listeners(ResolvedTopology topology, Diagnostics found) {
        ClusterModel backbone = topology.backbone();
        List<ServerModel> closed = backbone.servers().stream()
                .filter(s -> backbone.gateway() != null && s.ports().gateway() == null)
                .toList();
        closed.forEach(s -> found.add(Code.NW102, s.path(), """
                The server `%s` has no gateway port, but the topology declares gateways.

                Add `ports.gateway` on every server of the cluster.""", s.name()));
        Path.ROOT.child("leaf_clusters").each(topology.source().leafClusters(), (leaf, leafAt) -> {
            leafAt.child("remotes").each(leaf.remotes(), (remote, at) -> {
                List<SiteName> sites = remote.sites();
                if (backbone.servers().stream()
                        .noneMatch(s -> s.ports().leaf() != null && (sites.isEmpty() || sites.contains(s.site())))) {
                    String where = (sites.size() == 1 ? " in site " : " in the sites ") + Messages.all(sites);
                    String in = sites.isEmpty() ? "" : where;
                    found.add(Code.NW102, at, """
                            The leaf cluster `%s` finds no server of the backbone with a leaf port%s.

                            Add `ports.leaf` to servers of the backbone%s.""", leaf.name(), in, in);
                }
            });
        });
    }
}

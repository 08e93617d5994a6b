package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that servers of one machine share no port and no store directory, and that required listeners exist. */
final class PortRules implements Rule {
    /** A port of a server, by its key under {@code ports}. */
    private record PortUse(ServerModel server, String purpose) {
        Path path() {
            return server.path().child("ports").child(purpose);
        }
    }

    @Override
    public boolean spansSites() {
        return true;
    }

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        Map<String, List<PortUse>> ports = new HashMap<>();
        Map<String, ServerModel> stores = new HashMap<>();
        for (ClusterModel cluster : topology.clusters()) {
            // A replacement uses the address of the server that it replaces, and never runs beside it.
            cluster.all().filter(server -> server.role() != Role.REPLACEMENT).forEach(server -> {
                checkPorts(server, cluster, ports, diagnostics);
                checkStoreDirectory(server, stores, diagnostics);
            });
        }
        checkRequiredListeners(topology, diagnostics);
    }

    private static void checkPorts(
            ServerModel server, ClusterModel cluster, Map<String, List<PortUse>> inUse, Diagnostics diagnostics) {
        var openPorts = new LinkedHashMap<>(server.ports().byPurpose());
        if (!cluster.hasRoutePort(server)) {
            openPorts.remove("cluster");
        }
        openPorts.forEach((purpose, port) -> {
            var current = new PortUse(server, purpose);
            boolean reported = false;
            for (String machine : Machines.namesOf(server)) {
                List<PortUse> others = inUse.computeIfAbsent(machine + " " + port, k -> new ArrayList<>());
                PortUse other = others.stream()
                        .filter(o -> Machines.isListenAddressShared(o.server(), server))
                        .findFirst()
                        .orElse(null);
                others.add(current);
                if (other != null && !reported) {
                    reportPortConflict(current, other, port, machine, diagnostics);
                    reported = true;
                }
            }
        });
    }

    private static void reportPortConflict(
            PortUse current, PortUse other, int port, String machine, Diagnostics diagnostics) {

        ServerModel server = current.server();
        boolean sameServer = other.server().path().equals(server.path());
        String holder = sameServer
                ? "the same server"
                : "server " + Messages.quote(other.server().name());
        boolean sameHostName = server.host().equalsIgnoreCase(other.server().host());
        String where = sameHostName || machine.equals(Machines.LOOPBACK)
                ? " on host " + Messages.quote(server.host())
                : ", which listens on the same machine " + Messages.quote(machine);
        var link = new Link(other.path(), "conflicting port");
        String use = current.purpose() + " port " + port;
        Optional<ServerModel> wildcard = Stream.of(other.server(), server)
                .filter(s -> !sameHostName && Machines.isWildcard(s.listen()))
                .findFirst();
        if (wildcard.isPresent()) {
            ServerModel binding = wildcard.get();
            diagnostics.add(
                    Code.NW101,
                    current.path(),
                    link,
                    """
                    The %s of server `%s` conflicts with the %s port of %s. `%s` and `%s` are the same machine, and
                    `%s` listens on all interfaces (`listen: %s`).

                    Set a different `listen` address on each server, or change one of the ports.""",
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
        diagnostics.add(Code.NW101, current.path(), link, """
                The %s of server `%s` conflicts with the %s port of %s%s.

                Change one of the ports or hosts.""", use, server.name(), other.purpose(), holder, where);
    }

    private static void checkStoreDirectory(
            ServerModel server, Map<String, ServerModel> inUse, Diagnostics diagnostics) {
        if (!server.votes()) {
            return;
        }
        String directory = server.storeDir().replaceAll("/+$", "").replaceFirst("^\\./", "");
        ServerModel other = null;
        for (String machine : Machines.namesOf(server)) {
            ServerModel holder = inUse.putIfAbsent(machine + " " + directory, server);
            other = other == null ? holder : other;
        }
        if (other != null && !server.name().text().isEmpty() && !isDuplicateName(server, other)) {

            boolean standIn = server.role() == Role.STAND_IN;
            String subject = (standIn ? "The stand-in for " : "Server ") + Messages.quote(server.name());
            String host =
                    Messages.quote(server.host()) + (standIn ? ". A stand-in must start with an empty store" : "");
            var holder = new Link(other.path(), "other server");
            Path path = server.path().child("store_dir");
            diagnostics.add(Code.NW105, path, holder, """
                    %s would share the store directory `%s` with server `%s` on host %s.

                    Include `{server}` in `store_dir`, or set a separate `store_dir` for this server.""", subject, server.storeDir(), other.name(), host);
        }
    }

    /** {@link NameRules} reports a duplicate name. A stand-in has the name of its original by design. */
    private static boolean isDuplicateName(ServerModel first, ServerModel second) {
        return first.name().equals(second.name()) && first.role() != Role.STAND_IN && second.role() != Role.STAND_IN;
    }

    private static void checkRequiredListeners(ResolvedTopology topology, Diagnostics diagnostics) {
        ClusterModel backbone = topology.backbone();
        List<ServerModel> withoutGatewayPort = backbone.servers().stream()
                .filter(s -> backbone.gateway() != null && s.ports().gateway() == null)
                .toList();
        withoutGatewayPort.forEach(s -> diagnostics.add(Code.NW102, s.path(), """
                Server `%s` has no gateway port, but the topology declares a gateway.

                Set `ports.gateway` on every server of the cluster.""", s.name()));
        Path.ROOT.child("leaf_clusters").forEachItem(topology.source().leafClusters(), (leaf, leafPath) -> {
            leafPath.child("remotes").forEachItem(leaf.remotes(), (remote, path) -> {
                List<SiteName> sites = remote.sites();
                if (backbone.servers().stream()
                        .noneMatch(s -> s.ports().leaf() != null && (sites.isEmpty() || sites.contains(s.site())))) {
                    String where = (sites.size() == 1 ? " in site " : " in sites ") + Messages.quoteAll(sites);
                    String inSites = sites.isEmpty() ? "" : where;
                    diagnostics.add(Code.NW102, path, """
                            Leaf cluster `%s` cannot connect: no server of the main cluster%s has a leaf port.

                            Set `ports.leaf` on servers of the main cluster%s.""", leaf.name(), inSites, inSites);
                }
            });
        });
    }
}

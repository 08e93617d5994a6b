package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Adapts a topology to the replacement servers that are running. A lost site is rebuilt under new names and keeps them,
 * because nats-server refuses removed names (permanently on 2.10.27, for five minutes on later versions). Until the
 * topology is updated, it is read as if it already declared the replacements.
 *
 * @param topology the topology with replacements in place of the servers that they replaced
 * @param notes the differences from the topology as written, one sentence each
 */
public record ReplacementResolver(ResolvedTopology topology, List<String> notes) {
    /** Resolves the replacements, and adds the derived standby servers that are running. */
    public static ReplacementResolver of(ResolvedTopology topology, ClusterSnapshot seen) {
        ClusterModel backbone = RunningStandbys.addTo(topology, seen).backbone();
        Stream<Member> members = seen.meta().members().isEmpty() // without a leader, only streams list the members
                ? seen.streams().stream().flatMap(s -> s.members().stream())
                : seen.meta().members().stream();
        Set<ServerName> here = Stream.concat(
                        seen.members().stream().map(ServerState::name),
                        members.flatMap(m -> Stream.ofNullable(m.name())))
                .collect(Collectors.toSet());
        var notes = new ArrayList<String>();
        ClusterModel now = backbone;
        for (Site site : topology.source().sites()) {
            boolean originals = backbone.in(site.name()).stream().anyMatch(s -> here.contains(s.name()));
            List<ServerModel> generation = originals ? replaced(now, site, here) : generation(backbone, site, here);
            if (!generation.isEmpty()) {
                now = now.replaced(site.name(), generation);
                List<ServerName> names = generation.stream()
                        .map(ServerModel::name)
                        .filter(n -> backbone.server(n).isEmpty())
                        .toList();
                String what = originals
                        ? Messages.text("In the site `%s`, declared servers were replaced by %s.", site.name(), names)
                        : Messages.text("The site `%s` runs as %s.", site.name(), names);
                notes.add(what + " " + advice(names));
            }
        }
        return new ReplacementResolver(
                new ResolvedTopology(topology.source(), now, topology.leafClusters(), topology.doubts()), notes);
    }

    private static String advice(List<ServerName> running) {
        String keys = running.stream()
                .map(n -> "`{ name: " + n.text().replaceFirst("[.][^.]*$", "") + ", generation: " + number(n)
                        + ", ... }`")
                .collect(Collectors.joining(", "));
        String whose = running.size() == 1 ? "the server" : "these servers";
        return "Write this into the topology, and keep the other keys of " + whose + ": " + keys + ".";
    }

    /** Returns the servers of a site in which individual servers were replaced; empty if none was. */
    private static List<ServerModel> replaced(ClusterModel now, Site site, Set<ServerName> here) {
        var servers = new ArrayList<ServerModel>();
        for (ServerModel server : now.in(site.name())) {
            ServerModel other = now.replacements(server.name().text()).stream()
                    .filter(r -> here.contains(r.name()))
                    .findFirst()
                    .orElse(null);
            if (other != null && here.contains(server.name())) {
                return List.of(); // both run: the replacement has not taken over yet
            }
            servers.add(other == null ? server : other);
        }
        return servers.equals(now.in(site.name())) ? List.of() : servers;
    }

    /** Returns the generation of a site's replacements of which the most servers are present; empty if none is. */
    private static List<ServerModel> generation(ClusterModel backbone, Site site, Set<ServerName> here) {
        return IntStream.range(0, site.replacements())
                .mapToObj(n -> backbone.in(site.name()).stream()
                        .flatMap(s -> backbone.replacements(s.name().text()).stream()
                                .skip(n)
                                .limit(1))
                        .toList())
                .filter(g -> there(g, here) > 0)
                .reduce((one, other) -> there(other, here) > there(one, here) ? other : one)
                .orElse(List.of());
    }

    private static long there(List<ServerModel> generation, Set<ServerName> here) {
        return generation.stream().filter(r -> here.contains(r.name())).count();
    }

    private static String number(ServerName name) {
        return name.text().substring(name.text().lastIndexOf('.') + 1);
    }
}

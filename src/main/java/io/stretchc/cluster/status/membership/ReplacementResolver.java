package io.stretchc.cluster.status.membership;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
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
    public static ReplacementResolver of(ResolvedTopology topology, ClusterSnapshot snapshot) {
        ClusterModel backbone = RunningStandbys.addTo(topology, snapshot).backbone();
        Stream<Member> members = snapshot.meta().members().isEmpty() // without a leader, only streams list the members
                ? snapshot.streams().stream().flatMap(s -> s.members().stream())
                : snapshot.meta().members().stream();
        Set<ServerName> present = Stream.concat(
                        snapshot.ownClusterServers().stream().map(ServerState::name),
                        members.flatMap(m -> Stream.ofNullable(m.name())))
                .collect(Collectors.toSet());
        var notes = new ArrayList<String>();
        ClusterModel resolved = backbone;
        for (Site site : topology.source().sites()) {
            boolean hasOriginals = backbone.serversIn(site.name()).stream().anyMatch(s -> present.contains(s.name()));
            List<ServerModel> generation = hasOriginals
                    ? findIndividualReplacements(resolved, site, present)
                    : findRunningGeneration(backbone, site, present);
            if (!generation.isEmpty()) {
                resolved = resolved.withSiteReplaced(site.name(), generation);
                List<ServerName> names = generation.stream()
                        .map(ServerModel::name)
                        .filter(n -> backbone.server(n).isEmpty())
                        .toList();
                notes.add(
                        Messages.format("Site `%s` now runs %s. %s", site.name(), names, describeTopologyEdit(names)));
            }
        }
        return new ReplacementResolver(
                new ResolvedTopology(topology.source(), resolved, topology.leafClusters(), topology.doubts()), notes);
    }

    private static String describeTopologyEdit(List<ServerName> running) {
        var declaredByGeneration = new TreeMap<String, List<String>>();
        for (ServerName name : running) {
            declaredByGeneration
                    .computeIfAbsent(generationNumber(name), unused -> new ArrayList<>())
                    .add(name.text().replaceFirst("[.][^.]*$", ""));
        }
        return declaredByGeneration.entrySet().stream()
                .map(entry -> "`generation: " + entry.getKey() + "` on "
                        + entry.getValue().stream().map(Messages::quote).collect(Collectors.joining(", ")))
                .collect(Collectors.joining(" and ", "In the topology, set ", "."));
    }

    /** Returns the servers of a site in which individual servers were replaced; empty if none was. */
    private static List<ServerModel> findIndividualReplacements(
            ClusterModel resolved, Site site, Set<ServerName> present) {
        var servers = new ArrayList<ServerModel>();
        for (ServerModel server : resolved.serversIn(site.name())) {
            ServerModel other = resolved.replacementsOf(server.name().text()).stream()
                    .filter(r -> present.contains(r.name()))
                    .findFirst()
                    .orElse(null);
            if (other != null && present.contains(server.name())) {
                return List.of(); // both run: the replacement has not taken over yet
            }
            servers.add(other == null ? server : other);
        }
        return servers.equals(resolved.serversIn(site.name())) ? List.of() : servers;
    }

    /** Returns the generation of a site's replacements of which the most servers are present; empty if none is. */
    private static List<ServerModel> findRunningGeneration(ClusterModel backbone, Site site, Set<ServerName> present) {
        return IntStream.range(0, site.replacements())
                .mapToObj(n -> backbone.serversIn(site.name()).stream()
                        .flatMap(s -> backbone.replacementsOf(s.name().text()).stream()
                                .skip(n)
                                .limit(1))
                        .toList())
                .filter(g -> countPresent(g, present) > 0)
                .reduce((one, other) -> countPresent(other, present) > countPresent(one, present) ? other : one)
                .orElse(List.of());
    }

    private static long countPresent(List<ServerModel> generation, Set<ServerName> present) {
        return generation.stream().filter(r -> present.contains(r.name())).count();
    }

    private static String generationNumber(ServerName name) {
        return name.text().substring(name.text().lastIndexOf('.') + 1);
    }
}

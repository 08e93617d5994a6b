package io.stretchc.compiler.resolve;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Any set of servers that are lost together, taken as a site of its own: {@code us_1,us_2,emea}. What holds for the loss
 * of a site, from the choice of the technique to the attestation, holds for it in the same way. Names are those of
 * servers and of sites. The other servers of their sites stay where they are, and keep their tags.
 */
public record FailureScope(ResolvedTopology topology, SiteName name, SortedSet<String> parts) {
    /** The name of the set: its parts in order, without those that are named twice. */
    public static SiteName named(Collection<?> parts) {
        return new SiteName(parts.stream()
                .flatMap(p -> Arrays.stream(p.toString().split(",", -1)))
                .map(String::strip)
                .filter(p -> !p.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(",")));
    }

    /** The names of servers and sites that the name of a set consists of. */
    public static List<String> parts(SiteName name) {
        return List.of(name.text().split(",", -1));
    }

    /**
     * The topology in which these servers are a site of that name; the same topology if it has a site of that name, or
     * lacks one of its parts.
     */
    public static ResolvedTopology in(ResolvedTopology topology, SiteName name) {
        return unknown(topology, name).isEmpty() ? withUndeclared(topology, name) : topology;
    }

    /**
     * The same topology also if it lacks some of the parts: these are then taken for servers that it no longer has, and
     * that a live cluster may still count.
     */
    public static ResolvedTopology withUndeclared(ResolvedTopology topology, SiteName name) {
        return topology.source().site(name).isPresent()
                ? topology
                : of(topology, name).regrouped();
    }

    /** The parts of a name that are neither servers nor sites of the topology. */
    public static List<String> unknown(ResolvedTopology topology, SiteName name) {
        return of(topology, name).unknown();
    }

    private static FailureScope of(ResolvedTopology topology, SiteName name) {
        return new FailureScope(topology, name, new TreeSet<>(parts(name)));
    }

    private List<String> unknown() {
        return parts.stream()
                .filter(p -> topology.source().site(new SiteName(p)).isEmpty())
                .filter(p -> topology.backbone().server(new ServerName(p)).isEmpty())
                .filter(p -> topology.backbone().reserves(Role.ARBITER).stream()
                        .noneMatch(a -> a.name().text().equals(p)))
                .toList();
    }

    private ResolvedTopology regrouped() {
        var sites = new ArrayList<Site>();
        var lost = new ArrayList<ServerSpec>();
        int replacements = 0;
        for (Site site : topology.source().sites()) {
            Map<Boolean, List<ServerSpec>> servers = site.servers().stream()
                    .collect(Collectors.partitioningBy(
                            s -> whole(site) || parts.contains(s.currentName().text())));
            List<ServerSpec> gone = servers.getOrDefault(true, List.of());
            replacements = gone.isEmpty() ? replacements : Math.max(replacements, site.replacements());
            lost.addAll(gone);
            sites.add(site.with(servers.getOrDefault(false, List.of())));
        }
        sites.add(new Site(
                name, null, null, false, topology.source().defaults(), lost, List.of(), List.of(), replacements));
        ClusterModel backbone = topology.backbone();
        // nothing is known of them but their names
        Stream<ServerModel> undeclared =
                unknown().stream().map(n -> ServerModel.former(new ServerName(n), Role.SERVER, name, "", ""));
        return new ResolvedTopology(
                topology.source().with(sites),
                backbone.grouped(
                        Stream.concat(backbone.servers().stream().map(s -> grouped(s, lost)), undeclared)
                                .toList(),
                        backbone.reserves().stream().map(s -> grouped(s, lost)).toList()),
                topology.leafClusters(),
                topology.doubts());
    }

    /** A server belongs to the set itself; its replacement does so in its place; the reserves of a whole site do, too. */
    private ServerModel grouped(ServerModel server, List<ServerSpec> lost) {
        String own = server.name().text();
        boolean of = switch (server.role()) {
            case SERVER, ARBITER -> parts.contains(own);
            case REPLACEMENT ->
                lost.stream().anyMatch(s -> own.startsWith(s.name().text() + "."));
            case STAND_IN -> false;
        };
        boolean site = topology.source().site(server.site()).filter(this::whole).isPresent();
        return of || site ? server.with(server.role(), name) : server;
    }

    /** Returns whether a site is lost as a whole: by its name, or because each of its servers is named. */
    private boolean whole(Site site) {
        return parts.contains(site.name().text())
                || (!site.servers().isEmpty()
                        && site.servers().stream()
                                .allMatch(s -> parts.contains(s.currentName().text())));
    }
}

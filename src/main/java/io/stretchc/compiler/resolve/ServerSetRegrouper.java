package io.stretchc.compiler.resolve;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import java.util.ArrayList;
import java.util.List;

/** Moves the members of a {@link FailureScope.ServerSet} out of their sites, into a new site named after the set. */
final class ServerSetRegrouper {
    private final ResolvedTopology topology;
    private final FailureScope.ServerSet scope;
    private final SiteName newSite;

    ServerSetRegrouper(ResolvedTopology topology, FailureScope.ServerSet scope) {
        this.topology = topology;
        this.scope = scope;
        this.newSite = scope.siteName();
    }

    /** Returns the regrouped topology. A site that loses all its servers remains, since placements still name it. */
    ResolvedTopology regroup() {
        var sites = new ArrayList<Site>();
        var moved = new ArrayList<ServerSpec>();
        int replacements = 0;
        for (Site site : topology.source().sites()) {
            var remaining = new ArrayList<ServerSpec>();
            for (ServerSpec server : site.servers()) {
                if (coversSite(site) || isMember(server.currentName())) {
                    moved.add(server);
                    replacements = Math.max(replacements, site.replacements());
                } else {
                    remaining.add(server);
                }
            }
            sites.add(site.withServers(remaining));
        }
        sites.add(new Site(
                newSite,
                null,
                null,
                /* preferredLeader= */ false,
                topology.source().defaults(),
                moved,
                List.of(),
                List.of(),
                replacements));
        return new ResolvedTopology(
                topology.source().withSites(sites), regroupBackbone(moved), topology.leafClusters(), topology.doubts());
    }

    private ClusterModel regroupBackbone(List<ServerSpec> moved) {
        ClusterModel backbone = topology.backbone();
        var servers = new ArrayList<>(reassign(backbone.servers(), moved));
        for (String name : scope.findUnknownMembers(topology)) {
            // Only the name of an undeclared server is known, not its host or store directory.
            servers.add(ServerModel.undeclared(new ServerName(name), Role.SERVER, newSite, "", ""));
        }
        return backbone.withServers(List.copyOf(servers), reassign(backbone.standbys(), moved));
    }

    private List<ServerModel> reassign(List<ServerModel> servers, List<ServerSpec> moved) {
        return servers.stream()
                .map(server -> belongsToScope(server, moved) ? server.withRoleAndSite(server.role(), newSite) : server)
                .toList();
    }

    /** A replacement follows the server that it replaces, and every standby follows a site that is lost completely. */
    private boolean belongsToScope(ServerModel server, List<ServerSpec> moved) {
        if (topology.source().site(server.site()).filter(this::coversSite).isPresent()) {
            return true;
        }
        return switch (server.role()) {
            case SERVER, ARBITER -> isMember(server.name());
            case REPLACEMENT ->
                moved.stream()
                        .anyMatch(original ->
                                server.name().text().startsWith(original.name().text() + "."));
            case STAND_IN -> false;
        };
    }

    /** Returns whether the set names the site itself, or each of its servers. */
    private boolean coversSite(Site site) {
        return scope.members().contains(site.name().text())
                || (!site.servers().isEmpty()
                        && site.servers().stream().allMatch(server -> isMember(server.currentName())));
    }

    private boolean isMember(ServerName server) {
        return scope.members().contains(server.text());
    }
}

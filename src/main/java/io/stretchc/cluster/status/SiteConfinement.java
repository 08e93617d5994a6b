package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import java.util.List;
import java.util.Optional;

/**
 * Finds the replicated streams that are confined to one site although their placement allows more. nats-server spreads
 * replicas over unique tags, not over sites, so this happens by chance, and to every stream after a failover. {@code
 * status} reports these streams, and the planner spreads them.
 */
public record SiteConfinement(MembershipView membership) {
    /**
     * Returns the site to which a stream is confined. Empty if it spans sites, if no running server of another site
     * matches its placement, and while it is being moved or lacks a replica.
     */
    public Optional<SiteName> confinedTo(StreamState stream) {
        return onlySiteOf(stream)
                .filter(site ->
                        !serversOutside(site, stream.config().placementTags()).isEmpty());
    }

    /** Returns the site of a replicated stream whose replicas all run in it, whatever its placement asks for. */
    Optional<SiteName> onlySiteOf(StreamState stream) {
        List<Member> members = stream.members();
        if (members.size() < 2 || members.size() != stream.config().replicas()) {
            return Optional.empty();
        }
        List<Optional<SiteName>> sites = members.stream()
                .map(member -> membership.server(member).flatMap(this::siteOf))
                .distinct()
                .toList();
        return sites.size() == 1 ? sites.get(0) : Optional.empty();
    }

    /** Returns the running servers of other sites that can take a replica of a stream with these placement tags. */
    public List<ServerName> serversOutside(SiteName site, List<String> placementTags) {
        return membership.respondingNames(server -> server.jetstream() == ServerState.JetStream.ENABLED
                && membership.isDeclaredAs(server, m -> m.role() == Role.SERVER || m.role() == Role.REPLACEMENT)
                && Tag.matches(server.tags(), placementTags)
                && siteOf(server).filter(other -> !other.equals(site)).isPresent());
    }

    private Optional<SiteName> siteOf(ServerState server) {
        return membership.declarationOf(server).map(ServerModel::declaredSite);
    }
}

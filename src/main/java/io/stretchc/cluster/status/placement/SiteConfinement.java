package io.stretchc.cluster.status.placement;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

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
                .filter(site -> !serversOutside(site, stream, stream.config().placementTags())
                        .isEmpty());
    }

    /** Returns the site of a replicated stream whose replicas all run in it, whatever its placement asks for. */
    public Optional<SiteName> onlySiteOf(StreamState stream) {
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
    public List<ServerName> serversOutside(SiteName site, StreamState stream, List<String> placementTags) {
        return membership.respondingNames(server -> canHoldReplicas(server, stream)
                && Tag.matches(server.tags(), placementTags)
                && siteOf(server).filter(other -> !other.equals(site)).isPresent());
    }

    /**
     * Returns the replicas of a stream in the site that has their quorum. Empty if there is no such site, if the running
     * servers allow nothing better, and while the stream is being moved or lacks a replica.
     */
    public List<Member> findAvoidableQuorum(StreamState stream, String uniquePrefix) {
        List<ServerName> peers = stream.members().stream()
                .flatMap(member -> membership.server(member).stream())
                .filter(server -> siteOf(server).isPresent())
                .map(ServerState::name)
                .toList();
        if (peers.size() != stream.config().replicas()
                || peers.size() != stream.members().size()) {
            return List.of();
        }
        SiteQuorums quorums = amongRunningServers(stream, uniquePrefix);
        return quorums.findMoves(peers, stream.config().placementTags(), server -> true).stream()
                .findFirst()
                .map(move -> quorums.inSite(peers, quorums.siteOf().apply(move.source())))
                .map(crowded -> stream.members().stream()
                        .filter(member -> member.isAnyOf(crowded))
                        .toList())
                .orElse(List.of());
    }

    private SiteQuorums amongRunningServers(StreamState stream, String uniquePrefix) {
        var tags = new TreeMap<ServerName, List<String>>();
        membership.responding().stream()
                .filter(server -> canHoldReplicas(server, stream))
                .forEach(server -> tags.put(server.name(), server.tags()));
        return new SiteQuorums(
                tags,
                server -> membership
                        .server(server)
                        .flatMap(this::siteOf)
                        .map(SiteName::text)
                        .orElse(""),
                uniquePrefix);
    }

    private boolean canHoldReplicas(ServerState server, StreamState stream) {
        return membership.isInClusterOf(stream, server)
                && server.jetstream() == ServerState.JetStream.ENABLED
                && membership.isDeclaredAs(server, m -> m.role() == Role.SERVER || m.role() == Role.REPLACEMENT);
    }

    private Optional<SiteName> siteOf(ServerState server) {
        return membership.declarationOf(server).map(ServerModel::declaredSite);
    }
}

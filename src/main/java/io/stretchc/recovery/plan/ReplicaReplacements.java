package io.stretchc.recovery.plan;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.StreamId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the server that can take over a replica, without changing the stream's placement or reducing its sites. */
public record ReplicaReplacements(ResolvedTopology topology, ClusterSnapshot snapshot) {

    /** Returns the move of a replica, preferably within its site; empty if no server can take it. */
    public Optional<MoveReplica> findMove(StreamState stream, ServerName source) {
        return findMove(stream, source, server -> true);
    }

    /** Does the same, but only to a server that {@code isUsable} accepts. */
    public Optional<MoveReplica> findMove(StreamState stream, ServerName source, Predicate<ServerName> isUsable) {
        List<ServerName> staying = stream.members().stream()
                .flatMap(peer -> Stream.ofNullable(peer.name()))
                .filter(peer -> !peer.equals(source))
                .toList();
        long sites = countSites(staying, source);
        return snapshot.ownClusterServers().stream()
                .filter(server -> server.jetstream() == ServerState.JetStream.ENABLED)
                .map(ServerState::name)
                .filter(isUsable)
                .filter(server -> !stream.hasMember(server) && snapshot.meta().hasMember(server))
                .filter(server -> matchesPlacement(stream, server, staying) && countSites(staying, server) >= sites)
                .min(Comparator.comparing((ServerName server) -> !siteOf(server).equals(siteOf(source)))
                        .thenComparing(Comparator.naturalOrder()))
                .map(server -> new MoveReplica(StreamId.of(stream), List.of(source), 0, tagsOf(server)));
    }

    private boolean matchesPlacement(StreamState stream, ServerName server, List<ServerName> staying) {
        String uniquePrefix = topology.backbone().uniqueTag().prefix();
        return snapshot.server(server)
                        .filter(state -> snapshot.isInClusterOf(stream, state))
                        .isPresent()
                && !Tag.findCandidates(
                                List.of(server), staying, stream.config().placementTags(), uniquePrefix, this::tagsOf)
                        .isEmpty();
    }

    /** A stand-in has the name of a server in the lost site, but adds no site. */
    private long countSites(List<ServerName> staying, ServerName other) {
        return Stream.concat(staying.stream(), Stream.of(other))
                .filter(server -> !tagsOf(server).contains(Tag.NO_STREAMS))
                .map(this::siteOf)
                .distinct()
                .count();
    }

    private Optional<SiteName> siteOf(ServerName server) {
        return snapshot.server(server)
                .map(ServerState::site)
                .or(() -> topology.source().siteOf(tagsOf(server)));
    }

    private List<String> tagsOf(ServerName server) {
        return snapshot.server(server).map(ServerState::tags).orElse(List.of());
    }
}

package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.StoreCapacity;
import io.stretchc.compiler.resolve.StoreCapacity.Shortage;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Tracks the file storage that moved streams take on their new servers. The meta leader refuses a move to servers that
 * lack the capacity for the stream's {@code max_bytes} (500/10047 on 2.10.27). A stream without that limit moves
 * anyway, and a server whose store fills up disables JetStream for all its streams.
 */
public final class MoveCapacity {
    private final PlacementSearch placements;
    private final StoreCapacity storage;

    public MoveCapacity(PlanningContext context, PlacementSearch placements) {
        this.placements = placements;
        storage = new StoreCapacity(context.cluster().all().toList());
        for (ServerState server : context.reachableServers().values()) {
            long limit = server.live().usage().storageLimit();
            if (limit > 0) {
                storage.setLimit(server.name(), limit);
            }
        }
        for (StreamAssessment stream : context.streams()) {
            stream.holders().forEach(holder -> storage.reserve(holder, stream.requiredBytes()));
        }
    }

    /** Reserves storage for a stream on the servers with these tags, and returns a refusal if they have too little. */
    public Optional<Refusal> reserve(StreamAssessment stream, List<String> tags) {
        List<Shortage> shortages = storage.reserveReplicas(
                placements.forStream(stream).candidates(tags),
                stream.replicas(),
                stream.requiredBytes(),
                stream.holders());
        if (shortages.isEmpty()) {
            return Optional.empty();
        }
        List<ServerName> servers = shortages.stream().map(Shortage::server).toList();
        long neededBytes = shortages.stream().mapToLong(Shortage::needed).max().orElse(0);
        long excessBytes = shortages.stream()
                .mapToLong(shortage -> shortage.needed() - shortage.limit())
                .max()
                .orElse(0);
        return Optional.of(Refusal.of(
                Reason.INSUFFICIENT_STORAGE,
                """
                Not enough storage to move stream `%s` to %s. It needs %s bytes per replica, so %s would use %s
                bytes in total, %s more than `max_file_store`.

                In the topology, raise `max_file_store` of %s to at least %s. Then compile, restart these
                servers one at a time, and run this command again.""",
                stream.id(),
                tags,
                stream.requiredBytes(),
                servers,
                neededBytes,
                excessBytes,
                servers,
                neededBytes));
    }

    /** Reserves storage for one more replica of a stream on the server with the most room. */
    public void reserveOnEmptiest(StreamAssessment stream, List<ServerName> servers) {
        servers.stream()
                .max(Comparator.comparing(storage::freeBytes))
                .ifPresent(server -> storage.reserve(server, stream.requiredBytes()));
    }

    public boolean hasRoom(StreamAssessment stream, ServerName server) {
        return storage.freeBytes(server) >= stream.requiredBytes();
    }
}

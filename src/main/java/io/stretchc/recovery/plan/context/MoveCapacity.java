package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.StoreRoom;
import io.stretchc.compiler.resolve.StoreRoom.Shortage;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanPreconditions;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.StreamAssessment;
import java.util.List;
import java.util.stream.Stream;

/**
 * The room that streams find on the servers that they move to. The meta leader refuses a move to servers without room for
 * the stream's max_bytes (500/10047 on 2.10.27). A stream without that limit moves anyway, and a server whose store is full
 * switches its JetStream off, with all that it holds.
 */
public final class MoveCapacity {
    private final PlacementSearch homes;
    private final StoreRoom room;

    public MoveCapacity(PlanningContext facts, PlacementSearch homes) {
        this.homes = homes;
        room = new StoreRoom(facts.cluster().all().toList());
        for (ServerState server : facts.reachableServers.values()) {
            long limit = server.now().usage().storageLimit();
            if (limit > 0) {
                room.limit(server.name(), limit);
            }
        }
        facts.streams().forEach(f -> f.holders().forEach(n -> room.hold(n, f.requiredBytes())));
    }

    /** Moves a stream to servers with these tags; empty if they have room for it. */
    public Stream<Refusal> move(StreamAssessment fate, List<String> tags) {
        List<Shortage> lacking =
                room.take(homes.candidates(tags), fate.replicas(), fate.requiredBytes(), fate.holders());
        if (lacking.isEmpty()) {
            return Stream.empty();
        }
        List<ServerName> servers = lacking.stream().map(Shortage::server).toList();
        long needed = lacking.stream().mapToLong(Shortage::needed).max().orElse(0);
        long more =
                lacking.stream().mapToLong(l -> l.needed() - l.limit()).max().orElse(0);
        return PlanPreconditions.refuse(
                true,
                Reason.NO_ROOM,
                """
                The %s is to move to %s and needs %s bytes there, but %s [has|have] no room: %s bytes would be needed in all, %s more
                than `max_file_store` allows.

                Set `max_file_store` of %s to at least %s in the topology, compile, restart these servers one at a time with it, and
                plan again.""",
                fate.label(),
                tags,
                fate.requiredBytes(),
                servers,
                needed,
                more,
                servers,
                needed);
    }
}

package io.stretchc.cluster.served;

import io.stretchc.cluster.served.ServedStream.Consumer;
import io.stretchc.cluster.served.ServedStream.Contents;
import io.stretchc.cluster.served.ServedStream.Copies;
import io.stretchc.cluster.served.ServedStream.Position;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Divides a record of a server into what only that server knows, which a journal must keep, and the replicated streams
 * and consumers, which the other servers can tell again at any time.
 */
public final class Assignments {
    private Assignments() {}

    /** Returns the streams and consumers that no other server has. */
    public static List<ServedStream> findUnreplicated(Served served) {
        return served.streams().stream()
                .map(stream -> stream.withConsumers(stream.consumers().stream()
                        .filter(consumer -> consumer.copies() != Copies.REPLICATED)
                        .toList()))
                .filter(stream -> stream.copies() != Copies.REPLICATED
                        || !stream.consumers().isEmpty())
                .toList();
    }

    /** Adds the replicated streams and durable consumers whose groups have the server as a member. */
    public static Served addReplicated(Served served, ClusterSnapshot snapshot) {
        var streams = new LinkedHashMap<AssetId, ServedStream>();
        served.streams().forEach(stream -> streams.put(stream.id(), stream));
        for (StreamState state : snapshot.streams()) {
            if (isOneOfSeveral(served.server(), state.members())) {
                var assigned = new ServedStream(
                        state.account(), state.name(), "", Copies.REPLICATED, Contents.NONE, List.of());
                ServedStream stream = streams.getOrDefault(assigned.id(), assigned);
                var consumers = new ArrayList<>(stream.consumers());
                state.consumers().stream()
                        .filter(consumer -> consumer.durable() && isOneOfSeveral(served.server(), consumer.members()))
                        .map(consumer -> new Consumer(
                                consumer.name(), "", Copies.REPLICATED, /* expires= */ false, Position.NONE))
                        .forEach(consumers::add);
                streams.put(stream.id(), stream.withConsumers(consumers));
            }
        }
        return served.withStreams(List.copyOf(streams.values()));
    }

    private static boolean isOneOfSeveral(ServerName server, List<Member> members) {
        return members.size() > 1 && members.stream().anyMatch(member -> member.is(server));
    }
}

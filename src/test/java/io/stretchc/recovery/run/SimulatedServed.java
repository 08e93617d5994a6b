package io.stretchc.recovery.run;

import io.stretchc.cluster.served.AssetId;
import io.stretchc.cluster.served.Logins;
import io.stretchc.cluster.served.Reading;
import io.stretchc.cluster.served.Served;
import io.stretchc.cluster.served.ServedStream;
import io.stretchc.cluster.served.ServedStream.Consumer;
import io.stretchc.cluster.served.ServedStream.Contents;
import io.stretchc.cluster.served.ServedStream.Copies;
import io.stretchc.cluster.served.ServedStream.Position;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;

/** Reads what a simulated server serves from the streams of a snapshot. */
final class SimulatedServed {
    private SimulatedServed() {}

    static Reading read(ServerState server, List<StreamState> streams) {
        var served = new ArrayList<ServedStream>();
        var configs = new HashMap<AssetId, StreamConfig>();
        for (StreamState stream : streams) {
            stream.replicaOn(server.name()).ifPresent(replica -> {
                served.add(new ServedStream(
                        stream.account(),
                        stream.name(),
                        Objects.toString(stream.live().raftGroup(), ""),
                        copiesOf(stream),
                        new Contents(replica.messages(), replica.startSequence(), replica.lastSequence(), null, null),
                        consumersOf(stream, server)));
                configs.put(AssetId.ofStream(stream.account(), stream.name()), stream.config());
            });
        }
        return new Reading(
                new Served(
                        server.name(),
                        server.live().id(),
                        null,
                        server.jetstream() == ServerState.JetStream.ENABLED,
                        List.of(),
                        List.of(),
                        List.of(),
                        Logins.UNKNOWN,
                        served),
                Instant.EPOCH,
                0,
                configs);
    }

    private static List<Consumer> consumersOf(StreamState stream, ServerState server) {
        return stream.consumers().stream()
                .filter(consumer -> consumer.members().stream().anyMatch(member -> member.is(server.name())))
                .map(consumer -> new Consumer(
                        consumer.name(),
                        "",
                        consumer.members().size() > 1 ? Copies.REPLICATED : Copies.ONLY_ON_DISK,
                        /* expires= */ !consumer.durable(),
                        Position.NONE))
                .toList();
    }

    private static Copies copiesOf(StreamState stream) {
        if (stream.members().size() > 1) {
            return Copies.REPLICATED;
        }
        return stream.config().isMemoryStorage() ? Copies.ONLY_IN_MEMORY : Copies.ONLY_ON_DISK;
    }
}

package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Predicts for which servers the meta leader rejects a move although they have the stream. It chooses the servers of a new
 * placement without regard to the present ones, so a holder must have room for a second replica (2.10 to 2.15). Scaling and
 * the move of one replica keep the present servers unchecked.
 */
public final class HolderLimits {
    private final PlanningContext context;
    private final Map<String, Map<ServerName, Long>> bytesByStorage = new HashMap<>();
    private final Map<ServerName, Integer> haAssets;

    public HolderLimits(PlanningContext context) {
        this.context = context;
        List<StreamState> streams =
                context.streams().stream().map(StreamAssessment::state).toList();
        haAssets = JetStreamLimits.countHaAssets(streams);
        context.streams().forEach(stream -> stream.holders().forEach(holder -> addBytes(stream, holder)));
    }

    private void addBytes(StreamAssessment stream, ServerName server) {
        StreamConfig config = stream.state().config();
        bytesOf(config.storage())
                .merge(server, Math.max(stream.state().bytes(), config.parsed().maxBytes()), Long::sum);
    }

    private Map<ServerName, Long> bytesOf(String storage) {
        return bytesByStorage.computeIfAbsent(storage, unused -> new HashMap<>());
    }

    /** Counts a stream on the new servers that it certainly gets, because its placement has no others. */
    public void record(StreamAssessment stream, List<ServerName> candidates) {
        if (candidates.size() <= stream.replicas()) {
            for (ServerName server : Lists.without(candidates, stream.holders())) {
                addBytes(stream, server);
                haAssets.merge(server, JetStreamLimits.countHaAssets(stream.state(), stream.replicas()), Integer::sum);
            }
        }
    }

    /** Returns the candidates of a placement without the holders that the meta leader would pass over. */
    public List<ServerName> filterAccepted(StreamAssessment stream, List<ServerName> candidates) {
        return candidates.stream()
                .filter(server -> !stream.holders().contains(server) || hasRoomAgain(stream, server))
                .toList();
    }

    /** Returns whether only such holders keep a stream from moving to these servers with so many replicas. */
    public boolean preventMove(StreamAssessment stream, List<ServerName> candidates, int replicas) {
        return candidates.size() >= replicas
                && filterAccepted(stream, candidates).size() < replicas;
    }

    private boolean hasRoomAgain(StreamAssessment stream, ServerName holder) {
        ServerState server = context.snapshot().server(holder).orElse(null);
        if (server == null) {
            return true;
        }
        StreamConfig config = stream.state().config();
        long maxBytes = config.parsed().maxBytes();
        long limit = server.live().usage().limit(config.storage());
        boolean lacksStorage =
                maxBytes > 0 && limit > 0 && bytesOf(config.storage()).getOrDefault(holder, 0L) + maxBytes > limit;
        // Up to 2.14, the meta leader compares the count with the meta group, before it adds the stream.
        long maxAssets = ServerLimits.of(server, context.cluster()).maxHaAssets();
        boolean lacksAssets = maxAssets > 0
                && !ServerFact.HA_ASSETS_LIMIT_ONLY_REQUESTS.isTrueFor(context.version())
                && haAssets.getOrDefault(holder, 0) >= maxAssets;
        return !lacksStorage && !lacksAssets;
    }
}

package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.json.Stored;
import io.stretchc.release.ServerFact;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The limits of a server other than its storage. Each is 0 if there is none, or if the server did not report it.
 *
 * @param maxHaAssets how many replicated streams and consumers it takes
 * @param maxAckPending the highest {@code max_ack_pending} of a consumer
 * @param maxRequestBatch the highest {@code max_batch} of a consumer
 * @param maxDuplicateWindowNanos the longest {@code duplicate_window} of a stream
 * @param defaultMaxConsumers the consumers of a stream, unless the stream or its account has a limit; from 2.15 on
 * @param reachedMaxConnections {@code max_connections}, if the server has as many clients
 * @param clients null if it was not requested
 */
public record ServerLimits(
        @JsonProperty("max_ha_assets") @Stored(optional = true)
        long maxHaAssets,

        @JsonProperty("max_ack_pending") @Stored(optional = true)
        long maxAckPending,

        @JsonProperty("max_request_batch") @Stored(optional = true)
        long maxRequestBatch,

        @JsonProperty("max_duplicate_window_ns") @Stored(optional = true)
        long maxDuplicateWindowNanos,

        @JsonProperty("default_max_consumers") @Stored(optional = true)
        long defaultMaxConsumers,

        @JsonProperty("reached_max_connections") @Stored(optional = true)
        long reachedMaxConnections,

        @JsonProperty("clients") @Nullable ClientUsage clients) {

    public static final ServerLimits NONE = new ServerLimits(0, 0, 0, 0, 0, 0);

    /** Creates limits whose use by clients was not requested. */
    public ServerLimits(
            long maxHaAssets,
            long maxAckPending,
            long maxRequestBatch,
            long maxDuplicateWindowNanos,
            long defaultMaxConsumers,
            long reachedMaxConnections) {
        this(
                maxHaAssets,
                maxAckPending,
                maxRequestBatch,
                maxDuplicateWindowNanos,
                defaultMaxConsumers,
                reachedMaxConnections,
                null);
    }

    public ServerLimits withClients(ClientUsage usage) {
        return new ServerLimits(
                maxHaAssets,
                maxAckPending,
                maxRequestBatch,
                maxDuplicateWindowNanos,
                defaultMaxConsumers,
                reachedMaxConnections,
                usage);
    }

    /** Returns the JetStream limits that the topology sets under {@code extra}. */
    public static ServerLimits declaredBy(ServerModel server) {
        Setting.Block limits = server.extra().block("jetstream").block("limits");
        long duplicateWindow = limits.text("duplicate_window")
                .flatMap(Age::parseServerSyntax)
                .map(age -> age.nanoseconds().longValue())
                .orElse(0L);
        return new ServerLimits(
                limitOf(limits, "max_ha_assets"),
                limitOf(limits, "max_ack_pending"),
                limitOf(limits, "max_request_batch"),
                duplicateWindow,
                limitOf(limits, "default_max_consumers"),
                0);
    }

    private static long limitOf(Setting.Block limits, String name) {
        return Math.max(0, limits.integer(name).orElse(0));
    }

    /** Returns the limits that a server runs with. Up to 2.10 it does not report them, so the declared ones count. */
    public static ServerLimits of(ServerState server, ClusterModel declared) {
        ServerLimits reported = Objects.requireNonNullElse(server.live().limits(), NONE);
        if (ServerFact.JETSTREAM_LIMITS_REPORTED.isTrueFor(server.version())) {
            return reported;
        }
        ServerLimits limits =
                declared.server(server.name()).map(ServerLimits::declaredBy).orElse(NONE);
        return new ServerLimits(
                limits.maxHaAssets,
                limits.maxAckPending,
                limits.maxRequestBatch,
                limits.maxDuplicateWindowNanos,
                limits.defaultMaxConsumers,
                reported.reachedMaxConnections,
                reported.clients);
    }

    /** Returns the limits by which requests to create a stream or consumer are checked. */
    public static ServerLimits ofMetaLeader(ClusterSnapshot snapshot, ClusterModel declared) {
        return Optional.ofNullable(snapshot.meta().live().leader())
                .flatMap(snapshot::server)
                .or(() -> snapshot.ownClusterServers().stream().findFirst())
                .map(server -> of(server, declared))
                .orElse(NONE);
    }
}

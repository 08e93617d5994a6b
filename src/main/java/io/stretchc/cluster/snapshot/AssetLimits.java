package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.json.Stored;
import java.util.Objects;

/**
 * What an account allows each of its streams and consumers. Each number is 0 if there is no limit.
 *
 * @param maxConsumers the consumers of one stream
 * @param maxAckPending the highest {@code max_ack_pending} of a consumer
 * @param maxFileStreamBytes the highest {@code max_bytes} of a stream with file storage
 * @param maxMemoryStreamBytes the same for memory storage
 * @param requiresMaxBytes whether every stream must set {@code max_bytes}
 */
public record AssetLimits(
        @JsonProperty("max_consumers") @Stored(optional = true)
        long maxConsumers,

        @JsonProperty("max_ack_pending") @Stored(optional = true)
        long maxAckPending,

        @JsonProperty("disk_max_stream_bytes") @Stored(optional = true)
        long maxFileStreamBytes,

        @JsonProperty("memory_max_stream_bytes") @Stored(optional = true)
        long maxMemoryStreamBytes,

        @JsonProperty("max_bytes_required") @Stored(optional = true)
        boolean requiresMaxBytes) {

    public static final AssetLimits NONE = new AssetLimits(0, 0, 0, 0, /* requiresMaxBytes= */ false);

    /** nats-server writes "no limit" as 0 or -1. */
    public AssetLimits {
        maxConsumers = Math.max(0, maxConsumers);
        maxAckPending = Math.max(0, maxAckPending);
        maxFileStreamBytes = Math.max(0, maxFileStreamBytes);
        maxMemoryStreamBytes = Math.max(0, maxMemoryStreamBytes);
    }

    static AssetLimits declaredBy(AccountSpec account) {
        Setting.Block extra = account.extra().block("jetstream");
        return new AssetLimits(
                Objects.requireNonNullElse(account.jetstream().maxConsumers(), 0),
                extra.integer("max_ack_pending").orElse(0),
                extra.integer("disk_max_stream_bytes", "store_max_stream_bytes").orElse(0),
                extra.integer("memory_max_stream_bytes", "mem_max_stream_bytes").orElse(0),
                account.requiresMaxBytes());
    }

    public long maxStreamBytes(String storage) {
        return storage.equals("memory") ? maxMemoryStreamBytes : maxFileStreamBytes;
    }
}

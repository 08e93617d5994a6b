package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.text.Messages;
import java.util.Collection;
import java.util.Optional;

/**
 * The JetStream limits of an account for streams with one replica count, or for all its streams. A tier for one count
 * charges the bytes of a stream once; limits for all streams charge them for every replica (2.10 to 2.15).
 *
 * @param replicas the replica count, or {@link #ANY_REPLICAS}
 * @param maxStreams like the other limits, {@link #UNLIMITED} if there is none
 * @param used the use by the observed streams
 */
public record AccountTier(
        @JsonProperty("replicas") int replicas,
        @JsonProperty("max_streams") long maxStreams,
        @JsonProperty("max_memory") long maxMemory,
        @JsonProperty("max_file") long maxFile,
        @JsonProperty("used") AccountUsage used) {
    public static final int ANY_REPLICAS = 0;
    public static final long UNLIMITED = -1;

    /** Returns this tier with the use by those of the account's streams that it covers. */
    AccountTier withUsageOf(Collection<StreamState> streams) {
        AccountUsage total = streams.stream().map(this::presentUsage).reduce(AccountUsage.NONE, AccountUsage::plus);
        return new AccountTier(replicas, maxStreams, maxMemory, maxFile, total);
    }

    /** Returns the name in the JWT, such as {@code R3}; empty for the limits of an account without tiers. */
    public String name() {
        return replicas == ANY_REPLICAS ? "" : "R" + replicas;
    }

    boolean covers(int streamReplicas) {
        return replicas == ANY_REPLICAS || replicas == streamReplicas;
    }

    AccountUsage usageOfNewStreams(int count, int streamReplicas, String storage, long bytesEach) {
        long bytes = count * charge(bytesEach, streamReplicas);
        return AccountUsage.of(count, storage, bytes, bytes);
    }

    /** Returns by how much the use of this tier changes when streams get a replica count that it covers. */
    AccountUsage usageOfScaling(Collection<StreamState> streams, int newReplicas) {
        return streams.stream()
                .map(stream -> usage(stream, newReplicas).minus(presentUsage(stream)))
                .reduce(AccountUsage.NONE, AccountUsage::plus);
    }

    private AccountUsage presentUsage(StreamState stream) {
        int streamReplicas = stream.config().replicas();
        return covers(streamReplicas) ? usage(stream, streamReplicas) : AccountUsage.NONE;
    }

    private AccountUsage usage(StreamState stream, int streamReplicas) {
        long reserved = charge(stream.config().parsed().maxBytes(), streamReplicas);
        return AccountUsage.of(1, stream.config().storage(), charge(stream.bytes(), streamReplicas), reserved);
    }

    private long charge(long bytes, int streamReplicas) {
        return replicas == ANY_REPLICAS ? bytes * streamReplicas : bytes;
    }

    /** Names the first limit that the further use would exceed. A limit whose use does not grow is not checked. */
    Optional<String> explainExcess(AccountUsage further) {
        return explainExcess("streams", maxStreams, used.streams(), further.streams())
                .or(() -> explainExcess("bytes of memory", maxMemory, used.memory(), further.memory()))
                .or(() -> explainExcess("bytes of file storage", maxFile, used.file(), further.file()))
                .or(() -> explainExcess(
                        "reserved bytes of memory", maxMemory, used.reservedMemory(), further.reservedMemory()))
                .or(() -> explainExcess(
                        "reserved bytes of file storage", maxFile, used.reservedFile(), further.reservedFile()));
    }

    private Optional<String> explainExcess(String unit, long limit, long present, long further) {
        if (limit == UNLIMITED || further <= 0 || present + further <= limit) {
            return Optional.empty();
        }
        String subject = replicas == ANY_REPLICAS ? "it" : "its tier " + name();
        return Optional.of(
                Messages.format("%s would need %s %s, and the limit is %s", subject, present + further, unit, limit));
    }
}

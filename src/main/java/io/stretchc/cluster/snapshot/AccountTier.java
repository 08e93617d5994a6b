package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Bytes;
import io.stretchc.platform.text.Messages;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The JetStream limits of an account for streams with one replica count, or for all its streams. A tier for one count
 * charges the bytes of a stream once; limits for all streams charge them for every replica (2.10 to 2.15).
 *
 * @param replicas the replica count, or {@link #ANY_REPLICAS}
 * @param maxStreams like the other limits, {@link #UNLIMITED} if there is none
 * @param used the use by the observed streams
 * @param assetLimits null if there are none
 */
public record AccountTier(
        @JsonProperty("replicas") int replicas,
        @JsonProperty("max_streams") long maxStreams,
        @JsonProperty("max_memory") long maxMemory,
        @JsonProperty("max_file") long maxFile,
        @JsonProperty("used") AccountUsage used,
        @JsonProperty("assets") @Nullable AssetLimits assetLimits) {
    public static final int ANY_REPLICAS = 0;
    public static final long UNLIMITED = -1;

    public AccountTier {
        assetLimits = AssetLimits.NONE.equals(assetLimits) ? null : assetLimits;
    }

    /** Returns the limits that the topology declares for an account, without their use. */
    static AccountTier declaredBy(AccountSpec account) {
        AccountSpec.JetStreamLimits limits = account.jetstream();
        int maxStreams = Objects.requireNonNullElse(limits.maxStreams(), 0);
        return new AccountTier(
                ANY_REPLICAS,
                maxStreams > 0 ? maxStreams : UNLIMITED,
                bytesOrUnlimited(limits.maxMemory()),
                bytesOrUnlimited(limits.maxFile()),
                AccountUsage.NONE,
                AssetLimits.declaredBy(account));
    }

    private static long bytesOrUnlimited(@Nullable Bytes limit) {
        return limit == null ? UNLIMITED : Math.max(UNLIMITED, limit.count());
    }

    boolean hasLimits() {
        return maxStreams != UNLIMITED || maxMemory != UNLIMITED || maxFile != UNLIMITED || assetLimits != null;
    }

    public AssetLimits perAsset() {
        return Objects.requireNonNullElse(assetLimits, AssetLimits.NONE);
    }

    /** Returns the limit of {@code file} or {@code memory} storage. */
    public long maxBytes(String storage) {
        return storage.equals("memory") ? maxMemory : maxFile;
    }

    /** Returns whether the storage of this tier has no room for another message of a stream's average size. */
    public boolean isFullFor(StreamState stream) {
        String storage = stream.config().storage();
        long averageSize = stream.bytes() / Math.max(1, stream.maxOverReplicas(StreamState.Replica::messages));
        return maxBytes(storage) != UNLIMITED
                && used.stored(storage)
                                + charge(
                                        Math.max(1, averageSize),
                                        stream.config().replicas())
                        > maxBytes(storage);
    }

    /** Returns this tier with the use by those of the account's streams that it covers. */
    AccountTier withUsageOf(Collection<StreamState> streams) {
        AccountUsage total = streams.stream().map(this::presentUsage).reduce(AccountUsage.NONE, AccountUsage::plus);
        return new AccountTier(replicas, maxStreams, maxMemory, maxFile, total, assetLimits);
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

    AccountUsage usageOfReservation(int streamReplicas, String storage, long bytes) {
        return AccountUsage.of(0, storage, 0, charge(bytes, streamReplicas));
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

    /** Returns the bytes that the other streams of this tier reserve in the storage of one of them. */
    public long reservedBesides(StreamState stream) {
        AccountUsage others = used.minus(presentUsage(stream));
        return stream.config().isMemoryStorage() ? others.reservedMemory() : others.reservedFile();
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

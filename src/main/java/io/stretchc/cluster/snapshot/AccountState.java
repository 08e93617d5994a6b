package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An account of a cluster in operator mode, as the system account sees it. Other accounts have no such record: their
 * name is their id, and their limits are in the topology.
 *
 * @param id the public key, by which streams and the topology refer to the account
 * @param name the name in its JWT; empty if it is unknown. Display {@link ClusterSnapshot#accountName} instead
 * @param expires when its JWT expires; null if it does not, or if that is unknown
 * @param tiers its JetStream limits, either one for each allowed replica count or one for all; empty if it has no
 *     JetStream, or if no server has its JWT
 * @param stoppedStreams the names of its {@linkplain #hasStoppedStreams stopped streams}, as far as servers tell them.
 *     They are among the streams of the snapshot only while a server that missed a deletion runs them
 * @param clientLimits null if there are none
 */
public record AccountState(
        @JsonProperty("id") String id,
        @JsonProperty("name") String name,
        @JsonProperty("status") Status status,
        @JsonProperty("expires") @Nullable Instant expires,
        @JsonProperty("tiers") @Stored(optional = true) List<AccountTier> tiers,

        @JsonProperty("stopped_streams") @Stored(optional = true)
        List<String> stoppedStreams,

        @JsonProperty("client_limits") @Nullable ClientLimits clientLimits) {
    /** Creates an account that does not limit its clients. */
    public AccountState(
            String id,
            String name,
            Status status,
            @Nullable Instant expires,
            List<AccountTier> tiers,
            List<String> stoppedStreams) {
        this(id, name, status, expires, tiers, stoppedStreams, null);
    }

    public AccountState {
        tiers = tiers.stream()
                .sorted(Comparator.comparingInt(AccountTier::replicas))
                .toList();
        stoppedStreams = stoppedStreams.stream().sorted().distinct().toList();
        clientLimits = ClientLimits.NONE.equals(clientLimits) ? null : clientLimits;
    }

    /** Whether clients can use the streams of an account. */
    public enum Status {
        @JsonProperty("active")
        ACTIVE,
        /** Servers refuse its clients. They keep running its streams until they restart. */
        @JsonProperty("expired")
        EXPIRED,
        /** It was deleted from the resolver. Servers have stopped its streams, and keep their data. */
        @JsonProperty("deleted")
        DELETED,
        /** Its JWT does not enable JetStream. Servers have stopped its streams, and keep their data. */
        @JsonProperty("jetstream_disabled")
        JETSTREAM_DISABLED,
        /**
         * Streams are assigned to it, but the servers cannot load it: it expired or was deleted before they started.
         */
        @JsonProperty("not_loaded")
        NOT_LOADED
    }

    /** Returns this account with the use of its limits by the given streams, which are its own. */
    public AccountState withUsageOf(Collection<StreamState> streams) {
        List<AccountTier> used =
                tiers.stream().map(tier -> tier.withUsageOf(streams)).toList();
        return new AccountState(id, name, status, expires, used, stoppedStreams, clientLimits);
    }

    public boolean isActive() {
        return status == Status.ACTIVE;
    }

    /**
     * Returns whether streams are assigned to servers that do not run them. Others of these accounts are not recorded.
     */
    public boolean hasStoppedStreams() {
        return status != Status.ACTIVE && status != Status.EXPIRED;
    }

    /** Returns the limits that apply to streams with this many replicas; empty if the account allows none. */
    public Optional<AccountTier> tierFor(int replicas) {
        return tiers.stream().filter(tier -> tier.covers(replicas)).findFirst();
    }

    /** Returns whether a stream may have this many replicas. */
    public boolean allowsReplicas(int replicas) {
        return tierFor(replicas).isPresent();
    }

    /**
     * Says why further streams would not fit the limits, in a clause such as "its tier R3 would need 11 streams, and
     * the limit is 10".
     *
     * @param storage {@code file} or {@code memory}
     * @param bytesEach what each of them holds or reserves on one replica
     */
    public Optional<String> explainExcessOfNewStreams(int count, int replicas, String storage, long bytesEach) {
        return explainExcess(replicas, tier -> tier.usageOfNewStreams(count, replicas, storage, bytesEach));
    }

    /** Says in a clause why these streams of the account cannot all have the given replica count at the same time. */
    public Optional<String> explainExcessOfScaling(Collection<StreamState> streams, int replicas) {
        return explainExcess(replicas, tier -> tier.usageOfScaling(streams, replicas));
    }

    /** Says in a clause why streams with this many replicas cannot reserve further bytes with {@code max_bytes}. */
    public Optional<String> explainExcessOfReservation(int replicas, String storage, long bytes) {
        return explainExcess(replicas, tier -> tier.usageOfReservation(replicas, storage, bytes));
    }

    private Optional<String> explainExcess(int replicas, Function<AccountTier, AccountUsage> further) {
        Optional<AccountTier> tier = tierFor(replicas);
        if (tier.isPresent()) {
            return tier.get().explainExcess(further.apply(tier.get()));
        }
        if (tiers.isEmpty()) {
            return Optional.of("it has no JetStream limits");
        }
        List<String> names = tiers.stream().map(AccountTier::name).toList();
        return Optional.of(Messages.format("it has no tier R%s, only %s", replicas, String.join(", ", names)));
    }
}

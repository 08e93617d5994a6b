package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.AccountState.Status;
import io.stretchc.cluster.snapshot.AccountTier;
import io.stretchc.cluster.snapshot.AccountUsage;
import io.stretchc.cluster.snapshot.AssetLimits;
import io.stretchc.cluster.snapshot.ClientLimits;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What one server reports about an account. It keeps nothing else of the account's JWT.
 *
 * @param hasClaims false for the placeholder of an account that the server could not load
 * @param isExpired whether the server refuses the account's clients, which it also does for a deleted account
 * @param hasJetStream whether the server runs the account's streams
 */
record AccountReport(
        String id,
        String name,
        boolean hasClaims,
        boolean isExpired,
        boolean hasJetStream,
        @Nullable Instant expires,
        List<AccountTier> tiers,
        ClientLimits clientLimits) {
    private static final Pattern TIER_NAME = Pattern.compile("R[1-9]");

    /** The last second of the year 9999. A later expiry is as good as none. */
    private static final long LATEST_EXPIRY = 253_402_300_799L;

    /** Reads the {@code account_detail} of ACCOUNTZ. */
    static AccountReport parse(String id, JsonNode detail) {
        JsonNode claims = detail.path("decoded_jwt");
        JsonNode limits = claims.path("nats").path("limits");
        long expires = claims.path("exp").asLong();
        return new AccountReport(
                id,
                claims.path("name").asText(""),
                claims.isObject(),
                detail.path("expired").asBoolean(),
                detail.path("jetstream_enabled").asBoolean(),
                expires > 0 && expires <= LATEST_EXPIRY ? Instant.ofEpochSecond(expires) : null,
                parseTiers(limits),
                new ClientLimits(
                        limits.path("conn").asLong(),
                        limits.path("leaf").asLong(),
                        limits.path("subs").asLong(),
                        limits.path("payload").asLong()));
    }

    /** Servers ignore the tiers of an account that also has storage limits for all streams. */
    private static List<AccountTier> parseTiers(JsonNode limits) {
        if (limits.path("mem_storage").asLong() != 0
                || limits.path("disk_storage").asLong() != 0) {
            return List.of(parseTier(AccountTier.ANY_REPLICAS, limits));
        }
        return limits.path("tiered_limits")
                .propertyStream()
                .filter(tier -> TIER_NAME.matcher(tier.getKey()).matches())
                .map(tier -> parseTier(Integer.parseInt(tier.getKey().substring(1)), tier.getValue()))
                .toList();
    }

    /** A storage limit of 0 allows nothing, whereas a stream limit of 0 allows any number. */
    private static AccountTier parseTier(int replicas, JsonNode limits) {
        long streams = limits.path("streams").asLong();
        return new AccountTier(
                replicas,
                streams > 0 ? streams : AccountTier.UNLIMITED,
                Math.max(AccountTier.UNLIMITED, limits.path("mem_storage").asLong()),
                Math.max(AccountTier.UNLIMITED, limits.path("disk_storage").asLong()),
                AccountUsage.NONE,
                new AssetLimits(
                        limits.path("consumer").asLong(),
                        limits.path("max_ack_pending").asLong(),
                        limits.path("disk_max_stream_bytes").asLong(),
                        limits.path("mem_max_stream_bytes").asLong(),
                        limits.path("max_bytes_required").asBoolean()));
    }

    AccountState toState(List<String> stoppedStreams) {
        return toState(status(), stoppedStreams);
    }

    AccountState toState(Status status, List<String> stoppedStreams) {
        return new AccountState(id, name, status, expires, tiers, stoppedStreams, clientLimits);
    }

    /** A deletion marks the account as expired and disables its JetStream; an expiry does only the former. */
    Status status() {
        if (!hasClaims && !hasJetStream) {
            return Status.NOT_LOADED;
        }
        if (isExpired) {
            return hasJetStream ? Status.EXPIRED : Status.DELETED;
        }
        return hasJetStream ? Status.ACTIVE : Status.JETSTREAM_DISABLED;
    }
}

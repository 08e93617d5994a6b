package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.util.List;
import java.util.Optional;

/**
 * How much the clients of one server use of their {@link ClientLimits}. What has no limit is not read.
 *
 * @param isComplete whether the server answered every request
 * @param mostSubscriptions those of the connection that has the most
 */
public record ClientUsage(
        @JsonProperty("complete") boolean isComplete,

        @JsonProperty("most_subscriptions") @Stored(optional = true)
        long mostSubscriptions,

        @JsonProperty("accounts") @Stored(optional = true) List<OfAccount> accounts) {
    public ClientUsage {
        accounts = List.copyOf(accounts);
    }

    /**
     * The use by one account.
     *
     * @param connections without that of the observer
     */
    public record OfAccount(
            @JsonProperty("account") String account,

            @JsonProperty("connections") @Stored(optional = true)
            long connections,

            @JsonProperty("leafnodes") @Stored(optional = true)
            long leafNodes,

            @JsonProperty("most_subscriptions") @Stored(optional = true)
            long mostSubscriptions) {}

    /** Returns empty if the server was not asked. */
    public static Optional<ClientUsage> of(ServerState server) {
        return Optional.ofNullable(server.live().limits()).map(ServerLimits::clients);
    }
}

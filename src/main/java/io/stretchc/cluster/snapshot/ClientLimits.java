package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.json.Stored;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an account or a server allows its clients. Each is 0 if there is no limit. In a JWT, 0 forbids a feature on
 * purpose, which is not a limit that gets reached.
 *
 * @param maxConnections the clients of an account, on all servers together
 * @param maxLeafNodes the same for its leaf nodes
 * @param maxSubscriptions the subscriptions of one connection
 * @param maxPayload the bytes of one message, with its headers
 */
public record ClientLimits(
        @JsonProperty("max_connections") @Stored(optional = true)
        long maxConnections,

        @JsonProperty("max_leafnodes") @Stored(optional = true)
        long maxLeafNodes,

        @JsonProperty("max_subscriptions") @Stored(optional = true)
        long maxSubscriptions,

        @JsonProperty("max_payload") @Stored(optional = true)
        long maxPayload) {
    public static final ClientLimits NONE = new ClientLimits(0, 0, 0, 0);

    /** nats-server writes "no limit" as -1. */
    public ClientLimits {
        maxConnections = Math.max(0, maxConnections);
        maxLeafNodes = Math.max(0, maxLeafNodes);
        maxSubscriptions = Math.max(0, maxSubscriptions);
        maxPayload = Math.max(0, maxPayload);
    }

    /** Returns the accounts that have such limits, by id: in their JWT, or else in the topology. */
    public static SortedMap<String, ClientLimits> ofAccounts(Topology topology, ClusterSnapshot snapshot) {
        var limits = new TreeMap<String, ClientLimits>();
        topology.access()
                .accounts()
                .forEach(account -> limits.put(account.name().text(), declaredBy(account)));
        for (AccountState account : snapshot.accounts()) {
            if (account.isActive() && account.clientLimits() != null) {
                limits.put(account.id(), account.clientLimits());
            }
        }
        limits.values().removeIf(NONE::equals);
        return limits;
    }

    private static ClientLimits declaredBy(AccountSpec account) {
        Setting.Block limits = account.extra().block("limits");
        return new ClientLimits(
                limits.integer("max_connections", "max_conn").orElse(0),
                limits.integer("max_leafnodes", "max_leafs").orElse(0),
                limits.integer("max_subscriptions", "max_subs").orElse(0),
                limits.integer("max_payload", "max_pay").orElse(0));
    }

    /** Returns what a server reports that it allows each connection. */
    public static ClientLimits reportedBy(ServerState server) {
        JsonNode settings =
                JsonText.parseOrMissing(Objects.requireNonNullElse(server.live().settings(), "{}"));
        return new ClientLimits(
                0,
                0,
                settings.path("max_subscriptions").asLong(),
                settings.path("max_payload").asLong());
    }

    public boolean limitsConnectionsOrSubscriptions() {
        return maxConnections > 0 || maxLeafNodes > 0 || maxSubscriptions > 0;
    }
}

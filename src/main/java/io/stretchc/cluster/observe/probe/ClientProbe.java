package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.snapshot.ClientLimits;
import io.stretchc.cluster.snapshot.ClientUsage;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Adds the {@link ClientUsage} of each server to a snapshot. It sends no request if nothing is limited, or during an outage
 * of the meta group. One request counts the connections of all accounts. Only subscriptions take one more for each account
 * and server.
 *
 * @param accounts the observer's own connections to accounts, which it does not count
 * @param limits the limits of accounts, by id
 */
public record ClientProbe(
        ClusterQuery system, Map<String, ClusterQuery> accounts, Map<String, ClientLimits> limits, Timeouts timeouts) {
    private static final int PARALLEL_REQUESTS = 64;

    public ClusterSnapshot probe(ClusterSnapshot snapshot) throws QueryFault {
        if (snapshot.meta().live().leader() == null && !snapshot.hasNoMetaGroup()) {
            return snapshot;
        }
        List<String> limitedAccounts = limits.keySet().stream()
                .filter(account -> limitsOf(account).limitsConnectionsOrSubscriptions())
                .toList();
        // Servers add up the connections of an account within their JetStream domain.
        List<ServerState> asked = snapshot.servers().stream()
                .filter(server -> !server.isGreetingOnly() && Objects.equals(server.domain(), snapshot.domain()))
                .filter(server -> !limitedAccounts.isEmpty() || limitsSubscriptions(server))
                .toList();
        if (asked.isEmpty()) {
            return snapshot;
        }
        Map<String, JsonNode> statistics =
                limitedAccounts.isEmpty() ? Map.of() : readStatistics(limitedAccounts, asked);
        var tasks = new ArrayList<Callable<ServerState>>();
        for (ServerState server : snapshot.servers()) {
            JsonNode ofAccounts = limitedAccounts.isEmpty()
                    ? JsonNodeFactory.instance.arrayNode()
                    : statistics.getOrDefault(server.live().id(), MissingNode.getInstance());
            tasks.add(() -> asked.contains(server) ? withUsage(server, readUsage(server, ofAccounts)) : server);
        }
        return snapshot.with(
                JetStreamReader.runInParallel(tasks, timeouts.parallelism()), snapshot.meta(), snapshot.streams());
    }

    private ClientLimits limitsOf(String account) {
        return limits.getOrDefault(account, ClientLimits.NONE);
    }

    private static boolean limitsSubscriptions(ServerState server) {
        return ClientLimits.reportedBy(server).maxSubscriptions() > 0;
    }

    /** Returns the statistics of the accounts by server id. Without {@code include_unused}, an idle server is silent. */
    private Map<String, JsonNode> readStatistics(List<String> limitedAccounts, List<ServerState> servers)
            throws QueryFault {
        ObjectNode options = JsonNodeFactory.instance.objectNode().put("include_unused", true);
        limitedAccounts.forEach(options.putArray("accounts")::add);
        Set<String> pending =
                servers.stream().map(server -> server.live().id()).collect(Collectors.toCollection(HashSet::new));
        List<String> replies = system.askAll(
                "$SYS.REQ.ACCOUNT.PING.STATZ",
                JsonText.toLine(options),
                timeouts.quiet(),
                timeouts.shortRequest(),
                reply -> pending.remove(senderOf(JsonText.parseOrMissing(reply))) && pending.isEmpty());
        var statistics = new HashMap<String, JsonNode>();
        replies.stream()
                .map(JsonText::parseOrMissing)
                .forEach(reply -> statistics.put(senderOf(reply), reply.at("/data/account_statz")));
        return statistics;
    }

    private static String senderOf(JsonNode reply) {
        return reply.at("/server/id").asText();
    }

    private ClientUsage readUsage(ServerState server, JsonNode ofAccounts) throws QueryFault {
        var unanswered = new AtomicBoolean(!ofAccounts.isArray());
        var tasks = new ArrayList<Callable<ClientUsage.OfAccount>>();
        for (JsonNode statistics : ofAccounts) {
            if (statistics.path("total_conns").asLong() > 0) {
                tasks.add(() -> readAccount(server, statistics, unanswered));
            }
        }
        List<ClientUsage.OfAccount> used = JetStreamReader.runInParallel(tasks, PARALLEL_REQUESTS);
        long mostSubscriptions = limitsSubscriptions(server) ? readMostSubscriptions(server, "", unanswered) : 0;
        return new ClientUsage(!unanswered.get(), mostSubscriptions, used);
    }

    private ClientUsage.OfAccount readAccount(ServerState server, JsonNode statistics, AtomicBoolean unanswered)
            throws QueryFault {
        String account = statistics.path("acc").asText();
        ClusterQuery own = accounts.get(account);
        int ownConnections = own != null && own.serverId().equals(server.live().id()) ? 1 : 0;
        long maxSubscriptions = limitsOf(account).maxSubscriptions();
        boolean mayBeReached =
                maxSubscriptions > 0 && statistics.path("num_subscriptions").asLong() >= maxSubscriptions;
        return new ClientUsage.OfAccount(
                account,
                Math.max(0, statistics.path("conns").asLong() - ownConnections),
                statistics.path("leafnodes").asLong(),
                mayBeReached ? readMostSubscriptions(server, account, unanswered) : 0);
    }

    /**
     * Returns 0 without a reply. A server that has missed one gets no further request.
     *
     * @param account empty for all accounts
     */
    private long readMostSubscriptions(ServerState server, String account, AtomicBoolean unanswered) throws QueryFault {
        if (unanswered.get()) {
            return 0;
        }
        ObjectNode options = JsonNodeFactory.instance
                .objectNode()
                .put("acc", account)
                .put("sort", "subs")
                .put("limit", 1);
        JsonNode reply = ServerReplyParser.request(
                        system, server, "CONNZ", JsonText.toLine(options), timeouts.shortRequest())
                .tree();
        if (!reply.path("data").has("total")) {
            unanswered.set(true);
        }
        return reply.at("/data/connections/0/subscriptions").asLong();
    }

    private static ServerState withUsage(ServerState server, ClientUsage usage) {
        ServerState.Live live = server.live();
        return server.with(
                server.jetstream(),
                new ServerState.Live(
                        live.id(),
                        live.started(),
                        live.configDigest(),
                        live.configLoadTime(),
                        live.meta(),
                        live.usage(),
                        live.settings(),
                        live.links(),
                        Objects.requireNonNullElse(live.limits(), ServerLimits.NONE)
                                .withClients(usage),
                        live.health(),
                        live.fingerprints()));
    }
}

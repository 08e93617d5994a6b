package io.stretchc.application.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.lab.process.LabOperator;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Makes servers load the tenants of a lab before any application connects.
 *
 * <p>In operator mode, a server loads an account on its first use, and registers it before it has enabled JetStream for
 * it. A client's first subscription and first request reach the meta leader at the same time, so the request can find
 * the account in that state, and is rejected with error 10039. {@code resolver_preload} only fills the resolver.
 */
record TenantLoader(ClusterQuery system, LabOperator operator, Duration timeout) {
    /** Every server loads the account whose subscriptions this counts. Only those with a client of it respond. */
    private static final String COUNT_SUBSCRIPTIONS = "$SYS.REQ.ACCOUNT.NSUBS";

    /** Without a limit, servers report only 1,024 accounts. */
    private static final String ALL_ACCOUNTS = "{\"accounts\":true,\"limit\":" + Integer.MAX_VALUE + "}";

    /**
     * Requests the loading of all tenants with JetStream, and checks the result on the given servers.
     *
     * @return the first condition that does not hold yet, as a clause; empty if all servers have all tenants
     */
    String load(List<ServerState> servers) throws QueryFault {
        List<LabOperator.Account> tenants = operator.tenants().stream()
                .filter(LabOperator.Account::hasJetStream)
                .toList();
        for (LabOperator.Account tenant : tenants) {
            JsonNode request = JsonNodeFactory.instance
                    .objectNode()
                    .put("acc", tenant.id())
                    .put("subject", "_");
            system.ask(COUNT_SUBSCRIPTIONS, JsonText.toLine(request), Duration.ZERO);
        }
        for (ServerState server : servers) {
            Set<String> enabled = readAccountsWithJetStream(server);
            for (LabOperator.Account tenant : tenants) {
                if (!enabled.contains(tenant.id())) {
                    return Messages.format("`%s` has enabled JetStream for account `%s`", server.name(), tenant.name());
                }
            }
        }
        return "";
    }

    /** Returns none if the server does not respond. */
    private Set<String> readAccountsWithJetStream(ServerState server) throws QueryFault {
        var ids = new HashSet<String>();
        system.ask("$SYS.REQ.SERVER." + server.live().id() + ".JSZ", ALL_ACCOUNTS, timeout)
                .tree()
                .at("/data/account_details")
                .forEach(account -> ids.add(account.path("id").asText()));
        return ids;
    }
}

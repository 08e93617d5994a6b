package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Reads the accounts of a cluster in operator mode, with the system account alone. ACCOUNTZ has their claims, and needs
 * no meta leader. The streams of a deleted account vanish from JSZ; only HEALTHZ shows that they are still assigned.
 */
final class AccountReader {
    private static final int PARALLEL_REQUESTS = 64;

    /** The status of a health check for an account without streams. */
    private static final int NOT_FOUND = 404;

    private final ClusterQuery system;
    private final Timeouts timeouts;
    private final List<ServerState> servers;
    private final Collection<Gap> gaps;

    /** The servers that missed a reply. They get no further request, so that hundreds do not time out in turn. */
    private final Map<String, ServerState> unresponsive = new ConcurrentHashMap<>();

    /** A request to one server. An error is an answer only if it is about an account that the server may not know. */
    private record Request(ServerState server, String endpoint, ObjectNode options, boolean isErrorAnAnswer) {
        Request(ServerState server, String endpoint, ObjectNode options) {
            this(server, endpoint, options, /* isErrorAnAnswer= */ false);
        }

        static Request forAccountIfLoaded(ServerState server, String id) {
            return new Request(
                    server, "ACCOUNTZ", AccountReader.options().put("account", id), /* isErrorAnAnswer= */ true);
        }
    }

    /** Prepares to query the given servers. The connected one is preferred, because it is the nearest. */
    AccountReader(ClusterQuery system, Timeouts timeouts, List<ServerState> servers, Collection<Gap> gaps) {
        String connectedId = system.serverId();
        this.system = system;
        this.timeouts = timeouts;
        this.servers = servers.stream()
                .sorted(Comparator.comparing((ServerState s) -> !s.live().id().equals(connectedId))
                        .thenComparing(ServerState::name))
                .toList();
        this.gaps = gaps;
    }

    /**
     * Returns the accounts that have JetStream or streams, without their usage.
     *
     * @param hasMetaLeader without a meta leader, HEALTHZ checks no streams
     * @param membersWithoutReplica for each account, the peers that do not run one of its streams although they should
     */
    List<AccountState> read(boolean hasMetaLeader, Map<String, Set<String>> membersWithoutReplica) throws QueryFault {
        SortedMap<String, AccountReport> reports = readClaims();
        SortedMap<String, List<String>> unhealthyStreams =
                hasMetaLeader ? findUnhealthyStreams(reports.values()) : new TreeMap<>();
        Set<String> partlyDeleted = hasMetaLeader ? findPartlyDeleted(membersWithoutReplica) : Set.of();
        var accounts = new ArrayList<AccountState>();
        reports.forEach((id, report) -> {
            if (partlyDeleted.contains(id)) {
                accounts.add(report.toState(AccountState.Status.DELETED, unhealthyStreams.getOrDefault(id, List.of())));
            } else if (report.hasJetStream()) {
                accounts.add(report.toState(List.of()));
            } else if (unhealthyStreams.containsKey(id)) {
                accounts.add(report.toState(unhealthyStreams.get(id)));
            }
        });
        unhealthyStreams.forEach((id, streams) -> {
            if (streams.isEmpty() && !reports.containsKey(id)) {
                accounts.add(new AccountState(id, "", AccountState.Status.NOT_LOADED, null, List.of(), List.of()));
            }
        });
        if (!unresponsive.isEmpty()) {
            List<?> names = unresponsive.values().stream()
                    .map(ServerState::name)
                    .sorted()
                    .toList();
            gaps.add(Gap.ofAccounts(Messages.format(
                    "%s did not report on [its|their] accounts, so an expired or deleted one may be missed", names)));
        }
        return accounts;
    }

    /**
     * Finds the deleted accounts whose streams some servers still run. Those were away, or share the directory of their
     * resolver, in which case only the server that removes the file notices  (2.12.15).
     */
    private Set<String> findPartlyDeleted(Map<String, Set<String>> membersWithoutReplica) throws QueryFault {
        var requests = new ArrayList<Request>();
        membersWithoutReplica.forEach((id, peers) -> servers.stream()
                .filter(server -> peers.contains(server.peer()))
                .forEach(server -> requests.add(Request.forAccountIfLoaded(server, id))));
        List<JsonNode> replies = send(requests);
        var deleted = new TreeSet<String>();
        var notLoaded = new TreeSet<String>();
        for (int i = 0; i < requests.size(); i++) {
            String id = requests.get(i).options().path("account").asText();
            AccountState.Status status = AccountReport.parse(id, replies.get(i).path("account_detail"))
                    .status();
            if (status == AccountState.Status.DELETED) {
                deleted.add(id);
            } else if (status == AccountState.Status.NOT_LOADED) {
                notLoaded.add(id);
            }
        }
        if (!deleted.containsAll(notLoaded)) {
            deleted.addAll(findAbsentFromResolvers(notLoaded));
        }
        return deleted;
    }

    /** Finds none unless every server lists its resolver, because a single one may not have synchronised yet. */
    private Set<String> findAbsentFromResolvers(Set<String> ids) throws QueryFault {
        var absent = new TreeSet<>(ids);
        var listingServers = new TreeSet<String>();
        for (String text : system.askAll("$SYS.REQ.CLAIMS.LIST", "", timeouts.quiet(), timeouts.ping())) {
            JsonNode reply = JsonText.parseOrMissing(text);
            if (reply.path("data").isArray()) {
                listingServers.add(reply.at("/server/id").asText());
                JsonText.texts(reply.path("data")).forEach(absent::remove);
            }
        }
        return servers.stream()
                        .allMatch(
                                server -> listingServers.contains(server.live().id()))
                ? absent
                : Set.of();
    }

    /** Asks for each account one of the servers that have loaded it. Servers load accounts on demand. */
    private SortedMap<String, AccountReport> readClaims() throws QueryFault {
        List<JsonNode> listings = send(servers.stream()
                .map(server -> new Request(server, "ACCOUNTZ", options()))
                .toList());
        var requests = new TreeMap<String, Request>();
        for (int i = 0; i < servers.size(); i++) {
            for (String id : JsonText.texts(listings.get(i).path("accounts"))) {
                requests.putIfAbsent(
                        id, new Request(servers.get(i), "ACCOUNTZ", options().put("account", id)));
            }
        }
        var reports = new ConcurrentSkipListMap<String, AccountReport>();
        var tasks = new ArrayList<Callable<Boolean>>();
        requests.forEach((id, request) -> tasks.add(() -> {
            JsonNode detail = send(request).path("account_detail");
            return detail.isObject() && reports.put(id, AccountReport.parse(id, detail)) == null;
        }));
        JetStreamReader.runInParallel(tasks, PARALLEL_REQUESTS);
        return reports;
    }

    /**
     * Returns the streams that fail a health check, by account. An account that has streams, but that a server cannot
     * load, has an entry too.
     */
    private SortedMap<String, List<String>> findUnhealthyStreams(Collection<AccountReport> reports) throws QueryFault {
        var requests = new ArrayList<Request>();
        for (ServerState server : servers) {
            if (ServerFact.HEALTH_CHECK_CHANGES_NOTHING.isTrueFor(server.version())) {
                requests.add(new Request(server, "HEALTHZ", options().put("details", true)));
            }
            if (ServerFact.HEALTH_CHECK_BY_ACCOUNT.isTrueFor(server.version())) {
                // A check of all accounts skips deleted ones (2.12.15, 2.15.4). They run no group that it could reset.
                reports.stream()
                        .filter(report -> report.isExpired() && !report.hasJetStream())
                        .map(report -> options().put("details", true).put("account", report.id()))
                        .forEach(options -> requests.add(new Request(server, "HEALTHZ", options)));
            }
        }
        var streams = new TreeMap<String, List<String>>();
        for (JsonNode health : send(requests)) {
            if (health.path("status_code").asInt() == NOT_FOUND) {
                continue;
            }
            for (JsonNode error : health.path("errors")) {
                if (error.hasNonNull("account")) {
                    List<String> names =
                            streams.computeIfAbsent(error.path("account").asText(), account -> new ArrayList<>());
                    if (error.hasNonNull("stream")) {
                        names.add(error.path("stream").asText());
                    }
                }
            }
        }
        return streams;
    }

    private static ObjectNode options() {
        return JsonNodeFactory.instance.objectNode();
    }

    private List<JsonNode> send(List<Request> requests) throws QueryFault {
        var tasks = new ArrayList<Callable<JsonNode>>();
        requests.forEach(request -> tasks.add(() -> send(request)));
        return JetStreamReader.runInParallel(tasks, PARALLEL_REQUESTS);
    }

    /** Returns the {@code data} of the reply, or a missing node. */
    private JsonNode send(Request request) throws QueryFault {
        ServerState server = request.server();
        if (unresponsive.containsKey(server.live().id())) {
            return JsonNodeFactory.instance.missingNode();
        }
        ClusterQuery.Reply reply = ServerReplyParser.request(
                system, server, request.endpoint(), JsonText.toLine(request.options()), timeouts.request());
        JsonNode data = reply.tree().path("data");
        boolean isAnswered =
                data.isObject() || (request.isErrorAnAnswer() && reply instanceof ClusterQuery.Reply.Answer);
        if (!isAnswered) {
            unresponsive.put(server.live().id(), server);
        }
        return data;
    }
}

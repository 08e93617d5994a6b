package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.ObservedClusters;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.MetaLog;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Requests JSZ and the other monitoring endpoints from each server, a few servers at a time.
 *
 * @param readsConfigurations whether VARZ, ACCOUNTZ, LEAFZ and ROUTEZ are requested too
 * @param clusters the clusters whose streams are read
 * @param domain the JetStream domain whose meta group is read
 * @param requestLock parallel JSZ requests share the read lock; one that broke the connection is retried alone, under
 *     the write lock
 */
public record JetStreamReader(
        ClusterQuery system,
        Timeouts timeouts,
        InstantSource clock,
        boolean readsConfigurations,
        ObservedClusters clusters,
        @Nullable String domain,
        Collection<Gap> gaps,
        ReadWriteLock requestLock) {
    private static final JsonNode MISSING = MissingNode.getInstance();

    /** How much a JSZ request asks for. Thousands of streams make large replies. */
    private enum Detail {
        /** Streams and consumers, with their configurations. */
        FULL,
        /** Only the message counts and leaders of the replicas. */
        REPLICAS,
        /** No streams. */
        META_GROUP
    }

    /**
     * Queries all servers and adds the streams of the cluster to {@code streams}. A leader that seems to be behind a
     * follower is queried again: messages may have arrived between the two requests, and on a busy server a leader can store
     * a committed message later than its follower (2.14.11).
     */
    public List<ServerReport> readAll(List<ServerState> servers, StreamCollector streams) throws QueryFault {
        List<ServerReport> reports = readServers(servers, Detail.FULL, streams);
        for (int round = 1; round < ReplicaReadings.CONCLUSIVE_COUNT; round++) {
            SortedSet<ServerName> leadersBehind = streams.findLeadersBehind();
            if (leadersBehind.isEmpty()) {
                break;
            }
            if (round > 1) {
                system.pause(ReplicaReadings.INTERVAL);
            }
            var laterReading = new StreamCollector();
            readServers(
                    servers.stream()
                            .filter(s -> leadersBehind.contains(s.name()))
                            .toList(),
                    Detail.REPLICAS,
                    laterReading);
            streams.updateLeaders(laterReading);
        }
        return reports;
    }

    /** Reads the streams of connected clusters. They share the meta group, whose listings include their streams. */
    public StreamCollector readConnectedClusters(List<ServerState> servers) throws QueryFault {
        var streams = new StreamCollector();
        var tasks = new ArrayList<Callable<ServerReport>>();
        for (ServerState server : servers) {
            if (!clusters.contains(server) && Objects.equals(server.domain(), domain)) {
                tasks.add(() -> readServer(server, Detail.REPLICAS, streams, List.of()));
            }
        }
        runInParallel(tasks, timeouts.parallelism());
        return streams;
    }

    /** Runs requests in parallel, and returns their results in the order of the tasks. */
    public static <T> List<T> runInParallel(List<Callable<T>> tasks, int parallelism) throws QueryFault {
        return Threads.runAll(
                "observe",
                parallelism,
                tasks,
                QueryFault.class,
                () -> QueryFault.lost("Interrupted while querying the servers."));
    }

    private List<ServerReport> readServers(List<ServerState> servers, Detail detail, StreamCollector streams)
            throws QueryFault {
        var tasks = new ArrayList<Callable<ServerReport>>();
        List<ServerName> responding = servers.stream().map(ServerState::name).toList();
        for (ServerState server : servers) {
            if (clusters.contains(server)) {
                tasks.add(() -> readServer(server, detail, streams, responding));
            } else if (Objects.equals(server.domain(), domain)) {
                tasks.add(() -> readServer(server, Detail.META_GROUP, streams, responding));
            } else {
                tasks.add(() -> new ServerReport(server, MISSING));
            }
        }
        return runInParallel(tasks, timeouts.parallelism());
    }

    private ServerReport readServer(
            ServerState server, Detail detail, StreamCollector streams, List<ServerName> responding) throws QueryFault {
        JszPager.Result pages = readJsz(server, detail, streams);
        JsonNode jsz = pages.firstPage();
        if (jsz.isMissingNode()) {
            // The short reply about the meta group may get through a link that the full one did not.
            JsonNode metaOnly = detail == Detail.FULL ? readMetaGroup(server, new ArrayList<>()) : MISSING;
            return ServerReplies.withoutStreams(server, metaOnly).toReport();
        }
        if (detail == Detail.REPLICAS) {
            return new ServerReport(server, MISSING);
        }

        Instant deadline = clock.instant().plus(timeouts.perServer());
        JsonNode varz = readsConfigurations ? requestData(server, "VARZ", "{}", deadline) : MISSING;
        var accounts = new TreeMap<String, Boolean>();
        boolean hasAccounts = true;
        if (!varz.isEmpty() && !ReportedSettings.isOperatorMode(varz)) {
            JsonNode names = requestData(server, "ACCOUNTZ", "{}", deadline).path("accounts");
            names.forEach(name -> accounts.put(name.asText(), pages.accounts().contains(name.asText())));
            hasAccounts = !names.isMissingNode();
        }
        List<String> leafNodes = readLeafNodes(server, varz, deadline);
        JsonNode routes = varz.path("routes").asInt() > 0
                ? requestData(server, "ROUTEZ", "{}", deadline).path("routes")
                : MISSING;
        JsonNode meta = jsz.path("data").path("meta_cluster");
        JsonNode raftGroup = readMetaRaftGroup(server, meta, responding, deadline);
        RaftGroupParser.addPeersFromRaftz(meta, raftGroup);
        return new ServerReplies(
                        server,
                        pages.isComplete(),
                        jsz,
                        varz,
                        hasAccounts ? accounts : null,
                        leafNodes,
                        routes,
                        parseMetaLog(server, raftGroup))
                .toReport();
    }

    /** Returns the names of the connected leaf nodes, or null if they are unknown. */
    private @Nullable List<String> readLeafNodes(ServerState server, JsonNode varz, Instant deadline)
            throws QueryFault {
        if (varz.isEmpty()) {
            return null;
        }
        if (varz.path("leafnodes").asInt() <= 0) {
            return List.of();
        }
        JsonNode leafz = requestData(server, "LEAFZ", "{}", deadline);
        return leafz.isEmpty() ? null : ServerReplyParser.connectionNames(leafz.path("leafs"));
    }

    private JszPager.Result readJsz(ServerState server, Detail detail, StreamCollector streams) throws QueryFault {
        if (detail == Detail.META_GROUP) {
            return new JszPager.Result(readMetaGroup(server, gaps), Set.of(), /* isComplete= */ true);
        }
        ObjectNode details = JsonNodeFactory.instance.objectNode().put("streams", true);
        if (detail == Detail.FULL) {
            details.put("consumer", true).put("config", true).put("raft", true);
        }
        JszPager.Endpoint endpoint =
                (options, found) -> readPage(server, JsonText.toLine(options), timeouts.request(), found, gaps);
        return new JszPager(endpoint, details, streams::add, reason -> gaps.add(Gap.ofServer(server.name(), reason)))
                .read();
    }

    private JsonNode readMetaGroup(ServerState server, Collection<Gap> failures) throws QueryFault {
        return readPage(server, "{}", timeouts.shortRequest(), stream -> {}, failures);
    }

    /** Reads one reply of JSZ. On failure, adds the reason to {@code failures} and returns a node without data. */
    private JsonNode readPage(
            ServerState server,
            String payload,
            Duration timeout,
            Consumer<StreamReport> streams,
            Collection<Gap> failures)
            throws QueryFault {
        Reply reply = requestJsz(requestLock.readLock(), server, payload, timeout);
        if (reply instanceof Reply.Lost) {
            reply = requestJsz(requestLock.writeLock(), server, payload, timeout);
        }
        if (reply instanceof Reply.Answer answer) {
            return parsePage(server, answer.text(), streams, failures);
        }
        String reason = reply instanceof Reply.Lost
                ? "the connection dropped twice during its JSZ response: the link is unreliable, or the"
                        + " response exceeds `max_pending` on the connected server"
                : "responded to the ping, but not to the JSZ request";
        failures.add(Gap.ofServer(server.name(), reason));
        return MISSING;
    }

    private static JsonNode parsePage(
            ServerState server, String text, Consumer<StreamReport> streams, Collection<Gap> failures) {
        JsonNode page;
        try {
            page = JszParser.parse(new StringReader(text), server.name(), streams);
        } catch (IOException e) {
            failures.add(Gap.ofServer(server.name(), "its JSZ response is truncated or is not from a nats-server"));
            return MISSING;
        }
        if (page.has("error")) {
            JsonNode error = page.path("error");
            String description = error.path("description").asText(error.asText("an error"));
            failures.add(Gap.ofServer(server.name(), "its JSZ request failed: " + description));
            return page;
        }
        if (!page.path("server").path("id").asText().equals(server.live().id())) {
            failures.add(Gap.ofServer(server.name(), "its JSZ response came from another server"));
            return MISSING;
        }
        return page;
    }

    private Reply requestJsz(Lock lock, ServerState server, String payload, Duration timeout) throws QueryFault {
        lock.lock();
        try {
            return ServerReplyParser.request(system, server, "JSZ", payload, timeout);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the {@code data} of an endpoint's reply, or a missing node if none arrives before the deadline. */
    private JsonNode requestData(ServerState server, String endpoint, String payload, Instant deadline)
            throws QueryFault {
        Duration remaining = Duration.between(clock.instant(), deadline);
        if (remaining.isNegative() || remaining.isZero()) {
            return MISSING;
        }
        return ServerReplyParser.request(system, server, endpoint, payload, Timeouts.min(remaining, timeouts.request()))
                .tree()
                .path("data");
    }

    /**
     * Requests RAFTZ for the meta group if it has no reachable leader (followers name a dead one for some seconds), or
     * may have entries that are not in a Raft snapshot yet. Returns a missing node otherwise, and on versions that lack
     * RAFTZ.
     */
    private JsonNode readMetaRaftGroup(ServerState server, JsonNode meta, List<ServerName> responding, Instant deadline)
            throws QueryFault {
        ServerName leader = RaftGroupParser.parseLeader(meta);
        boolean hasLeader = leader != null && responding.contains(leader);
        boolean needsLog = isLogAwaited(server) && !RaftGroupParser.isLogSaved(meta);
        if (meta.isMissingNode() || (hasLeader && !needsLog)) {
            return MISSING;
        }
        return requestData(server, "RAFTZ", "{\"group\":\"_meta_\"}", deadline).findPath("_meta_");
    }

    /** Plans wait for the log to be saved before a server starts empty, from 2.12 on, and after a move to another cluster. */
    private static boolean isLogAwaited(ServerState server) {
        ServerState.Links links = server.live().links();
        return ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(server.version())
                || (links != null && !links.gateways().isEmpty());
    }

    private static @Nullable MetaLog parseMetaLog(ServerState server, JsonNode raftGroup) {
        if (!raftGroup.isObject() || !isLogAwaited(server)) {
            return null;
        }
        long compacted = Math.max(0, raftGroup.path("wal").path("first_seq").asLong() - 1);
        long unsaved = Math.max(0, raftGroup.path("applied").asLong() - compacted);
        return new MetaLog(raftGroup.path("pindex").asLong(), unsaved);
    }
}

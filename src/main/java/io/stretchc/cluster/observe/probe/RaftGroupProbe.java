package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.observe.monitoring.RaftGroupReader;
import io.stretchc.cluster.observe.monitoring.StreamDetailParser;
import io.stretchc.cluster.observe.monitoring.StreamReading;
import io.stretchc.cluster.observe.monitoring.StreamReport;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** Finds the Raft groups of streams and durable consumers that count more or fewer peers than they are assigned. */
public record RaftGroupProbe(ClusterQuery system, Timeouts timeouts) {
    /** Lets the members of a group apply a change of its assignment. */
    private static final Duration SECOND_CHECK_DELAY = Duration.ofMillis(300);

    private static final int MAX_CONCURRENT_REQUESTS = 16;

    private record Request(ServerName server, String account) {}

    private record Found(ReplicaGroup group, int size) {}

    /**
     * The groups that are known to have a member which counts too few peers.
     *
     * @param gaps the missing answers, which can hide further groups
     */
    public record Undercount(List<ReplicaGroup> groups, List<Gap> gaps) {}

    /**
     * Returns the snapshot with the groups that are {@linkplain EnlargedGroup enlarged} now. All members of a group learn
     * of a new peer, so one is asked. A server that does not answer adds a gap.
     */
    public ClusterSnapshot probe(ClusterSnapshot snapshot) throws QueryFault {
        var reader = new RaftGroupReader(system, timeouts.request());
        var tasks = new ArrayList<Callable<List<Found>>>();
        planRequests(snapshot)
                .forEach((request, groups) -> tasks.add(() ->
                        check(reader, snapshot.server(request.server()).orElseThrow(), request.account(), groups)));
        if (tasks.isEmpty()) {
            return snapshot;
        }
        var enlarged = new IdentityHashMap<StreamState, List<EnlargedGroup>>();
        JetStreamReader.runInParallel(tasks, MAX_CONCURRENT_REQUESTS).stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(found -> found.group().consumer()))
                .forEach(found -> enlarged.computeIfAbsent(found.group().stream(), stream -> new ArrayList<>())
                        .add(new EnlargedGroup(found.group().consumer(), found.size())));
        List<StreamState> streams = snapshot.streams().stream()
                .map(stream -> stream.with(
                        stream.members(),
                        stream.consumers(),
                        stream.live().withEnlargedGroups(enlarged.getOrDefault(stream, List.of()))))
                .toList();
        return snapshot.with(snapshot.servers(), snapshot.meta(), streams).withFurtherGaps(reader.gaps());
    }

    /** Asks every running member of the groups. */
    public Undercount countPeers(List<ReplicaGroup> groups, ClusterSnapshot snapshot) throws QueryFault {
        var reader = new RaftGroupReader(system, timeouts.request());
        var tasks = new ArrayList<Callable<List<Found>>>();
        for (ServerState server : findAffectedServers(snapshot)) {
            groups.stream()
                    .filter(group -> runsOn(server, group))
                    .collect(Collectors.groupingBy(group -> group.stream().account()))
                    .forEach((account, ofAccount) -> tasks.add(() -> readSizes(reader, server, account, ofAccount)));
        }
        if (tasks.isEmpty()) {
            return new Undercount(List.of(), List.of());
        }
        Set<String> undercounted = JetStreamReader.runInParallel(tasks, MAX_CONCURRENT_REQUESTS).stream()
                .flatMap(List::stream)
                .filter(found -> found.size() < found.group().members().size())
                .map(found -> found.group().name())
                .collect(Collectors.toSet());
        return new Undercount(
                groups.stream()
                        .filter(group -> undercounted.contains(group.name()))
                        .toList(),
                reader.gaps());
    }

    /** A server that was removed from the meta group can still run, but without JetStream. */
    private static boolean runsOn(ServerState server, ReplicaGroup group) {
        return server.jetstream() != ServerState.JetStream.DISABLED && group.includes(server);
    }

    private static List<ServerState> findAffectedServers(ClusterSnapshot snapshot) {
        return snapshot.ownClusterServers().stream()
                .filter(server ->
                        !server.isGreetingOnly() && !ServerFact.GROUP_CHANGES_DESIRED.isTrueFor(server.version()))
                .sorted(Comparator.comparing(ServerState::name))
                .toList();
    }

    /** Gives each group to its first running member by name, so that few servers are asked. */
    private static Map<Request, List<ReplicaGroup>> planRequests(ClusterSnapshot snapshot) {
        var requests = new LinkedHashMap<Request, List<ReplicaGroup>>();
        List<ServerState> servers = findAffectedServers(snapshot);
        Instant lastStart = servers.stream()
                .map(RaftGroupProbe::startOf)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        snapshot.streams().stream()
                .filter(stream -> mayBeEnlarged(stream, lastStart))
                .flatMap(ReplicaGroup::allOf)
                .forEach(group -> servers.stream()
                        .filter(server -> runsOn(server, group))
                        .findFirst()
                        .ifPresent(server -> requests.computeIfAbsent(
                                        new Request(
                                                server.name(), group.stream().account()),
                                        key -> new ArrayList<>())
                                .add(group)));
        return requests;
    }

    private static Instant startOf(ServerState server) {
        return StreamReading.parseTime(TextNode.valueOf(
                        server.live().started() == null ? "" : server.live().started()))
                .orElse(Instant.MAX);
    }

    /** It takes the start of a server, which may be gone again if a leader is missing. A moving stream has more peers. */
    private static boolean mayBeEnlarged(StreamState stream, Instant lastStart) {
        if (stream.members().size() > stream.config().replicas()) {
            return false;
        }
        Instant created = stream.live().latestCreation();
        boolean lacksLeader = stream.live().leader() == null
                || stream.consumers().stream().anyMatch(consumer -> consumer.durable() && consumer.live() == null);
        return lacksLeader || created == null || created.isBefore(lastStart);
    }

    /** A group that has begun to move since the snapshot is larger too, but its server then lists the new peers. */
    private List<Found> check(RaftGroupReader reader, ServerState server, String account, List<ReplicaGroup> groups)
            throws QueryFault {
        List<ReplicaGroup> suspects = findLarger(reader, server, account, groups).stream()
                .map(Found::group)
                .toList();
        if (suspects.isEmpty()) {
            return List.of();
        }
        system.pause(SECOND_CHECK_DELAY);
        ObjectNode options = JsonNodeFactory.instance
                .objectNode()
                .put("account", account)
                .put("accounts", true)
                .put("streams", true)
                .put("consumer", true)
                .put("config", true);
        Map<String, StreamReport> reports = new HashMap<>();
        reader.read(server, "JSZ", options)
                .at("/account_details/0/stream_detail")
                .forEach(detail -> reports.put(
                        detail.path("name").asText(), StreamDetailParser.parse(server.name(), account, detail)));
        return findLarger(
                reader,
                server,
                account,
                suspects.stream()
                        .filter(group -> hasSameMembers(group, reports))
                        .toList());
    }

    private static boolean hasSameMembers(ReplicaGroup group, Map<String, StreamReport> reports) {
        StreamReport report = reports.get(group.stream().name());
        if (report == null) {
            return false;
        }
        List<Member> members = group.isOfStream()
                ? report.members()
                : report.consumers().stream()
                        .filter(consumer -> consumer.state().name().equals(group.consumer()))
                        .flatMap(consumer -> consumer.state().members().stream())
                        .toList();
        return peersOf(members).equals(peersOf(group.members()));
    }

    private static Set<String> peersOf(List<Member> members) {
        return members.stream().map(Member::peer).collect(Collectors.toSet());
    }

    private static List<Found> findLarger(
            RaftGroupReader reader, ServerState server, String account, List<ReplicaGroup> groups) throws QueryFault {
        return readSizes(reader, server, account, groups).stream()
                .filter(found -> found.size() > found.group().members().size())
                .toList();
    }

    /** Makes one request for all the groups, and leaves out those that the server does not report. */
    private static List<Found> readSizes(
            RaftGroupReader reader, ServerState server, String account, List<ReplicaGroup> groups) throws QueryFault {
        ObjectNode options = JsonNodeFactory.instance.objectNode().put("account", account);
        if (groups.size() == 1) {
            options.put("group", groups.get(0).name());
        }
        JsonNode reported = reader.read(server, "RAFTZ", options).path(account);
        return groups.stream()
                .filter(group -> reported.has(group.name()))
                .map(group -> new Found(
                        group, reported.path(group.name()).path("size").asInt()))
                .toList();
    }
}

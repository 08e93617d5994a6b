package io.stretchc.cluster.observe.probe;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.observe.monitoring.JszPager;
import io.stretchc.cluster.observe.monitoring.JszParser;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.observe.monitoring.StreamReport;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ClusterSnapshot.Group;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the replicas of streams again until {@link ReplicaReadings} can compare them. Streams that are idle or only
 * append need no request, and other healthy ones usually one round. Only a real difference takes more.
 */
record ReplicaProbe(ClusterQuery system, Timeouts timeouts) {

    /** Returns the snapshot with the comparison of each stream that needed more readings, and got them. */
    ClusterSnapshot probe(ClusterSnapshot snapshot) throws QueryFault {
        Map<Group, ReplicaReadings> open = findUndecided(snapshot);
        var results = new HashMap<Group, ComparedReplicas>();
        for (int round = 1; round < ReplicaReadings.MAX_COUNT && !open.isEmpty(); round++) {
            if (round > 1) {
                system.pause(ReplicaReadings.INTERVAL);
            }
            Map<Group, List<Replica>> reading = read(snapshot, open.keySet());
            // The result stays unknown for a stream that a server no longer reports.
            open.keySet()
                    .removeIf(stream -> !reading.getOrDefault(stream, List.of()).stream()
                            .map(Replica::server)
                            .toList()
                            .containsAll(holdersOf(snapshot, stream).toList()));
            open.replaceAll((stream, readings) -> readings.followedBy(reading.getOrDefault(stream, List.of())));
            open.forEach((stream, readings) -> readings.conclude().ifPresent(result -> results.put(stream, result)));
            int count = round + 1;
            open.values().removeIf(readings -> !needsMore(readings, count));
        }
        List<StreamState> streams = snapshot.streams().stream()
                .map(stream -> Optional.ofNullable(results.get(groupOf(stream)))
                        .map(stream::withComparison)
                        .orElse(stream))
                .toList();
        return snapshot.with(snapshot.servers(), snapshot.meta(), streams);
    }

    private static boolean needsMore(ReplicaReadings readings, int count) {
        return readings.mayDeletionsHideDifference()
                || (count < ReplicaReadings.CONCLUSIVE_COUNT
                        && readings.conclude().isEmpty());
    }

    /** An outage is prolonged only for a leader that may lack messages, because a failover would copy from it. */
    private static Map<Group, ReplicaReadings> findUndecided(ClusterSnapshot snapshot) {
        boolean isOutage = isOutage(snapshot);
        var undecided = new HashMap<Group, ReplicaReadings>();
        for (StreamState stream : snapshot.streams()) {
            ReplicaReadings readings = ReplicaReadings.of(snapshot, stream);
            if (readings.conclude().isEmpty() && (!isOutage || readings.mayLeaderBeIncomplete())) {
                undecided.put(groupOf(stream), readings);
            }
        }
        return undecided;
    }

    static boolean isOutage(ClusterSnapshot snapshot) {
        return snapshot.meta().live().leader() == null
                || snapshot.streams().stream().anyMatch(stream -> stream.live().leader() == null && isDegraded(stream));
    }

    static boolean isDegraded(StreamState stream) {
        int reachable = stream.live().replicas().size();
        return reachable > 0 && reachable < stream.members().size();
    }

    private static Group groupOf(StreamState stream) {
        return new Group(stream.account(), stream.name(), "");
    }

    private static Stream<ServerName> holdersOf(ClusterSnapshot snapshot, Group stream) {
        return snapshot.stream(stream.account(), stream.stream()).stream()
                .flatMap(state -> state.live().replicas().stream())
                .map(Replica::server);
    }

    /** Queries all servers at once, so that their readings are as close together as possible. */
    private Map<Group, List<Replica>> read(ClusterSnapshot snapshot, Set<Group> streams) throws QueryFault {
        var accountsByServer = new TreeMap<ServerName, SortedSet<String>>();
        for (Group stream : streams) {
            holdersOf(snapshot, stream)
                    .forEach(server -> accountsByServer
                            .computeIfAbsent(server, name -> new TreeSet<>())
                            .add(stream.account()));
        }
        var tasks = new ArrayList<Callable<List<StreamReport>>>();
        for (ServerState server : snapshot.ownClusterServers()) {
            SortedSet<String> accounts = accountsByServer.get(server.name());
            if (accounts != null && !server.isGreetingOnly()) {
                tasks.add(() -> readServer(server, accounts));
            }
        }
        return JetStreamReader.runInParallel(tasks, Math.max(1, tasks.size())).stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(
                        report -> new Group(report.account(), report.name(), ""),
                        Collectors.mapping(StreamReport::replica, Collectors.toList())));
    }

    private List<StreamReport> readServer(ServerState server, SortedSet<String> accounts) throws QueryFault {
        String request = JsonText.toLine(JszPager.streamsOf(accounts));
        if (!(ServerReplyParser.request(system, server, "JSZ", request, timeouts.request())
                instanceof Reply.Answer answer)) {
            return List.of();
        }
        var reports = new ArrayList<StreamReport>();
        try {
            JszParser.parse(new StringReader(answer.text()), server.name(), reports::add);
            return reports;
        } catch (IOException e) {
            return List.of();
        }
    }
}

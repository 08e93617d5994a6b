package io.stretchc.cluster.observe.flow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.ConsumerReading;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.observe.monitoring.RaftGroupParser;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.observe.monitoring.StreamReading;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ClusterSnapshot.Group;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The replies of servers to one round of JSZ requests about some streams. Thread-safe. */
final class StreamReadings {
    private final Map<Group, List<Report>> reports = new ConcurrentHashMap<>();

    private final Set<Request> unanswered = ConcurrentHashMap.newKeySet();

    private record Report(
            ServerName server, JsonNode stream, @Nullable Instant time) {
        /** A standalone server reports no groups. */
        boolean leads(JsonNode streamOrConsumer) {
            return !streamOrConsumer.has("cluster")
                    || server.equals(RaftGroupParser.parseLeader(streamOrConsumer.path("cluster")));
        }
    }

    private record Request(ServerState server, String account) {}

    /** How much the servers are asked for. JSZ cannot be restricted to one stream. */
    enum Detail {
        LEADERS,
        LEADERS_AND_CONSUMERS,
        /** The leader of a consumer need not be that of its stream. */
        REPLICAS_AND_CONSUMERS
    }

    private StreamReadings() {}

    /** Queries all members of the streams, because their leaders may have changed since the snapshot. */
    static StreamReadings read(
            ClusterQuery system, Timeouts timeouts, ClusterSnapshot snapshot, List<StreamState> streams, Detail detail)
            throws QueryFault {
        var readings = new StreamReadings();
        var requests = new LinkedHashSet<Request>();
        List<ServerState> servers = snapshot.ownClusterServers().stream()
                .filter(server -> server.jetstream() == ServerState.JetStream.ENABLED)
                .toList();
        for (StreamState stream : streams) {
            readings.reports.put(groupOf(stream), new CopyOnWriteArrayList<>());
            servers.stream()
                    .filter(server -> stream.hasMember(server.name()))
                    .forEach(server -> requests.add(new Request(server, stream.account())));
        }
        var tasks = new ArrayList<Callable<StreamReadings>>();
        for (Request request : requests) {
            tasks.add(() -> {
                String options = options(request.account(), detail);
                readings.add(
                        request,
                        ServerReplyParser.request(system, request.server(), "JSZ", options, timeouts.request())
                                .tree()
                                .path("data"));
                return readings;
            });
        }
        JetStreamReader.runInParallel(tasks, timeouts.parallelism());
        return readings;
    }

    private static String options(String account, Detail detail) {
        ObjectNode options = JsonNodeFactory.instance
                .objectNode()
                .put("account", account)
                .put("accounts", true)
                .put("streams", true);
        if (detail != Detail.LEADERS) {
            options.put("consumer", true).put("direct_consumer", true).put("config", true);
        }
        return JsonText.toLine(options.put("stream_leader_only", detail != Detail.REPLICAS_AND_CONSUMERS));
    }

    private void add(Request request, JsonNode jsz) {
        if (jsz.isMissingNode()) {
            unanswered.add(request);
        }
        Instant time = StreamReading.parseTime(jsz.path("now")).orElse(null);
        for (JsonNode stream : jsz.at("/account_details/0/stream_detail")) {
            List<Report> wanted =
                    reports.get(new Group(request.account(), stream.path("name").asText(), ""));
            if (wanted != null) {
                wanted.add(new Report(request.server().name(), stream, time));
            }
        }
    }

    /** Returns whether a server with a replica of the stream did not reply. */
    boolean lacksReplyOn(StreamState stream) {
        return unanswered.stream()
                .anyMatch(request -> request.account().equals(stream.account())
                        && stream.hasMember(request.server().name()));
    }

    /** Returns the report of the leader; empty unless exactly one server claims to be that. */
    Optional<StreamReading> find(StreamState stream) {
        List<StreamReading> ofLeaders = reportsOf(stream).stream()
                .filter(report -> report.leads(report.stream()))
                .map(report -> new StreamReading(
                        report.stream(),
                        JsonText.parseOrMissing(stream.config().json()),
                        report.time(),
                        stream.live().latestCreation()))
                .toList();
        return ofLeaders.size() == 1 ? Optional.of(ofLeaders.get(0)) : Optional.empty();
    }

    /** Returns the consumers as their leaders report them; empty if one of them has no leader. */
    Optional<List<ConsumerReading>> findConsumers(StreamState stream) {
        var names = new HashSet<String>();
        var withLeader = new TreeMap<String, ConsumerReading>();
        for (Report report : reportsOf(stream)) {
            for (JsonNode consumer : report.stream().path("consumer_detail")) {
                names.add(consumer.path("name").asText());
                if (report.leads(consumer)) {
                    withLeader.put(consumer.path("name").asText(), ConsumerReading.parse(consumer));
                }
            }
        }
        return withLeader.size() == names.size() ? Optional.of(List.copyOf(withLeader.values())) : Optional.empty();
    }

    boolean hasDirectConsumers(StreamState stream) {
        return reportsOf(stream).stream()
                .anyMatch(report ->
                        !report.stream().path("direct_consumer_detail").isEmpty());
    }

    private List<Report> reportsOf(StreamState stream) {
        return reports.getOrDefault(groupOf(stream), List.of());
    }

    private static Group groupOf(StreamState stream) {
        return new Group(stream.account(), stream.name(), "");
    }
}

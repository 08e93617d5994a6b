package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a {@code stream_detail} of JSZ. */
public final class StreamDetailParser {
    private StreamDetailParser() {}

    public static StreamReport parse(ServerName server, String account, JsonNode stream) {
        StreamConfig config = parseConfig(stream.path("config"));
        JsonNode state = stream.path("state");
        long first = state.path("first_seq").asLong();
        long last = state.path("last_seq").asLong();
        long messages = state.path("messages").asLong();
        var replica = new StreamState.Replica(
                server,
                messages,
                state.path("bytes").asLong(),
                first,
                last,
                /* renumbered= */ false,
                messages > 0 ? StreamReading.parseTime(state.path("first_ts")).orElse(null) : null);
        var consumers = new ArrayList<StreamReport.ConsumerReport>();
        var consumerGroups = new HashMap<String, String>();
        for (JsonNode entry : stream.path("consumer_raft_groups")) {
            consumerGroups.put(
                    entry.path("name").asText(), entry.path("raft_group").textValue());
        }
        stream.path("consumer_detail")
                .forEach(c -> consumers.add(parseConsumer(server, c, config.replicas(), consumerGroups)));
        String name = stream.path("name").asText();
        JsonNode group = stream.path("cluster");
        boolean leads = isLeader(group, server);
        List<Member> members = parseMembers(group, server, config.replicas());
        String pendingChange =
                group.path("desired").path("status").path("description").textValue();
        boolean lacksAssignment = config.replicas() > 1
                && group.isObject()
                && group.path("replicas").isEmpty()
                && !group.has("raft_group")
                && !stream.has("stream_raft_group");
        return new StreamReport(
                account,
                name,
                leads,
                lacksAssignment,
                config,
                members,
                replica,
                consumers,
                parseOrigins(stream),
                pendingChange,
                StreamReading.parseTime(stream.path("created")).orElse(null),
                stream.path("stream_raft_group").textValue(),
                StreamReading.parseTime(state.path("first_ts")).orElse(null),
                StreamReading.parseTime(state.path("last_ts")).orElse(null));
    }

    /**
     * Parses the mirror and sources. {@code active} is negative for an origin that was never contacted (2.9 to 2.15). A
     * mirror that was scaled to one replica without a quorum reports no origin and copies nothing (2.10.27); its origin
     * is then taken from the configuration.
     */
    private static List<StreamState.Origin> parseOrigins(JsonNode stream) {
        var all = new ArrayList<JsonNode>();
        JsonNode declared = stream.path("config").path("mirror");
        if (declared.isObject()) {
            all.add(stream.path("mirror").isObject() ? stream.path("mirror") : declared);
        }
        stream.path("sources").forEach(all::add);
        return all.stream().map(StreamDetailParser::parseOrigin).toList();
    }

    public static StreamState.Origin parseOrigin(JsonNode origin) {
        long activeNanos = origin.path("active").asLong(-1);
        JsonNode error = origin.path("error");
        return new StreamState.Origin(
                origin.path("name").asText(),
                origin.path("lag").asLong(),
                activeNanos < 0 ? null : Duration.ofNanos(activeNanos),
                error.isObject() ? error.path("description").asText("an error") : null);
    }

    /** Parses the position that a server reports for a consumer. */
    public static ConsumerState.Live parsePosition(ServerName server, JsonNode consumer) {
        JsonNode delivered = consumer.path("delivered");
        JsonNode ackFloor = consumer.path("ack_floor");
        return new ConsumerState.Live(
                server,
                delivered.path("stream_seq").asLong(),
                delivered.path("consumer_seq").asLong(),
                ackFloor.path("stream_seq").asLong(),
                ackFloor.path("consumer_seq").asLong(),
                consumer.path("num_pending").asLong(),
                consumer.path("num_ack_pending").asLong(),
                isLeader(consumer.path("cluster"), server) && ConsumerActivity.isStalled(consumer));
    }

    private static StreamReport.ConsumerReport parseConsumer(
            ServerName server, JsonNode consumer, int streamReplicas, Map<String, String> raftGroups) {
        JsonNode config = consumer.path("config");
        int replicas = config.path("num_replicas").asInt();
        JsonNode group = consumer.path("cluster");
        ConsumerState.Live position = parsePosition(server, consumer);
        String name = consumer.path("name").asText();
        boolean durable = config.path("durable_name").isTextual();
        List<Member> members = parseMembers(group, server, replicas == 0 ? streamReplicas : replicas);
        ConsumerState.Live live = isLeader(group, server)
                ? position.withUnused(ConsumerActivity.findUnused(consumer).orElse(null))
                : null;
        Instant created = StreamReading.parseTime(consumer.path("created")).orElse(null);
        var state = new ConsumerState(
                name,
                durable,
                replicas,
                CanonicalJson.of(config),
                members,
                live,
                created,
                raftGroups.get(name),
                List.of());
        return new StreamReport.ConsumerReport(state, position);
    }

    private static StreamConfig parseConfig(JsonNode config) {
        JsonNode placement = config.path("placement");
        String cluster = placement.path("cluster").asText("");
        return new StreamConfig(
                config.path("num_replicas").asInt(),
                cluster.isEmpty() ? null : cluster,
                JsonText.texts(placement.path("tags")),
                JsonText.texts(config.path("subjects")),
                config.path("storage").asText(),
                config.path("retention").asText(),
                CanonicalJson.of(config));
    }

    /** Returns whether the server leads the group. A standalone server reports no groups and leads all its streams. */
    private static boolean isLeader(JsonNode group, ServerName server) {
        return group.isMissingNode() || server.equals(RaftGroupParser.parseLeader(group));
    }

    private static List<Member> parseMembers(JsonNode group, ServerName server, int replicas) {
        return group.isMissingNode()
                ? List.of(new Member(server, server.peerId(), Member.Live.withoutLag(/* current= */ true)))
                : RaftGroupParser.parseMembers(group, server, replicas);
    }
}

package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads a {@code stream_detail} of JSZ. */
final class StreamDetailReader {
    private StreamDetailReader() {}

    static StreamReport read(ServerName server, String account, JsonNode stream) {
        StreamConfig config = config(stream.path("config"));
        JsonNode state = stream.path("state");
        long first = state.path("first_seq").asLong();
        long last = state.path("last_seq").asLong();
        var copy = new StreamState.Copy(
                server, state.path("messages").asLong(), state.path("bytes").asLong(), first, last);
        var consumers = new ArrayList<StreamReport.ConsumerReport>();
        stream.path("consumer_detail").forEach(c -> consumers.add(consumer(server, c, config.replicas())));
        String name = stream.path("name").asText();
        JsonNode group = stream.path("cluster");
        boolean leads = leads(group, server);
        List<Member> members = members(group, server, config.replicas());
        String changing =
                group.path("desired").path("status").path("description").textValue();
        return new StreamReport(account, name, leads, config, members, copy, consumers, origins(stream), changing);
    }

    /**
     * Parses the mirror and sources. {@code active} is negative for an origin that was never contacted (2.9 to 2.15). A
     * mirror that was scaled to one replica without a quorum reports no origin and copies nothing (2.10.27); its origin
     * is then taken from the configuration.
     */
    private static List<StreamState.Origin> origins(JsonNode stream) {
        var all = new ArrayList<JsonNode>();
        JsonNode declared = stream.path("config").path("mirror");
        if (declared.isObject()) {
            all.add(stream.path("mirror").isObject() ? stream.path("mirror") : declared);
        }
        stream.path("sources").forEach(all::add);
        return all.stream().map(StreamDetailReader::origin).toList();
    }

    private static StreamState.Origin origin(JsonNode origin) {
        long heard = origin.path("active").asLong(-1);
        JsonNode error = origin.path("error");
        return new StreamState.Origin(
                origin.path("name").asText(),
                origin.path("lag").asLong(),
                heard < 0 ? null : Duration.ofNanos(heard),
                error.isObject() ? error.path("description").asText("an error") : null);
    }

    private static StreamReport.ConsumerReport consumer(ServerName server, JsonNode consumer, int streamReplicas) {
        JsonNode config = consumer.path("config");
        int replicas = config.path("num_replicas").asInt();
        JsonNode group = consumer.path("cluster");
        JsonNode delivered = consumer.path("delivered");
        JsonNode floor = consumer.path("ack_floor");
        var at = new ConsumerState.Now(
                server,
                delivered.path("stream_seq").asLong(),
                delivered.path("consumer_seq").asLong(),
                floor.path("stream_seq").asLong(),
                floor.path("consumer_seq").asLong(),
                consumer.path("num_pending").asLong(),
                consumer.path("num_ack_pending").asLong());
        String name = consumer.path("name").asText();
        boolean durable = config.path("durable_name").isTextual();
        List<Member> members = members(group, server, replicas == 0 ? streamReplicas : replicas);
        ConsumerState.Now now = leads(group, server) ? at : null;
        var state = new ConsumerState(name, durable, replicas, CanonicalJson.of(config), members, now);
        return new StreamReport.ConsumerReport(state, at);
    }

    private static StreamConfig config(JsonNode config) {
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
    private static boolean leads(JsonNode group, ServerName server) {
        return group.isMissingNode() || server.equals(GroupReader.leader(group));
    }

    private static List<Member> members(JsonNode group, ServerName server, int replicas) {
        return group.isMissingNode()
                ? List.of(new Member(server, server.peerId(), Member.Now.withoutLag(/* current= */ true)))
                : GroupReader.members(group, server, replicas);
    }
}

package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.JszPager;
import io.stretchc.cluster.observe.monitoring.JszParser;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.observe.monitoring.StreamReading;
import io.stretchc.cluster.observe.monitoring.StreamReport;
import io.stretchc.cluster.observe.monitoring.StreamReport.ConsumerReport;
import io.stretchc.cluster.served.AssetId;
import io.stretchc.cluster.served.Logins;
import io.stretchc.cluster.served.Reading;
import io.stretchc.cluster.served.Served;
import io.stretchc.cluster.served.ServedStream;
import io.stretchc.cluster.served.ServedStream.Contents;
import io.stretchc.cluster.served.ServedStream.Copies;
import io.stretchc.cluster.served.ServedStream.Position;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.StringReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads what one server serves. A snapshot cannot show that: it merges the consumers of all servers. */
public record ServedProbe(ClusterQuery system, Timeouts timeouts) {

    /**
     * Reads a server of a recent snapshot.
     *
     * @throws QueryFault unless its report is complete
     */
    public Reading read(ServerState server, Logins logins) throws QueryFault {
        var reports = new ArrayList<StreamReport>();
        ObjectNode details = JsonNodeFactory.instance
                .objectNode()
                .put("streams", true)
                .put("consumer", true)
                .put("config", true)
                .put("raft", true);
        JszPager.Result jsz = new JszPager(
                        (options, streams) -> readPage(server, options, streams), details, reports::add, reason -> {})
                .read();
        JsonNode varz = request(server, "VARZ").path("data");
        JsonNode statistics = request(server, "STATSZ").path("statsz");
        JsonNode data = jsz.firstPage().path("data");
        Instant time = StreamReading.parseTime(jsz.firstPage().path("server").path("time"))
                .orElse(null);
        if (!jsz.isComplete() || time == null || statistics.isMissingNode()) {
            throw QueryFault.unreachable(
                    Messages.format("Server `%s` has not reported what it serves.", server.name()));
        }
        boolean isClustered = data.has("meta_cluster");
        var configs = new HashMap<AssetId, StreamConfig>();
        reports.forEach(report -> configs.put(AssetId.ofStream(report.account(), report.name()), report.config()));
        var served = new Served(
                server.name(),
                server.live().id(),
                StreamReading.parseTime(varz.path("config_load_time")).orElse(null),
                /* hasJetStream= */ !data.path("disabled").asBoolean(),
                jsz.accounts().stream().sorted().toList(),
                ServerReplyParser.connectionNames(statistics.path("routes")),
                ServerReplyParser.connectionNames(statistics.path("gateways")),
                logins,
                reports.stream()
                        .map(report -> new Parser(isClustered).toStream(report))
                        .toList());
        return new Reading(served, time, data.path("api").path("total").asLong(), configs);
    }

    private JsonNode request(ServerState server, String endpoint) throws QueryFault {
        return ServerReplyParser.request(system, server, endpoint, "{}", timeouts.request())
                .tree();
    }

    private JsonNode readPage(ServerState server, ObjectNode options, Consumer<StreamReport> streams)
            throws QueryFault {
        Reply reply = ServerReplyParser.request(system, server, "JSZ", JsonText.toLine(options), timeouts.request());
        try {
            return reply instanceof Reply.Answer answer
                    ? JszParser.parse(new StringReader(answer.text()), server.name(), streams)
                    : MissingNode.getInstance();
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    private record Parser(boolean isClustered) {
        ServedStream toStream(StreamReport report) {
            StreamState.Replica replica = report.replica();
            StreamConfig config = report.config();
            boolean isInMemory = config.isMemoryStorage();
            return new ServedStream(
                    report.account(),
                    report.name(),
                    identity(report.raftGroup(), report.created()),
                    Math.max(config.replicas(), report.members().size()) > 1 ? Copies.REPLICATED : onlyCopy(isInMemory),
                    new Contents(
                            replica.messages(),
                            replica.startSequence(),
                            replica.lastSequence(),
                            replica.messages() == 0 ? null : report.firstMessageTime(),
                            report.lastMessageTime()),
                    report.consumers().stream()
                            .filter(consumer -> consumer.state().durable())
                            .map(consumer -> toConsumer(consumer, config))
                            .toList());
        }

        private ServedStream.Consumer toConsumer(ConsumerReport report, StreamConfig stream) {
            ConsumerState state = report.state();
            ParsedConsumerConfig config = state.parsedConfig();
            ConsumerState.Live position = report.position();
            int replicas = state.replicas() == 0 ? stream.replicas() : state.replicas();
            return new ServedStream.Consumer(
                    state.name(),
                    identity(state.raftGroup(), state.created()),
                    replicas > 1 ? Copies.REPLICATED : onlyCopy(stream.isMemoryStorage() || config.hasMemoryStorage()),
                    config.expires(),
                    new Position(
                            position.deliveredConsumerSequence(),
                            position.ackFloor(),
                            position.pending(),
                            position.ackPending()));
        }

        private static Copies onlyCopy(boolean isInMemory) {
            return isInMemory ? Copies.ONLY_IN_MEMORY : Copies.ONLY_ON_DISK;
        }

        /** A server of a meta group creates a stream again if it cannot find it, and may then report another time. */
        private String identity(@Nullable String raftGroup, @Nullable Instant created) {
            return Objects.toString(isClustered ? raftGroup : created, "");
        }
    }
}

package io.stretchc.recovery.run.calls;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.steps.ClusterAction;
import io.stretchc.recovery.steps.ParkStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Parks a stream that has no reachable replica. The meta leader shows its configuration only while all its peers are marked
 * offline, and accepts an update only while one is not (2.12.15, 2.15.4). So a peer is announced between the two requests,
 * and reported as offline again afterwards.
 *
 * @param snapshot the snapshot on which the step acts
 */
record OfflineStreamParking(JetStreamApi api, ClusterSnapshot snapshot, ServerVersion version) {
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /** Only the leader of a stream confirms an update, and there is none. A rejection is delayed by half a second. */
    private static final Duration UPDATE_TIMEOUT = Duration.ofSeconds(2);

    /** Nobody replies to an event. It has this time to reach the meta leader before a request from another connection. */
    private static final Duration EVENT_TIMEOUT = Duration.ofMillis(500);

    /** JetStream, binary snapshots and Raft traffic in accounts. Without the last, running groups would move their traffic. */
    private static final int ALL_CAPABILITIES = 0b111;

    Call createCall(ParkStream action) {
        StreamId stream = action.stream();
        String subject = "$JS.API.STREAM.UPDATE." + stream.name();
        return new Call(subject + " subjects " + action.subject(), RETRY_INTERVAL, () -> {
            Optional<JsonNode> info = findOfflineInfo(stream);
            if (info.isEmpty() || !(info.get().path("config") instanceof ObjectNode config)) {
                return Call.Reply.transientFailure("the meta leader does not list the stream as offline");
            }
            config.putArray("subjects").add(action.subject());
            List<ServerName> peers = choosePeers(info.get());
            JetStreamApi.Response response;
            try {
                for (ServerName peer : peers) {
                    publish("$SYS.SERVER." + peer.peerId() + ".STATSZ", announcement(peer, config));
                }
                response = api.request(stream.account(), subject, JsonText.toLine(config), UPDATE_TIMEOUT);
            } finally {
                for (ServerName peer : peers) {
                    publish(ClusterAction.ReportOffline.subject(peer), ClusterAction.ReportOffline.payload(peer));
                }
            }
            if (response.hasError(ErrorCode.ALL_PEERS_OFFLINE)) {
                return Call.Reply.transientFailure("the meta leader takes all peers of the stream for offline");
            }
            return response.isUnanswered() ? response.toToleratedReply() : response.toReply();
        });
    }

    /** A meta leader that has started since the loss lists no peers. Any unreachable member may then be one. */
    private List<ServerName> choosePeers(JsonNode info) {
        List<ServerName> listed = info.at("/cluster/replicas")
                .valueStream()
                .map(replica -> replica.path("name").asText())
                .filter(name -> !name.isEmpty())
                .map(ServerName::new)
                .limit(1)
                .toList();
        if (!listed.isEmpty()) {
            return listed;
        }
        return snapshot.meta().members().stream()
                .flatMap(member -> Stream.ofNullable(member.name()))
                .filter(name -> snapshot.server(name).isEmpty())
                .toList();
    }

    /** It has no JetStream statistics, so the meta leader places nothing on the peer. Its next real one replaces it. */
    private String announcement(ServerName peer, JsonNode config) {
        ObjectNode event = JsonNodeFactory.instance.objectNode();
        event.putObject("server")
                .put("name", peer.text())
                .put("id", peer.peerId())
                .put("cluster", config.at("/placement/cluster").asText())
                .put("domain", Objects.requireNonNullElse(snapshot.domain(), ""))
                .put("ver", version.toString())
                .put("jetstream", true)
                .put("flags", ALL_CAPABILITIES)
                .put("seq", 1);
        return JsonText.toLine(event);
    }

    private void publish(String subject, String payload) throws QueryFault {
        api.cluster().system().ask(subject, payload, EVENT_TIMEOUT);
    }

    /** The meta leader lists an offline stream both as missing and with its assignment. No other request shows that. */
    private Optional<JsonNode> findOfflineInfo(StreamId stream) throws QueryFault {
        long offset = 0;
        while (true) {
            JsonNode page = api.request(
                            stream.account(), "$JS.API.STREAM.LIST", "{\"offset\":" + offset + "}", LIST_TIMEOUT)
                    .reply()
                    .tree();
            if (JsonText.texts(page.path("missing")).contains(stream.name())) {
                return page.path("streams")
                        .valueStream()
                        .filter(info -> info.at("/config/name").asText().equals(stream.name()))
                        .findFirst();
            }
            int limit = page.path("limit").asInt();
            offset += limit;
            if (limit <= 0 || offset >= page.path("total").asLong()) {
                return Optional.empty();
            }
        }
    }
}

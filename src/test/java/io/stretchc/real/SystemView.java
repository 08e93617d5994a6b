package io.stretchc.real;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Options;
import io.nats.client.Subscription;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Queries the servers through the system account, without the observer under test. */
final class SystemView implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration QUIET_PERIOD = Duration.ofMillis(400);

    private final TestClient client;

    private SystemView(TestClient client) {
        this.client = client;
    }

    /** Connects, waiting until a server is up. */
    static SystemView connect(Options options) {
        return new SystemView(TestClient.connect(options));
    }

    /** Publishes a request, and collects responses until none arrives for a moment. */
    List<JsonNode> requestAll(String subject, String payload) {
        Connection connection = client.connection();
        String inbox = connection.createInbox();
        Subscription replies = connection.subscribe(inbox);
        try {
            connection.publish(subject, inbox, payload.getBytes(StandardCharsets.UTF_8));
            var all = new ArrayList<JsonNode>();
            Message message = replies.nextMessage(QUIET_PERIOD.multipliedBy(3));
            while (message != null) {
                all.add(JSON.readTree(message.getData()));
                message = replies.nextMessage(QUIET_PERIOD);
            }
            return all;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (IOException e) {
            throw new IllegalStateException("a server answered something that is not JSON", e);
        } finally {
            replies.unsubscribe();
        }
    }

    /** Before 2.11, a step-down that names the next leader is rejected, so one without a name follows. */
    void moveMetaLeaderTo(String server) {
        await().until(() -> {
            String subject = "$JS.API.META.LEADER.STEPDOWN";
            boolean isRejected = requestAll(subject, "{\"placement\":{\"preferred\":\"" + server + "\"}}").stream()
                    .anyMatch(reply -> reply.has("error"));
            if (isRejected && !isMetaLeader(server)) {
                requestAll(subject, "");
            }
            return isMetaLeader(server);
        });
    }

    private boolean isMetaLeader(String server) {
        return metaLeaders().stream()
                .anyMatch(leader -> leader.at("/server/name").asText().equals(server));
    }

    /** Returns the JSZ replies of the servers that claim to lead the meta group. */
    List<JsonNode> metaLeaders() {
        return requestAll("$SYS.REQ.SERVER.PING.JSZ", "{}").stream()
                .filter(r -> r.path("data")
                        .path("meta_cluster")
                        .path("leader")
                        .asText()
                        .equals(r.path("server").path("name").asText()))
                .toList();
    }

    /** Returns the different numbers of routes that the servers have to each of their neighbours. */
    Set<Long> readRoutePoolSizes() {
        return requestAll("$SYS.REQ.SERVER.PING.ROUTEZ", "{}").stream()
                .flatMap(reply -> reply
                        .at("/data/routes")
                        .valueStream()
                        .collect(Collectors.groupingBy(
                                route -> route.path("remote_id").asText(), Collectors.counting()))
                        .values()
                        .stream())
                .collect(Collectors.toSet());
    }

    /** Returns the leader of a JSZ reply, and the peers that it reports as current and online. */
    static List<String> currentPeers(JsonNode reply) {
        var names = new ArrayList<String>();
        names.add(reply.path("server").path("name").asText());
        for (JsonNode replica : reply.path("data").path("meta_cluster").path("replicas")) {
            if (replica.path("current").asBoolean() && !replica.path("offline").asBoolean()) {
                names.add(replica.path("name").asText());
            }
        }
        return names;
    }

    static JsonNode parseJson(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}

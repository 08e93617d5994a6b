package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.Usage;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Sends requests to single servers, and parses what a server says about itself in any system reply. */
public final class ServerReplyParser {
    private ServerReplyParser() {}

    /**
     * Parses the {@code server} header of a reply; empty if the reply is not from a nats-server.
     *
     * @param statistics the body of the reply; only that of a ping lists the connections
     */
    public static Optional<ServerState> parseServer(
            JsonNode server, JsonNode statistics, ExpectedCluster expected, Collection<Gap> gaps) {
        String id = server.path("id").asText("");
        String text = server.path("name").asText(id);
        if (id.isEmpty() || text.isEmpty()) {
            return Optional.empty();
        }
        var name = new ServerName(text);
        String version = server.path("ver").asText("");
        Optional<ServerVersion> parsedVersion =
                ServerVersion.parse(version.replaceFirst("[-+].*", "")); // as in 2.11.0-RC.1
        if (parsedVersion.isEmpty()) {
            gaps.add(Gap.ofServer(name, "`" + version + "` is not a valid nats-server version"));
        }
        String start = statistics.path("start").textValue();
        var live = new ServerState.Live(id, start, null, null, null, Usage.NONE, null, parseLinks(server, statistics));
        List<String> tags = JsonText.texts(server.path("tags"));
        return Optional.of(new ServerState(
                name,
                name.peerId(),
                parsedVersion.orElse(ServerVersion.UNREADABLE),
                expected.normalizeCluster(name, server.path("cluster").asText("")),
                server.path("domain").textValue(),
                expected.sites().get(name),
                Fingerprints.otherTags(tags),
                ServerState.JetStream.UNKNOWN,
                live.with(Fingerprints.among(tags))));
    }

    /** Servers list their routes by name (2.9 to 2.15); VARZ only has their number. */
    private static ServerState.@Nullable Links parseLinks(JsonNode server, JsonNode statistics) {
        JsonNode routes = statistics.path("routes");
        if (!server.path("time").isTextual() || !statistics.has("start") || routes.isNumber()) {
            return null;
        }
        String time = server.path("time").asText();
        return new ServerState.Links(
                time, connectionNames(routes), connectionNames(statistics.path("gateways")), null, null, 0, List.of());
    }

    /** Returns the shortest round-trip time to each server. A route reports 0 before its first pong. */
    static List<ServerState.RoundTrip> parseRoundTrips(JsonNode routes) {
        var trips = new TreeMap<ServerName, Duration>();
        for (JsonNode route : routes) {
            String to = route.path("remote_name").asText("");
            Age time = Age.parse(route.path("rtt").asText("")).orElse(null);
            if (!to.isEmpty() && time != null && !time.isZero()) {
                trips.merge(
                        new ServerName(to),
                        Duration.ofNanos(time.nanoseconds().longValue()),
                        (a, b) -> a.compareTo(b) < 0 ? a : b);
            }
        }
        return trips.entrySet().stream()
                .map(t -> new ServerState.RoundTrip(t.getKey(), t.getValue()))
                .toList();
    }

    /** Returns the distinct, sorted names of a list of connections. */
    public static List<String> connectionNames(JsonNode connections) {
        var names = new TreeSet<String>();
        connections.forEach(c -> names.add(c.path("name").asText("")));
        names.remove("");
        return List.copyOf(names);
    }

    /**
     * Returns whether a ping reply is from a standalone server: without a cluster, routes or gateways, and with no
     * other server in its system account. {@code active_servers} counts those, including leaf nodes (2.9.10 to 2.15.1).
     */
    public static boolean isStandalone(String text) {
        JsonNode reply = JsonText.parseOrMissing(text);
        JsonNode statistics = reply.path("statsz");
        return reply.path("server").path("cluster").asText("").isEmpty()
                && statistics.path("active_servers").asInt() == 1
                && statistics.path("routes").isEmpty()
                && statistics.path("gateways").isEmpty();
    }

    public static Reply request(
            ClusterQuery system, ServerState server, String endpoint, String payload, Duration timeout)
            throws QueryFault {
        return system.ask(endpointSubject(server.live().id(), endpoint), payload, timeout);
    }

    /**
     * Returns the subject of a server's endpoint. Real ids are alphanumeric; other characters could alter the subject.
     */
    public static String endpointSubject(String id, String endpoint) {
        return "$SYS.REQ.SERVER." + id.replaceAll("[^A-Za-z0-9]", "_") + "." + endpoint;
    }
}

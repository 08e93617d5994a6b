package io.stretchc.real;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records which requests and replies pass between three users: {@code near} and {@code far} in one account, and {@code
 * other} in another. The last two share a server.
 */
final class TrafficProbe implements AutoCloseable {
    private static final List<String> SUBSCRIBED = List.of("t.a", "t.b", "t.*");

    /** Nobody subscribes to the last two, so only a mapping or an import delivers them. */
    private static final List<String> PUBLISHED = List.of("t.a", "t.b", "t.c", "x", "y");

    private static final String SYNC = "sync";

    private final ProbeClient near;
    private final ProbeClient far;
    private final SortedMap<String, ProbeClient> clients;
    private int markers;

    TrafficProbe(int experiment, int nearPort, int farPort) {
        near = new ProbeClient(nearPort, "near" + experiment);
        far = new ProbeClient(farPort, "far" + experiment);
        clients = new TreeMap<>(
                Map.of("near", near, "far", far, "other", new ProbeClient(farPort, "other" + experiment)));
    }

    /**
     * Returns all that the users observe. Connections and subscriptions of an earlier call are kept.
     *
     * @param link a probe whose users may always exchange messages, over the same connection between the servers;
     * null if there is one server
     */
    SortedSet<String> observe(@Nullable TrafficProbe link) throws IOException {
        var events = new TreeSet<String>();
        for (var user : clients.entrySet()) {
            if (user.getValue().ensureConnected()) {
                events.add(user.getKey() + " connects");
            }
            user.getValue().subscribe(inboxOf(user.getKey(), ">"));
            for (String subject : SUBSCRIBED) {
                user.getValue().subscribe(subject);
            }
        }
        settle(link);
        for (var user : clients.entrySet()) {
            for (String subject : PUBLISHED) {
                user.getValue().publish(subject, inboxOf(user.getKey(), subject), user.getKey() + " sends " + subject);
            }
        }
        settle(link);
        for (var user : clients.entrySet()) {
            events.addAll(respond(user.getKey(), user.getValue()));
        }
        settle(link);
        clients.forEach(
                (name, client) -> client.take(inboxOf(name, ">")).forEach(reply -> events.add(reply.payload())));
        return events;
    }

    /** Only one user of each account replies, because a service import passes on the first reply alone. */
    private List<String> respond(String name, ProbeClient client) throws IOException {
        var events = new ArrayList<String>();
        for (String subscription : SUBSCRIBED) {
            for (ProbeClient.Delivery request : client.take(subscription)) {
                events.add("%s to %s as %s on %s".formatted(request.payload(), name, request.subject(), subscription));
                if (!client.equals(far)) {
                    client.publish(request.reply(), "", request.payload() + ", and " + name + " replies");
                }
            }
        }
        return events;
    }

    /** Returns the limits or the error code that the JetStream API reports to the account. */
    String askJetStream() throws IOException {
        if (!far.ensureConnected()) {
            return "no account";
        }
        JsonNode info = far.request("$JS.API.INFO", "");
        return info.has("error")
                ? info.at("/error/err_code").asText()
                : info.path("limits").toString();
    }

    /** Returns when all that the users have sent is delivered: a connection between servers keeps the order. */
    void settle(@Nullable TrafficProbe link) throws IOException {
        flush();
        if (link != null) {
            link.passMarker(link.near, link.far);
            link.passMarker(link.far, link.near);
        }
        flush();
    }

    private void passMarker(ProbeClient from, ProbeClient to) throws IOException {
        String marker = Integer.toString(markers++);
        from.ensureConnected();
        to.ensureConnected();
        to.subscribe(SYNC);
        ProbeClient.poll().until(() -> {
            from.publish(SYNC, "", marker);
            from.flush();
            to.flush();
            return to.take(SYNC).stream().anyMatch(message -> message.payload().equals(marker));
        });
    }

    private void flush() throws IOException {
        for (ProbeClient client : clients.values()) {
            client.flush();
        }
    }

    private static String inboxOf(String user, String subject) {
        return "inbox." + user + "." + subject;
    }

    @Override
    public void close() throws IOException {
        for (ProbeClient client : clients.values()) {
            client.close();
        }
    }
}

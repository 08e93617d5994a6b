package io.stretchc.real;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Doorkeeper;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * One state of a real cluster, which can be observed many times. Each distinct request goes to the servers once, and
 * gets the same reply from then on, unless that is withheld.
 */
final class RecordedReplies {
    private static final String SERVER_PREFIX = "$SYS.REQ.SERVER.";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * A request to one responder. A broadcast is one for each server that replies.
     *
     * @param server the name of the server; empty for the JetStream API
     * @param endpoint the subject without the server's id
     */
    record Request(String server, String endpoint, String payload) {}

    /** Decides what an observer gets in place of a reply. */
    interface Filter extends Function<Request, Optional<Reply>> {}

    private final Map<Request, Reply> replies = new ConcurrentHashMap<>();
    private final Map<String, List<String>> broadcasts = new ConcurrentHashMap<>();
    private final Map<String, Doorkeeper> serversById = new ConcurrentHashMap<>();
    private final BiConsumer<Request, ObjectNode> edit;

    /** The edit turns replies into those of a state that real servers do not keep for long. */
    RecordedReplies(BiConsumer<Request, ObjectNode> edit) {
        this.edit = edit;
    }

    /** Returns all requests that were made so far. */
    List<Request> requests() {
        return replies.keySet().stream()
                .sorted(Comparator.comparing(Request::toString))
                .toList();
    }

    /** Returns a connection that sees this state through the filter. With greetings, it knows each server's address. */
    ClusterQuery replay(ClusterQuery live, Filter filter, List<Doorkeeper> greetings) {
        return new Replay(live, filter, greetings);
    }

    List<Doorkeeper> greetings() {
        return List.copyOf(serversById.values());
    }

    private final class Replay implements ClusterQuery {
        private final ClusterQuery live;
        private final Filter filter;
        private final List<Doorkeeper> greetings;

        Replay(ClusterQuery live, Filter filter, List<Doorkeeper> greetings) {
            this.live = live;
            this.filter = filter;
            this.greetings = greetings;
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline)
                throws QueryFault {
            if (!broadcasts.containsKey(subject + payload)) {
                broadcasts.put(subject + payload, live.askAll(subject, payload, quiet, deadline));
            }
            var delivered = new ArrayList<String>();
            for (String text : broadcasts.getOrDefault(subject + payload, List.of())) {
                var server = JsonText.parseOrMissing(text).path("server");
                var greeting = new Doorkeeper(
                        server.path("id").asText(),
                        server.path("name").asText(),
                        server.path("cluster").asText(),
                        server.path("ver").asText());
                serversById.put(greeting.id(), greeting);
                var request = new Request(greeting.name(), subject, payload);
                Reply recorded = replies.computeIfAbsent(request, key -> edited(key, new Reply.Answer(text)));
                if (filter.apply(request).orElse(recorded) instanceof Reply.Answer answer) {
                    delivered.add(answer.text());
                }
            }
            return delivered;
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) throws QueryFault {
            Request request = serversById.values().stream()
                    .filter(server -> subject.startsWith(SERVER_PREFIX + server.id()))
                    .map(server -> new Request(server.name(), subject.replace(server.id(), "*"), payload))
                    .findFirst()
                    .orElseGet(() -> new Request("", subject, payload));
            if (!replies.containsKey(request)) {
                replies.putIfAbsent(request, edited(request, live.ask(subject, payload, TIMEOUT)));
            }
            return filter.apply(request).orElseGet(() -> replies.getOrDefault(request, new Reply.TimedOut()));
        }

        private Reply edited(Request request, Reply reply) {
            if (!(reply.tree() instanceof ObjectNode tree)) {
                return reply;
            }
            edit.accept(request, tree);
            return new Reply.Answer(JsonText.toLine(tree));
        }

        @Override
        public List<Doorkeeper> doorkeepers() {
            return greetings;
        }

        @Override
        public void close() {}
    }
}

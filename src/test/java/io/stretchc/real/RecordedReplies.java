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
     * @param responder the name of the server; for the JetStream API, those of the cluster and the account
     * @param endpoint the subject without the server's id
     */
    record Request(String responder, String endpoint, String payload) {}

    /** Decides what an observer gets in place of a reply. */
    interface Filter extends Function<Request, Optional<Reply>> {}

    private final Map<Request, Reply> replies = new ConcurrentHashMap<>();
    private final Map<Request, List<String>> broadcasts = new ConcurrentHashMap<>();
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

    /** Whether an observer knows the address of each server, and so gets its greeting. */
    enum Greetings {
        ALL,
        NONE
    }

    View unfilteredView(Greetings greetings) {
        return new View(request -> Optional.empty(), greetings);
    }

    View view(Filter filter, Greetings greetings) {
        return new View(filter, greetings);
    }

    /** This state as it is seen through a filter. */
    final class View {
        private final Filter filter;
        private final Greetings greetings;

        private View(Filter filter, Greetings greetings) {
            this.filter = filter;
            this.greetings = greetings;
        }

        ClusterQuery replaySystem(String cluster, ClusterQuery live) {
            List<Doorkeeper> greeting = serversById.values().stream()
                    .filter(server ->
                            greetings == Greetings.ALL && server.cluster().equals(cluster))
                    .toList();
            return new Replay(cluster, live, filter, greeting);
        }

        ClusterQuery replayAccount(String cluster, String account, ClusterQuery live) {
            return new Replay(cluster + "/" + account, live, filter, List.of());
        }
    }

    private final class Replay implements ClusterQuery {
        private final String name;
        private final ClusterQuery live;
        private final Filter filter;
        private final List<Doorkeeper> greetings;

        Replay(String name, ClusterQuery live, Filter filter, List<Doorkeeper> greetings) {
            this.name = name;
            this.live = live;
            this.filter = filter;
            this.greetings = greetings;
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline)
                throws QueryFault {
            var broadcast = new Request(name, subject, payload);
            if (!broadcasts.containsKey(broadcast)) {
                broadcasts.put(broadcast, live.askAll(subject, payload, quiet, deadline));
            }
            var delivered = new ArrayList<String>();
            for (String text : broadcasts.getOrDefault(broadcast, List.of())) {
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
                    .orElseGet(() -> new Request(name, subject, payload));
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

package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.json.JsonText;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the streams whose leader is not subscribed to their subjects, which only SUBSZ shows. That has three causes:
 *
 * <ul>
 *   <li>Without {@link ServerFact#LAST_REPLICA_TAKES_OVER}, a follower that becomes the only replica reports itself as the
 *       leader, but never starts a leader's work.
 *   <li>Without {@link ServerFact#STREAMS_SURVIVE_EXPIRY}, the expiry of an account closes the internal clients of its streams.
 *   <li>The streams of a restored account start without their assignments.
 * </ul>
 *
 * <p>A client of the same server that subscribes to exactly the same
 * subjects hides it.
 */
record SubscriptionProbe(ClusterQuery system, Timeouts timeouts) {
    /** Lets a server finish the creation, update or deletion of a stream. */
    private static final Duration SECOND_CHECK_DELAY = Duration.ofMillis(300);

    /** Without a meta leader, a server that has restarted starts none of its streams. */
    ClusterSnapshot probe(ClusterSnapshot snapshot) throws QueryFault {
        if (snapshot.hasNoMetaGroup() || snapshot.meta().live().leader() == null) {
            return snapshot;
        }
        var tasks = new ArrayList<Callable<ServerState>>();
        snapshot.servers().forEach(server -> tasks.add(() -> check(server, snapshot)));
        return snapshot.with(
                JetStreamReader.runInParallel(tasks, Math.max(1, tasks.size())), snapshot.meta(), snapshot.streams());
    }

    private ServerState check(ServerState server, ClusterSnapshot snapshot) throws QueryFault {
        if (ServerHealth.UNANSWERED.equals(server.live().health())) {
            return server;
        }
        List<StreamState> streams = snapshot.streams().stream()
                .filter(stream -> server.name().equals(stream.live().leader())
                        && !stream.config().subjects().isEmpty()
                        && mayBeInactive(stream, server, snapshot))
                .filter(stream -> snapshot.account(stream.account())
                        .map(account -> account.isActive() && !account.hasStoppedStreams())
                        .orElse(true))
                .toList();
        Optional<List<StreamState>> inactive = findInactive(server, streams);
        if (inactive.filter(List::isEmpty).isPresent()) {
            return server;
        }
        return server.withHealth(new ServerHealth(
                /* answered= */ true,
                server.healthErrors(),
                inactive.orElse(List.of()).stream()
                        .map(stream -> new ServerHealth.InactiveStream(stream.account(), stream.name()))
                        .toList(),
                /* subscriptionsUnknown= */ inactive.isEmpty()));
    }

    private static boolean mayBeInactive(StreamState stream, ServerState leader, ClusterSnapshot snapshot) {
        if (stream.members().size() == 1 && !ServerFact.LAST_REPLICA_TAKES_OVER.isTrueFor(leader.version())) {
            return true;
        }
        return snapshot.account(stream.account()).isPresent()
                && (stream.live().raftGroup() == null
                        || !ServerFact.STREAMS_SURVIVE_EXPIRY.isTrueFor(leader.version()));
    }

    /** Returns those of the streams that are still unchanged and unsubscribed in a second check; empty if unknown. */
    private Optional<List<StreamState>> findInactive(ServerState server, List<StreamState> streams) throws QueryFault {
        Optional<List<StreamState>> suspects = findUnsubscribed(server, streams);
        if (suspects.isEmpty() || suspects.get().isEmpty()) {
            return suspects;
        }
        system.pause(SECOND_CHECK_DELAY);
        var unchanged = new ArrayList<StreamState>();
        for (Map.Entry<String, List<StreamState>> account :
                byAccount(suspects.get()).entrySet()) {
            JsonNode jsz = request(
                    server,
                    "JSZ",
                    optionsFor(account.getKey())
                            .put("accounts", true)
                            .put("streams", true)
                            .put("config", true));
            if (jsz.isMissingNode()) {
                return Optional.empty();
            }
            account.getValue().stream()
                    .filter(stream -> jsz.at("/account_details/0/stream_detail")
                            .valueStream()
                            .anyMatch(detail -> isUnchanged(stream, detail)))
                    .forEach(unchanged::add);
        }
        return findUnsubscribed(server, unchanged);
    }

    private static boolean isUnchanged(StreamState stream, JsonNode detail) {
        return detail.path("name").asText().equals(stream.name())
                && hasSameLeader(stream, detail.path("cluster"))
                && detail.at("/config/subjects")
                        .valueStream()
                        .anyMatch(subject -> subject.asText().equals(subjectOf(stream)));
    }

    private static boolean hasSameLeader(StreamState stream, JsonNode group) {
        return stream.members().size() == 1
                ? group.path("replicas").isEmpty()
                : group.path("leader")
                        .asText()
                        .equals(String.valueOf(stream.live().leader()));
    }

    /** One page usually has all subscriptions of an account. A stream that is not on it gets a request of its own. */
    private Optional<List<StreamState>> findUnsubscribed(ServerState server, List<StreamState> streams)
            throws QueryFault {
        var unsubscribed = new ArrayList<StreamState>();
        for (Map.Entry<String, List<StreamState>> account : byAccount(streams).entrySet()) {
            Optional<Set<String>> page = readSubjects(server, optionsFor(account.getKey()));
            if (page.isEmpty()) {
                return Optional.empty();
            }
            for (StreamState stream : account.getValue()) {
                String subject = subjectOf(stream);
                Optional<Set<String>> matching = page.get().contains(subject)
                        ? page
                        : readSubjects(server, optionsFor(account.getKey()).put("test", toLiteral(subject)));
                if (matching.isEmpty()) {
                    return Optional.empty();
                }
                if (!matching.get().contains(subject)) {
                    unsubscribed.add(stream);
                }
            }
        }
        return Optional.of(unsubscribed);
    }

    private Optional<Set<String>> readSubjects(ServerState server, ObjectNode options) throws QueryFault {
        JsonNode subsz = request(server, "SUBSZ", options.put("subscriptions", true));
        return subsz.isMissingNode()
                ? Optional.empty()
                : Optional.of(subsz.path("subscriptions_list")
                        .valueStream()
                        .map(subscription -> subscription.path("subject").asText())
                        .collect(Collectors.toSet()));
    }

    private JsonNode request(ServerState server, String endpoint, ObjectNode options) throws QueryFault {
        return ServerReplyParser.request(system, server, endpoint, JsonText.toLine(options), timeouts.request())
                .tree()
                .path("data");
    }

    private static ObjectNode optionsFor(String account) {
        return JsonNodeFactory.instance.objectNode().put("account", account);
    }

    private static Map<String, List<StreamState>> byAccount(List<StreamState> streams) {
        return streams.stream().collect(Collectors.groupingBy(StreamState::account, TreeMap::new, Collectors.toList()));
    }

    /** A stream subscribes to all its subjects or to none. */
    private static String subjectOf(StreamState stream) {
        return stream.config().subjects().get(0);
    }

    private static String toLiteral(String subject) {
        return Pattern.compile("\\.")
                .splitAsStream(subject)
                .map(token -> token.equals("*") || token.equals(">") ? "any" : token)
                .collect(Collectors.joining("."));
    }
}

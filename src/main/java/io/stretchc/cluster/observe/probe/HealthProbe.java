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
import io.stretchc.cluster.snapshot.ServerHealth.Failure;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/**
 * Requests the health check of each server. A stream or consumer fails it for a moment while an application creates or
 * deletes it, so a server that reports errors is asked a second time.
 */
public record HealthProbe(ClusterQuery system, Timeouts timeouts) {

    /** A consumer's first election takes about this long. */
    private static final Duration SECOND_CHECK_DELAY = Duration.ofMillis(300);

    /** HEALTHZ has no code for a write error, only these words (2.14.11, 2.15.4). */
    private static final Pattern WRITE_ERROR =
            Pattern.compile("' is not current: (stream|consumer|node) write error: ");

    /** The write error of a message with a wrong {@code Nats-Expected-Last-Msg-Id} (2.14.11, 2.15.4). */
    private static final Pattern REJECTED_MESSAGE =
            Pattern.compile("' is not current: stream write error: last msgid mismatch: ");

    /** Nor has it one for a replica that the server has failed to load (2.12.15, 2.15.4). */
    private static final Pattern LOAD_ERROR = Pattern.compile("' is not current: (stream|consumer) assignment error: ");

    /** The status of a check of one stream, on a server that is not among its peers. */
    private static final int NOT_ASSIGNED = 404;

    /** Without a meta leader, servers check nothing else, and an outage must not be prolonged. */
    ClusterSnapshot probe(ClusterSnapshot snapshot) throws QueryFault {
        if (snapshot.meta().live().leader() == null && !snapshot.hasNoMetaGroup()) {
            return snapshot;
        }
        boolean isAnyPeerDown = snapshot.voters().size() < snapshot.meta().size();
        List<StreamState> unserved = snapshot.streams().stream()
                .filter(stream -> !isAnyPeerDown && stream.members().isEmpty() && snapshot.isInActiveAccount(stream))
                .toList();
        var tasks = new ArrayList<Callable<ServerState>>();
        for (ServerState server : snapshot.servers()) {
            List<ObjectNode> requests = findSafeRequests(server, snapshot, unserved);
            if (!isAsked(server, snapshot, requests)) {
                tasks.add(() -> server);
            } else if (isAnyPeerDown) {
                tasks.add(() -> server.withHealth(withoutGroupErrors(check(server, requests))));
            } else {
                tasks.add(() -> server.withHealth(checkAndConfirm(server, requests)));
            }
        }
        return collect(tasks, snapshot);
    }

    /** Returns the snapshot with the errors that need no second check, such as those of stopped replicas. */
    public ClusterSnapshot probeOnce(ClusterSnapshot snapshot) throws QueryFault {
        var tasks = new ArrayList<Callable<ServerState>>();
        for (ServerState server : snapshot.servers()) {
            List<ObjectNode> requests = findSafeRequests(server, snapshot, List.of());
            tasks.add(() -> isAsked(server, snapshot, requests)
                    ? server.withHealth(withoutGroupErrors(check(server, requests)))
                    : server);
        }
        return collect(tasks, snapshot);
    }

    private static boolean isAsked(ServerState server, ClusterSnapshot snapshot, List<ObjectNode> requests) {
        return snapshot.covers(server.cluster())
                && server.jetstream() == ServerState.JetStream.ENABLED
                && !requests.isEmpty();
    }

    private static ClusterSnapshot collect(List<Callable<ServerState>> tasks, ClusterSnapshot snapshot)
            throws QueryFault {
        return snapshot.with(
                JetStreamReader.runInParallel(tasks, Math.max(1, tasks.size())), snapshot.meta(), snapshot.streams());
    }

    /** An older server may reset a Raft group that it checks, so it is asked only about the streams that none runs. */
    private static List<ObjectNode> findSafeRequests(
            ServerState server, ClusterSnapshot snapshot, List<StreamState> unserved) {
        if (ServerFact.HEALTH_CHECK_CHANGES_NOTHING.isTrueFor(server.version())
                || (snapshot.hasNoMetaGroup() && ServerFact.HEALTH_CHECK_BY_ACCOUNT.isTrueFor(server.version()))) {
            return List.of(createRequest());
        }
        if (!ServerFact.HEALTH_CHECK_STARTS_NO_STREAM.isTrueFor(server.version())) {
            return List.of();
        }
        return unserved.stream()
                .map(stream -> createRequest().put("account", stream.account()).put("stream", stream.name()))
                .toList();
    }

    private static ObjectNode createRequest() {
        return JsonNodeFactory.instance.objectNode().put("details", true);
    }

    /** While a peer is down, its groups fail the check on other servers too. That is no news, and not worth a wait. */
    private static ServerHealth withoutGroupErrors(ServerHealth health) {
        return new ServerHealth(
                health.answered(),
                health.errors().stream()
                        .filter(error -> error.stopped() || error.unloaded() || error.isAboutServer())
                        .toList());
    }

    private ServerHealth checkAndConfirm(ServerState server, List<ObjectNode> requests) throws QueryFault {
        ServerHealth first = check(server, requests);
        if (first.errors().stream().allMatch(Failure::stopped)) {
            return first;
        }
        system.pause(SECOND_CHECK_DELAY);
        ServerHealth second = check(server, requests);
        if (!second.answered()) {
            return first;
        }
        var earlier = Set.copyOf(first.errors());
        return new ServerHealth(
                /* answered= */ true,
                second.errors().stream()
                        .filter(error -> error.stopped() || error.isAboutServer() || earlier.contains(error))
                        .toList());
    }

    private ServerHealth check(ServerState server, List<ObjectNode> requests) throws QueryFault {
        var errors = new ArrayList<Failure>();
        for (ObjectNode request : requests) {
            JsonNode result = ServerReplyParser.request(
                            system, server, "HEALTHZ", request.toString(), timeouts.request())
                    .tree()
                    .path("data");
            if (!result.path("status").isTextual()) {
                return ServerHealth.UNANSWERED;
            }
            if (result.path("status_code").asInt() != NOT_ASSIGNED) {
                result.path("errors").forEach(error -> errors.add(parseFailure(error)));
            }
        }
        return new ServerHealth(
                /* answered= */ true,
                errors.stream()
                        .distinct()
                        .sorted(Comparator.comparing(Failure::text))
                        .toList());
    }

    private static Failure parseFailure(JsonNode error) {
        String text = error.path("error").asText("");
        return new Failure(
                error.path("account").asText(""),
                error.path("stream").asText(""),
                error.path("consumer").asText(""),
                text,
                WRITE_ERROR.matcher(text).find(),
                LOAD_ERROR.matcher(text).find(),
                REJECTED_MESSAGE.matcher(text).find());
    }
}

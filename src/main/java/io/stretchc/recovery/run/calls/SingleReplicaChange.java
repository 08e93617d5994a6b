package io.stretchc.recovery.run.calls;

import static io.stretchc.recovery.run.calls.JetStreamApi.SYSTEM_ACCOUNT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.monitoring.JszPager;
import io.stretchc.cluster.observe.monitoring.JszParser;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.observe.monitoring.StreamReport;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.system.UninterruptedWork;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.SafetyCopies;
import io.stretchc.recovery.run.calls.JetStreamApi.Response;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.EmptyLeaderRisk;
import io.stretchc.recovery.steps.RepairAction.CancelMove;
import io.stretchc.recovery.steps.StreamId;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends the request that moves or scales up a stream with one replica, so that an empty peer cannot become its leader.
 *
 * <p>With an {@link EmptyLeaderRisk}, both peers begin with an empty Raft log. The old one wins only because it campaigns at
 * once. If it is later than the election timeout of the new one, it votes for that, and a move then deletes the only
 * copy. The new peer cannot win without that vote, so a cancellation within its timeout of at least four seconds is in time.
 * No request goes through the old peer's server, which would hold it back just when it is needed. The
 * {@link SafetyCopies} are for a run that ends before it can cancel.
 *
 * @param holder the server that has the replica
 * @param placementTags those that the stream has before the move
 * @param raftGroup the name of its Raft group, which the request keeps; null if the servers do not report it
 */
public record SingleReplicaChange(
        JetStreamApi api,
        StreamId stream,
        ServerState holder,
        List<String> placementTags,
        @Nullable String raftGroup) {
    private static final Duration ELECTION_TIME = Duration.ofMillis(1500);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(1);

    /** The holder responds to a cancellation once it has caught up. On 2.10.27, nothing responds. */
    private static final Duration CATCH_UP_TIME = Duration.ofSeconds(15);

    private static final int MAX_ATTEMPTS = 3;

    /** If the new peer misses the holder's first request for a vote, the second follows within this time. */
    private static final Duration CAMPAIGN_TIME = Duration.ofSeconds(10);

    private static final Duration WATCH_INTERVAL = Duration.ofMillis(100);

    /** Before a scale-down, the meta leader waits two seconds for the stream's leader. */
    private static final Duration SCALE_DOWN_TIME = Duration.ofSeconds(3);

    /** Returns the server with the only replica, if the action gives it a peer in the way that the class comment describes. */
    public static Optional<ServerState> findHolder(Action action, ClusterSnapshot snapshot, ServerVersion version) {
        return Optional.ofNullable(action.stream())
                .flatMap(id -> id.in(snapshot))
                .filter(state ->
                        EmptyLeaderRisk.isTakenBy(action, state.config().replicas(), version))
                .filter(state -> state.members().size() == 1)
                .map(state -> state.live().leader())
                .flatMap(snapshot::server);
    }

    /**
     * Sends an update with a new placement. The same placement again would move nothing, so it is removed after each
     * cancellation. The preconditions of a step do not expect that, so the request is repeated here.
     */
    Reply update(String subject, String config) throws QueryFault {
        return apartFromHolder(
                SYSTEM_ACCOUNT,
                system -> apartFromHolder(stream.account(), owner -> update(system, owner, subject, config)));
    }

    private Reply update(ClusterQuery system, ClusterQuery owner, String subject, String config) throws QueryFault {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Response response = sendUpdate(owner, subject, config);
            if (!cancelIfLate(system, response)) {
                return response.toReply();
            }
            var unused = JetStreamApi.request(owner, subject, StreamRequest.withoutPlacement(config), CATCH_UP_TIME);
        }
        return giveUp();
    }

    /**
     * Sends an update with more replicas. If only the holder accepts a connection, the safety copy must do, because a
     * failover or a repair may depend on the scale-up.
     */
    Reply scaleUp(String subject, String config, String formerConfig) throws QueryFault {
        return preferablyApartFromHolder(
                SYSTEM_ACCOUNT,
                system -> preferablyApartFromHolder(stream.account(), owner -> {
                    Response response = sendUpdate(owner, subject, config);
                    return isHolderLate(system, response)
                            ? scaleBack(system, owner, subject, formerConfig)
                            : response.toReply();
                }));
    }

    /**
     * Without a leader, a scale-down keeps the first peer that is not offline. That is the holder unless it has shut down,
     * so none is requested then. The request is repeated, because it is lost if the holder was the meta leader.
     */
    private Reply scaleBack(ClusterQuery system, ClusterQuery owner, String subject, String formerConfig)
            throws QueryFault {
        long attempts = CATCH_UP_TIME.dividedBy(SCALE_DOWN_TIME);
        for (long attempt = 0; attempt < attempts && !hasHolderLeft(system); attempt++) {
            Response response = JetStreamApi.request(owner, subject, formerConfig, SCALE_DOWN_TIME);
            if (response.isSuccess()) {
                break;
            }
            if (!response.isUnanswered()) {
                owner.pause(SCALE_DOWN_TIME);
            }
        }
        return Reply.transientFailure(Messages.format("`%s` was slow to take the lead", holder.name()));
    }

    private boolean hasHolderLeft(ClusterQuery system) throws QueryFault {
        return ServerReplyParser.request(system, holder, "STATSZ", "", WATCH_INTERVAL)
                instanceof ClusterQuery.Reply.NobodyThere;
    }

    /** The change may have begun although the connection has ended. */
    private static Response sendUpdate(ClusterQuery owner, String subject, String config) {
        try {
            return JetStreamApi.request(owner, subject, config, ELECTION_TIME);
        } catch (QueryFault e) {
            return new Response(new ClusterQuery.Reply.Lost(), ELECTION_TIME);
        }
    }

    /** Sends a request of the system account. A cancellation removes a placement that the holder does not match. */
    Reply moveReplica(String subject, String payload, Function<Response, Reply> toReply) throws QueryFault {
        return apartFromHolder(SYSTEM_ACCOUNT, system -> {
            Response response = JetStreamApi.request(system, subject, payload, ELECTION_TIME);
            if (!cancelIfLate(system, response)) {
                return toReply.apply(response);
            }
            return hasKeptPlacement(system)
                    ? Reply.transientFailure(
                            Messages.format("cancelled, because `%s` was slow to take the lead", holder.name()))
                    : giveUp();
        });
    }

    private interface Requests {
        Reply sendOn(ClusterQuery connection) throws QueryFault;
    }

    private Reply apartFromHolder(String account, Requests requests) throws QueryFault {
        Optional<Cluster.Lease> lease = api.cluster().connectApartFrom(holder, account);
        return lease.isPresent()
                ? send(lease.get(), requests)
                : Reply.refused(describeMissingConnection(stream, holder));
    }

    private Reply preferablyApartFromHolder(String account, Requests requests) throws QueryFault {
        Optional<Cluster.Lease> lease = api.cluster().connectApartFrom(holder, account);
        return send(lease.isPresent() ? lease.get() : new Cluster.Lease(api.connectionTo(account), () -> {}), requests);
    }

    private static Reply send(Cluster.Lease lease, Requests requests) throws QueryFault {
        try (Cluster.Lease open = lease) {
            Runnable end = UninterruptedWork.begin();
            try {
                return requests.sendOn(open.query());
            } finally {
                end.run();
            }
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(QueryFault.lost("Interrupted before the request."));
        }
    }

    static String describeMissingConnection(StreamId stream, ServerState holder) {
        return Messages.format("""
                stream `%s` was not moved: no other server than `%s`, which has its only replica, accepts a connection

                If that server stalled, the move could not be cancelled, and would delete all messages.

                Pass the address of another server with `--server`, and run this command again.""", stream, holder.name());
    }

    private boolean hasKeptPlacement(ClusterQuery system) throws QueryFault {
        return Tag.matches(holder.tags(), placementTags)
                || holderConfirms(
                        system, report -> report.config().placementTags().equals(placementTags));
    }

    /** Returns whether the move was cancelled. */
    private boolean cancelIfLate(ClusterQuery system, Response response) throws QueryFault {
        return isHolderLate(system, response) && cancel(system);
    }

    private boolean isHolderLate(ClusterQuery system, Response response) throws QueryFault {
        return response.isUnanswered()
                ? !hasHolderBegun(system) || stallsBeforeElection(system)
                : response.isSuccess() && stallsBeforeElection(system);
    }

    /** The holder responds to the request before it campaigns, so it is watched until the group has a leader. */
    private boolean stallsBeforeElection(ClusterQuery system) throws QueryFault {
        if (raftGroup == null) {
            return false;
        }
        String request = JsonNodeFactory.instance
                .objectNode()
                .put("account", stream.account())
                .put("group", raftGroup)
                .toString();
        for (long looks = CAMPAIGN_TIME.dividedBy(WATCH_INTERVAL); looks > 0; looks--) {
            ClusterQuery.Reply reply =
                    ServerReplyParser.request(system, holder, "RAFTZ", request, ELECTION_TIME.plus(REPORT_TIMEOUT));
            if (reply instanceof ClusterQuery.Reply.TimedOut) {
                return true;
            }
            JsonNode group = reply.tree().path("data").path(stream.account()).path(raftGroup);
            if (group.isMissingNode() || group.path("ever_had_leader").asBoolean()) {
                return false;
            }
            system.pause(WATCH_INTERVAL);
        }
        return false;
    }

    private Reply giveUp() {
        String placement = placementTags.isEmpty()
                ? ""
                : Messages.format(" That may have removed its placement, which had the tags %s.", placementTags);
        return Reply.refused(Messages.format("""
                stream `%s` was not moved: server `%s`, which has its only replica, is too slow

                The move could have elected an empty leader, and was cancelled.%s

                Create a new plan when that server is less busy.""", stream, holder.name(), placement));
    }

    /** A holder without the stream has ended the move. One whose campaign cannot be watched must lead already. */
    private boolean hasHolderBegun(ClusterQuery system) throws QueryFault {
        return holderConfirms(
                system, report -> report.members().size() > 1 && (raftGroup != null || report.isLeader()));
    }

    /** Returns whether the holder responds, and reports nothing about the stream that fails a test. */
    private boolean holderConfirms(ClusterQuery system, Predicate<StreamReport> test) throws QueryFault {
        String request =
                JszPager.streamsOf(new TreeSet<>(Set.of(stream.account()))).toString();
        if (!(ServerReplyParser.request(system, holder, "JSZ", request, REPORT_TIMEOUT)
                instanceof ClusterQuery.Reply.Answer answer)) {
            return false;
        }
        var reports = new ArrayList<StreamReport>();
        try {
            if (!JszParser.parse(new StringReader(answer.text()), holder.name(), reports::add)
                    .has("data")) {
                return false;
            }
        } catch (IOException e) {
            return false;
        }
        return reports.stream()
                .filter(report -> stream.equals(new StreamId(report.account(), report.name())))
                .allMatch(test);
    }

    /** Returns false if there is no move to cancel: it has ended, or never began. */
    private boolean cancel(ClusterQuery system) throws QueryFault {
        return !JetStreamApi.request(system, new CancelMove(stream).subject(), "", CATCH_UP_TIME)
                .hasError(ErrorCode.STREAM_MOVE_NOT_IN_PROGRESS);
    }
}

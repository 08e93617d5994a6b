package io.stretchc.recovery.run.calls;

import static io.stretchc.recovery.run.calls.JetStreamApi.SYSTEM_ACCOUNT;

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
import io.stretchc.recovery.run.calls.JetStreamApi.Response;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RepairAction.CancelMove;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UnsafeMove;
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

/**
 * Sends the request that moves a stream with one replica, so that an empty peer cannot become its leader.
 *
 * <p>Before 2.15, both peers of such a move begin with an empty Raft log. The old one wins only because it campaigns at
 * once. If it is later than the election timeout of the new one, it votes for that, and the move then deletes the only
 * copy. The new peer cannot win without that vote, so a cancellation within its timeout of at least four seconds is in time.
 * No request goes through the old peer's server, which would hold it back just when it is needed.
 *
 * @param holder the server that has the replica
 * @param placementTags those that the stream has before the move
 */
public record SingleReplicaMove(JetStreamApi api, StreamId stream, ServerState holder, List<String> placementTags) {
    private static final Duration ELECTION_TIME = Duration.ofMillis(1500);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(1);

    /** The holder responds to a cancellation once it has caught up. On 2.10.27, nothing responds. */
    private static final Duration CATCH_UP_TIME = Duration.ofSeconds(15);

    private static final int MAX_ATTEMPTS = 3;

    /** Returns the server with the only replica, if the action moves that in the way that the class comment describes. */
    public static Optional<ServerState> findHolder(Action action, ClusterSnapshot snapshot, ServerVersion version) {
        return Optional.ofNullable(action.stream())
                .flatMap(id -> id.in(snapshot))
                .filter(state -> UnsafeMove.isMadeBy(action, state.config().replicas(), version))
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

    /** The move may have begun although the connection has ended. */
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
        if (lease.isEmpty()) {
            return Reply.refused(describeMissingConnection(stream, holder));
        }
        try (Cluster.Lease open = lease.get()) {
            Runnable end = UninterruptedWork.begin();
            try {
                return requests.sendOn(open.query());
            } finally {
                end.run();
            }
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(QueryFault.lost("Interrupted before the move."));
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
        return response.isUnanswered() && !hasHolderTakenLead(system) && cancel(system);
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

    /** A holder without the stream has led it too: the move has ended. */
    private boolean hasHolderTakenLead(ClusterQuery system) throws QueryFault {
        return holderConfirms(
                system, report -> report.isLeader() && report.members().size() > 1);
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

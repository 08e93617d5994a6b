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
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.run.calls.JetStreamApi.Response;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RepairAction.CancelMove;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sends the request that moves a stream with one replica, so that an empty peer cannot become its leader.
 *
 * <p>Before 2.15, both peers of such a move begin with an empty Raft log. The old one wins only because it campaigns at
 * once. If it is later than the election timeout of the new one, it votes for that, and the move then deletes the only
 * copy. The new peer cannot win without that vote, so a cancellation within its timeout of at least four seconds is in time.
 *
 * @param holder the server that has the replica
 */
public record SingleReplicaMove(JetStreamApi api, StreamId stream, ServerState holder) {
    private static final Duration ELECTION_TIME = Duration.ofMillis(1500);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(1);

    /** The holder responds to a cancellation once it has caught up. On 2.10.27, nothing responds. */
    private static final Duration CATCH_UP_TIME = Duration.ofSeconds(15);

    private static final int MAX_ATTEMPTS = 3;

    /** Returns the server with the only replica, if the action moves that in the way that the class comment describes. */
    public static Optional<ServerState> findHolder(Action action, ClusterSnapshot snapshot, ServerVersion version) {
        boolean isMove = action.destinationTags().isPresent()
                || (action.is(Trait.CHANGES_REPLICAS) && action.is(Trait.USES_SYSTEM_ACCOUNT));
        return Optional.ofNullable(action.stream())
                .filter(id -> isMove && !ServerFact.GROUP_CHANGES_DESIRED.isTrueFor(version))
                .flatMap(id -> id.in(snapshot))
                .filter(state ->
                        state.config().replicas() == 1 && state.members().size() == 1)
                .map(state -> state.live().leader())
                .flatMap(snapshot::server);
    }

    /**
     * Returns the response to the last attempt. A cancellation also removes a placement that the holder does not match,
     * which the preconditions of a step do not expect, so the request is repeated here.
     */
    Response send(String account, String subject, String payload) throws QueryFault {
        int attempts = 0;
        Response response;
        do {
            response = api.request(account, subject, payload, ELECTION_TIME);
            attempts++;
        } while (response.isUnanswered() && !hasHolderTakenLead() && cancel() && attempts < MAX_ATTEMPTS);
        return response;
    }

    private boolean hasHolderTakenLead() throws QueryFault {
        String request =
                JszPager.streamsOf(new TreeSet<>(Set.of(stream.account()))).toString();
        if (!(ServerReplyParser.request(api.cluster().system(), holder, "JSZ", request, REPORT_TIMEOUT)
                instanceof ClusterQuery.Reply.Answer answer)) {
            return false;
        }
        var reports = new ArrayList<StreamReport>();
        try {
            JszParser.parse(new StringReader(answer.text()), holder.name(), reports::add);
        } catch (IOException e) {
            return false;
        }
        return reports.stream()
                .filter(report -> stream.equals(new StreamId(report.account(), report.name())))
                .anyMatch(report -> report.isLeader() && report.members().size() > 1);
    }

    /** Returns false if there is no move to cancel: it has ended, or never began. */
    private boolean cancel() throws QueryFault {
        return !api.request(SYSTEM_ACCOUNT, new CancelMove(stream).subject(), "", CATCH_UP_TIME)
                .hasError(ErrorCode.STREAM_MOVE_NOT_IN_PROGRESS);
    }
}

package io.stretchc.recovery.run.calls;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.steps.RepairAction.StepDown;
import io.stretchc.recovery.steps.StreamAction.ResumeSourcing;
import io.stretchc.recovery.steps.StreamCondition;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Creates the calls that make leaders of streams, consumers and the meta group step down.
 *
 * @param preferredLeaders for each stream, the servers to which the plan moves its leader in the end
 */
public record LeaderCalls(
        JetStreamApi api,
        ServerVersion version,
        Map<StreamId, List<ServerName>> preferredLeaders,
        ClusterSnapshot snapshot) {
    private static final String STREAM_STEP_DOWN_PREFIX = "$JS.API.STREAM.LEADER.STEPDOWN.";
    private static final String CONSUMER_STEP_DOWN_PREFIX = "$JS.API.CONSUMER.LEADER.STEPDOWN.";
    private static final ObjectMapper JSON = new ObjectMapper();
    /** How long to wait for a new leader before the next step-down. */
    static final Duration ELECTION_TIME = Duration.ofMillis(800);

    Call transferMetaLeader(List<ServerName> preferred) {
        return stepDown(
                JetStreamApi.SYSTEM_ACCOUNT,
                "$JS.API.META.LEADER.STEPDOWN",
                successorPayload(preferred, snapshot.meta().members()));
    }

    Call transferStreamLeader(StreamState stream, List<ServerName> preferred) {
        return stepDown(
                stream.account(),
                STREAM_STEP_DOWN_PREFIX + stream.name(),
                successorPayload(preferred, stream.members()));
    }

    /**
     * Makes the consumer leaders step down that are not on a preferred server. Empty while all of them are electing.
     */
    Optional<Call> transferConsumerLeaders(StreamId stream, List<ServerName> preferred) {
        List<ConsumerState> ledElsewhere = stream.in(snapshot).stream()
                .flatMap(state ->
                        new StreamCondition.ConsumerLeadersAmong(stream, preferred).findLedElsewhere(state).stream())
                .toList();
        return transferConsumerLeaders(stream, ledElsewhere, preferred);
    }

    /** Makes the leaders of these consumers step down. Empty if none has a leader. */
    private Optional<Call> transferConsumerLeaders(
            StreamId stream, List<ConsumerState> consumers, List<ServerName> preferred) {
        var requests = new TreeMap<String, String>();
        consumers.stream()
                .filter(consumer -> consumer.live() != null)
                .forEach(consumer -> requests.put(
                        CONSUMER_STEP_DOWN_PREFIX + stream.name() + "." + consumer.name(),
                        successorPayload(preferred, consumer.members())));
        return stepDownAll(stream, requests);
    }

    /**
     * From 2.11 on, the payload names the successor. Before that, the leader picks any peer, and the call is repeated.
     */
    private Call stepDown(String account, String subject, String payload) {
        return new Call(
                (subject + " " + payload).strip(),
                ELECTION_TIME,
                () -> api.request(account, subject, payload).toReply());
    }

    /**
     * Transfers the leadership of a stream away from a server, if possible to the server that is to lead it in the end.
     */
    Call transferLeaderOff(StreamState stream, ServerName leaving) {
        return transferStreamLeader(
                stream,
                Stream.concat(
                                preferredLeaders.getOrDefault(StreamId.of(stream), List.of()).stream(),
                                stream.members().stream().flatMap(peer -> Stream.ofNullable(peer.name())))
                        .filter(name -> !name.equals(leaving))
                        .toList());
    }

    /**
     * Transfers the leadership of streams away from a server that is about to stop. Empty if it leads none that can be
     * transferred, which needs three peers and the account's credentials.
     *
     * <p>A peer that restarted earlier may have no route to the next leader for some seconds: over a long distance, two
     * servers can close each other's connection repeatedly (2.12.8, 2.12.15). The streams stay available as long as
     * this server runs, and the next snapshot shows whether the new leaders have a quorum without it.
     */
    Optional<Call> transferLeadersOff(ServerName server) {
        List<StreamState> ledStreams = snapshot.streams().stream()
                .filter(state -> server.equals(state.live().leader())
                        && state.members().size() > 2
                        && hasCredentials(state.account()))
                .toList();
        boolean isCurrentMetaPeer =
                snapshot.meta().members().stream().anyMatch(peer -> peer.is(server) && peer.keepsUp());
        if (ledStreams.isEmpty() || !isCurrentMetaPeer) {
            return Optional.empty();
        }
        String streams = Messages.formatCount(ledStreams.size(), "stream");
        return Optional.of(new Call(
                "move the leaders of " + streams + " off " + Messages.quote(server), ELECTION_TIME, () -> {
                    for (StreamState stream : ledStreams) {
                        Reply reply = transferLeaderOff(stream, server).make();
                        if (!reply.mayHaveSucceeded()) {
                            return Reply.transientFailure(reply.text());
                        }
                    }
                    return Reply.success("moved the leaders of " + streams + " off " + Messages.quote(server));
                }));
    }

    private boolean hasCredentials(String account) {
        try {
            return api.cluster().account(account).isPresent();
        } catch (QueryFault e) {
            return false; // the server steps down by itself when it stops
        }
    }

    /**
     * Makes the leader of each mirror or sourcing stream step down, so that its successor subscribes to the origin
     * again. Errors are harmless: a stream without a leader does the same when it gets one. The request names the
     * leader that the plan wants in the end, because a second leader change right after this one pauses the sourcing
     * for 5 s (2.12.15).
     */
    Call resumeSourcing(ResumeSourcing action) {
        return new Call(
                STREAM_STEP_DOWN_PREFIX + String.join(", " + STREAM_STEP_DOWN_PREFIX, action.sourcingStreamNames()),
                ELECTION_TIME,
                () -> {
                    var errors = new ArrayList<String>();
                    for (StreamId sourcing : action.sourcingStreams()) {
                        api.request(
                                        sourcing.account(),
                                        STREAM_STEP_DOWN_PREFIX + sourcing.name(),
                                        preferredLeaderPayload(sourcing))
                                .error()
                                .ifPresent(error -> errors.add(sourcing.name() + ": " + JetStreamApi.describe(error)));
                    }
                    return bestEffortReply(errors);
                });
    }

    private String preferredLeaderPayload(StreamId id) {
        return id.in(snapshot)
                .map(state -> successorPayload(
                        preferredLeaders.getOrDefault(id, List.of()).stream()
                                .filter(server -> !server.equals(state.live().leader()))
                                .toList(),
                        state.members()))
                .orElse("");
    }

    /** Triggers an election in one Raft group. Empty if the snapshot lacks that group. */
    public Optional<Call> stepDown(StepDown action) {
        StreamId stream = action.stream();
        boolean isOfStream = action.consumer().isEmpty();
        String subject = isOfStream
                ? STREAM_STEP_DOWN_PREFIX + stream.name()
                : CONSUMER_STEP_DOWN_PREFIX + stream.name() + "." + action.consumer();
        return stream.in(snapshot)
                .flatMap(state -> isOfStream
                        ? Optional.of(state.members())
                        : state.consumer(action.consumer()).map(ConsumerState::members))
                .flatMap(peers -> stepDownAll(stream, Map.of(subject, successorPayload(action.successors(), peers))));
    }

    private Optional<Call> stepDownAll(StreamId stream, Map<String, String> requests) {
        return requests.isEmpty()
                ? Optional.empty()
                : Optional.of(new Call(String.join(", ", requests.keySet()), ELECTION_TIME, () -> {
                    var errors = new ArrayList<String>();
                    for (Map.Entry<String, String> request : requests.entrySet()) {
                        api.request(stream.account(), request.getKey(), request.getValue())
                                .error()
                                .ifPresent(error -> errors.add(JetStreamApi.describe(error)));
                    }
                    return bestEffortReply(errors);
                }));
    }

    /**
     * Returns the step-down payload that names the first candidate that can lead; empty if none can, and before 2.11.
     */
    private String successorPayload(List<ServerName> candidates, List<Member> peers) {
        if (!ServerFact.STEP_DOWN_NAMES_SUCCESSOR.isTrueFor(version)) {
            return "";
        }
        return candidates.stream()
                .filter(server -> snapshot.server(server).isPresent())
                .filter(server -> peers.stream().anyMatch(peer -> server.equals(peer.name()) && peer.keepsUp()))
                .findFirst()
                .map(server -> JSON.createObjectNode().put("preferred", server.text()))
                .map(placement ->
                        JSON.createObjectNode().set("placement", placement).toString())
                .orElse("");
    }

    /** Returns the reply of a call whose requests need not all succeed. */
    private static Reply bestEffortReply(List<String> errors) {
        return Reply.success(errors.isEmpty() ? "ok" : String.join("; ", errors));
    }
}

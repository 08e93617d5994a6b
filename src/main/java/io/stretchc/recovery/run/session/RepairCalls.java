package io.stretchc.recovery.run.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.calls.DeletionRepeater;
import io.stretchc.recovery.run.calls.JetStreamApi;
import io.stretchc.recovery.run.calls.JetStreamApi.Response;
import io.stretchc.recovery.run.calls.StreamUpdater;
import io.stretchc.recovery.steps.RepairAction;
import io.stretchc.recovery.steps.RepairAction.CancelMove;
import io.stretchc.recovery.steps.RepairAction.DeleteEphemeralConsumers;
import io.stretchc.recovery.steps.RepairAction.DropPeers;
import io.stretchc.recovery.steps.RepairAction.RecreateConsumers;
import io.stretchc.recovery.steps.RepairAction.RepeatConsumerDeletion;
import io.stretchc.recovery.steps.RepairAction.RepeatDeletions;
import io.stretchc.recovery.steps.RepairAction.RescaleConsumers;
import io.stretchc.recovery.steps.RepairAction.ResendConfig;
import io.stretchc.recovery.steps.RepairAction.RestoreConsumer;
import io.stretchc.recovery.steps.RepairAction.SaveConsumers;
import io.stretchc.recovery.steps.RepairAction.ScaleConsumers;
import io.stretchc.recovery.steps.RepairAction.StepDown;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Maps each {@link RepairAction} to its call. The result is empty if the snapshot lacks what the action changes. */
record RepairCalls(ApplySession session, ClusterSnapshot snapshot)
        implements RepairAction.RepairVisitor<Optional<Call>> {
    private static final Duration CANCEL_MOVE_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration REMOVAL_EFFECT_TIME = Duration.ofMillis(200);
    private static final Duration UPDATE_EFFECT_TIME = Duration.ofSeconds(1);

    private JetStreamApi api() {
        return new JetStreamApi(session.setup.cluster());
    }

    @Override
    public Optional<Call> resendConfig(ResendConfig action) {
        StreamId stream = action.stream();
        if (action.consumer().isEmpty()) {
            return new StreamUpdater(api(), snapshot).resend(stream, response -> {});
        }
        return stream.in(snapshot)
                .flatMap(state -> state.consumer(action.consumer()))
                .map(consumer -> new Call(
                        consumerSubject("CREATE", stream, consumer) + " as it is",
                        UPDATE_EFFECT_TIME,
                        () -> resendConsumerConfig(stream, consumer)));
    }

    /** A consumer without a leader does not report its configuration, so that of its replicas is used. */
    private Reply resendConsumerConfig(StreamId stream, ConsumerState consumer) throws QueryFault {
        JsonNode config = consumer.live() == null
                ? JsonText.parseOrMissing(consumer.json())
                : api().request(stream.account(), consumerSubject("INFO", stream, consumer), "")
                        .reply()
                        .tree()
                        .path("config");
        if (!config.isObject()) {
            return Reply.success("the configuration could not be read");
        }
        ObjectNode request = JsonNodeFactory.instance
                .objectNode()
                .put("stream_name", stream.name())
                .put("action", "update");
        request.set("config", config);
        Response response =
                api().request(stream.account(), consumerSubject("CREATE", stream, consumer), JsonText.toLine(request));
        return response.isSuccess() ? response.toReply() : response.toToleratedReply();
    }

    private static String consumerSubject(String operation, StreamId stream, ConsumerState consumer) {
        return "$JS.API.CONSUMER." + operation + "." + stream.name() + "." + consumer.name();
    }

    @Override
    public Optional<Call> stepDown(StepDown action) {
        return session.actionCalls(snapshot).leaderCalls().stepDown(action);
    }

    @Override
    public Optional<Call> repeatDeletions(RepeatDeletions action) {
        var repeater = new DeletionRepeater(api(), action.stream(), action.trustedLeaders());
        return Optional.of(new Call(action.title(), UPDATE_EFFECT_TIME, () -> repeater.repeat(action.deletions())));
    }

    /** Another cancellation needs another rejected update. */
    @Override
    public Optional<Call> cancelMove(CancelMove action) {
        StreamId stream = action.stream();
        String subject = action.subject();
        return Optional.of(new Call(subject, Duration.ZERO, () -> {
            session.streamsBlockedByMove.remove(stream);
            return api().request(JetStreamApi.SYSTEM_ACCOUNT, subject, "", CANCEL_MOVE_TIMEOUT)
                    .toReply();
        }));
    }

    @Override
    public Optional<Call> dropPeers(DropPeers action) {
        StreamId stream = action.stream();
        String subject = "$JS.API.STREAM.PEER.REMOVE." + stream.name();
        List<String> namesOrIds = action.peers().stream()
                .map(peer -> peer.name() == null ? peer.id() : peer.name().text())
                .toList();
        return Optional.of(new Call(subject + " " + String.join(", ", namesOrIds), REMOVAL_EFFECT_TIME, () -> {
            for (String nameOrId : namesOrIds) {
                String payload = JsonNodeFactory.instance
                        .objectNode()
                        .put("peer", nameOrId)
                        .toString();
                Response response = api().request(stream.account(), subject, payload);
                if (!response.hasError(ErrorCode.PEER_REMAP_FAILED)) {
                    session.streamsWithoutReplacement.remove(stream);
                    return response.hasError(ErrorCode.PEER_NOT_MEMBER)
                            ? response.toToleratedReply()
                            : response.toReply();
                }
                session.streamsWithoutReplacement.add(stream);
            }
            return Reply.success("no other server takes the place of a removed peer");
        }));
    }

    @Override
    public Optional<Call> saveConsumers(SaveConsumers action) {
        return find(action.stream(), action.consumers())
                .map(found -> session.consumerRepairs.save(action.stream(), found));
    }

    @Override
    public Optional<Call> scaleConsumers(ScaleConsumers action) {
        return find(action.stream(), action.consumers())
                .map(found ->
                        session.consumerRepairs.scaleTemporarily(action.stream(), found, action.replicas(), snapshot));
    }

    @Override
    public Optional<Call> rescaleConsumers(RescaleConsumers action) {
        return find(action.stream(), action.consumers())
                .map(found -> session.consumerRepairs.rescale(action.stream(), found, snapshot));
    }

    @Override
    public Optional<Call> recreateConsumers(RecreateConsumers action) {
        return find(action.stream(), action.consumers())
                .map(found -> session.consumerRepairs.recreateDurable(action.stream(), found, action.cause()));
    }

    @Override
    public Optional<Call> deleteEphemeralConsumers(DeleteEphemeralConsumers action) {
        return find(action.stream(), action.consumers())
                .map(found -> session.consumerRepairs.deleteEphemeral(action.stream(), found));
    }

    @Override
    public Optional<Call> repeatConsumerDeletion(RepeatConsumerDeletion action) {
        return Optional.of(new ReturnedConsumers(session).repeat(action));
    }

    @Override
    public Optional<Call> restoreConsumer(RestoreConsumer action) {
        return session.consumerRepairs.restore(
                action.stream(), action.consumer(), snapshot, session.permanentlyLostServers());
    }

    private Optional<List<ConsumerState>> find(StreamId stream, List<String> names) {
        Set<String> wanted = Set.copyOf(names);
        return stream.in(snapshot)
                .map(state -> state.consumers().stream()
                        .filter(consumer -> wanted.contains(consumer.name()))
                        .toList())
                .filter(found -> !found.isEmpty());
    }
}

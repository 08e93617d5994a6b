package io.stretchc.recovery.run.calls;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.calls.JetStreamApi.Response;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamCondition.StreamCurrent;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Sends {@code STREAM.UPDATE}. That request replaces the whole configuration, so each one is built from the
 * configuration that the server has at that moment, and changes only the values of its step.
 *
 * @param snapshot the snapshot on which the step acts
 */
public record StreamUpdater(JetStreamApi api, ClusterSnapshot snapshot) {
    private static final Duration UPDATE_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /** What a call does with the current configuration. */
    private interface Update {
        Reply apply(String config) throws QueryFault;
    }

    /** Creates the call that makes one change to the current configuration; empty if the snapshot lacks the stream. */
    Optional<Call> update(StreamId stream, String description, UnaryOperator<String> change) {
        return update(stream, description, change, response -> {});
    }

    /** Creates the call that sends the unchanged configuration, which gives each replica the assigned peers again. */
    public Optional<Call> resend(StreamId stream, Consumer<Response> listener) {
        return update(stream, "as it is", config -> config, listener);
    }

    /** Creates an update that also passes the server's response to a listener, on the thread of the call. */
    Optional<Call> update(
            StreamId stream, String description, UnaryOperator<String> change, Consumer<Response> listener) {
        return updateCall(stream, description, config -> {
            Response response = send(stream, change.apply(config));
            listener.accept(response);
            return response.toReply();
        });
    }

    /** Creates the update that moves a stream with one replica. */
    Optional<Call> update(SingleReplicaChange move, String description, UnaryOperator<String> change) {
        StreamId stream = move.stream();
        return updateCall(stream, description, config -> move.update(subject("UPDATE", stream), change.apply(config)));
    }

    /** Creates the update that adds a replica to a stream with one. */
    Optional<Call> scaleUp(SingleReplicaChange growth, String description, UnaryOperator<String> change) {
        StreamId stream = growth.stream();
        return updateCall(
                stream, description, config -> growth.scaleUp(subject("UPDATE", stream), change.apply(config), config));
    }

    /** Creates the call of an edit step. It refuses if a setting has neither the plan's old value nor its new one. */
    Optional<Call> edit(EditStream action) {
        return updateCall(action.stream(), String.join(" ", action.settings()), config -> {
            List<String> conflicts = action.describeConflicts(config);
            if (!conflicts.isEmpty()) {
                return Reply.refused(Messages.format("""
                    the plan is stale: stream `%s` has changed since it was created

                    The stream was not updated. Differences:%s

                    Create a new plan.""", action.stream().path(), ApplyFailure.formatList(conflicts)));
            }
            List<StreamSettingChange> pending = action.settingChanges().stream()
                    .filter(change -> !change.isAppliedIn(config))
                    .toList();
            return pending.isEmpty()
                    ? Reply.success("the stream already has these values")
                    : verifyUpdate(send(action.stream(), StreamEdit.apply(config, pending)), pending);
        });
    }

    /** Checks the configuration in the response: a server can report success and still keep an old value. */
    private static Reply verifyUpdate(Response response, List<StreamSettingChange> changes) {
        JsonNode config = response.reply().tree().path("config");
        if (!response.isSuccess() || !config.isObject()) {
            return response.toReply();
        }
        String updated = JsonText.toLine(config);
        List<String> unchanged = changes.stream()
                .filter(change -> !change.isAppliedIn(updated))
                .map(StreamSettingChange::setting)
                .toList();
        return unchanged.isEmpty()
                ? Reply.success("success")
                : Reply.permanentFailure(
                        "The server accepted the update, but did not change " + Messages.quoteAll(unchanged) + ".");
    }

    private Optional<Call> updateCall(StreamId id, String description, Update update) {
        return id.in(snapshot)
                .map(stream -> new Call(
                        subject("UPDATE", id) + " " + description,
                        RETRY_INTERVAL,
                        () -> withCurrentConfig(stream, update)));
    }

    /**
     * Reads the configuration from the stream's leader, because the snapshot may predate the previous step's update. A
     * degraded stream whose leader does not respond must still be recoverable, so it falls back on the configuration
     * that its replicas reported in the snapshot.
     */
    private Reply withCurrentConfig(StreamState stream, Update update) throws QueryFault {
        StreamId id = StreamId.of(stream);
        int members = stream.members().size();
        if (new StreamCurrent(id, Quorum.of(members), 0)
                .evaluate(snapshot, stream)
                .isNo()) {
            return update.apply(stream.config().json());
        }
        Response info = api.request(id.account(), subject("INFO", id), "");
        JsonNode config = info.reply().tree().path("config");
        if (config.isObject()) {
            return update.apply(JsonText.toLine(config));
        }
        if (new StreamCurrent(id, members, 0).evaluate(snapshot, stream).isNo()) {
            return update.apply(stream.config().json());
        }
        String cause = info.error().map(JetStreamApi::describe).orElse("it is missing from the response");
        return Reply.transientFailure("the current configuration could not be read: " + cause);
    }

    private Response send(StreamId stream, String config) throws QueryFault {
        return api.request(stream.account(), subject("UPDATE", stream), config, UPDATE_TIMEOUT);
    }

    private static String subject(String operation, StreamId stream) {
        return "$JS.API.STREAM." + operation + "." + stream.name();
    }
}

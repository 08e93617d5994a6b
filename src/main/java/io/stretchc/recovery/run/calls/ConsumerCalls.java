package io.stretchc.recovery.run.calls;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.ConsumerRequests;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.calls.JetStreamApi.Response;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.ConsumerAction.CreateConsumer;
import io.stretchc.recovery.steps.ConsumerAction.DeleteConsumer;
import io.stretchc.recovery.steps.ConsumerAction.EditConsumer;
import io.stretchc.recovery.steps.ConsumerAction.RecreateConsumer;
import io.stretchc.recovery.steps.ConsumerAction.ResetConsumer;
import java.time.Duration;
import java.util.List;

/**
 * The calls that create, update and delete consumers. Each reads the consumer's configuration first: it then changes
 * only the values of its step, and does nothing if an earlier attempt has succeeded.
 */
record ConsumerCalls(JetStreamApi api) {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    /** What a call does with the current configuration. */
    private interface Change {
        Reply apply(String config) throws QueryFault;
    }

    Call create(CreateConsumer action) {
        return call(
                action,
                "CREATE",
                () -> sendCreation(action, action.config()),
                config -> Reply.refused(
                        Messages.format("""
                the plan is stale: somebody else has created consumer `%s` of stream `%s` with other settings

                The consumer was not changed. Create a new plan.""", action.consumer(), action.stream().path())));
    }

    Call edit(EditConsumer action) {
        return call(action, "UPDATE", () -> refuseAsMissing(action), config -> update(action, config));
    }

    private static Reply refuseAsMissing(ConsumerAction action) {
        return Reply.refused(
                Messages.format("""
                the plan is stale: consumer `%s` of stream `%s` no longer exists

                Create a new plan.""", action.consumer(), action.stream().path()));
    }

    Call recreate(RecreateConsumer action) {
        return call(action, "DELETE, then CREATE", () -> sendCreation(action, action.config()), config -> {
            Reply deletion = sendDeletion(action);
            return deletion.mayHaveSucceeded()
                    ? sendCreation(action, StreamEdit.apply(config, action.changes()))
                    : deletion;
        });
    }

    Call delete(DeleteConsumer action) {
        return new Call(subject("DELETE", action), RETRY_INTERVAL, () -> sendDeletion(action));
    }

    Call reset(ResetConsumer action) {
        String subject = subject("RESET", action);
        return new Call(subject + " " + action.ackFloor(), RETRY_INTERVAL, () -> {
            Response response =
                    api.request(action.stream().account(), subject, ConsumerRequests.resetting(action.ackFloor()));
            if (response.hasError(ErrorCode.CONSUMER_NOT_FOUND)) {
                return refuseAsMissing(action);
            }
            long ackFloor =
                    response.reply().tree().path("ack_floor").path("stream_seq").asLong();
            return response.isSuccess() && ackFloor > action.ackFloor()
                    ? Reply.permanentFailure("The consumer would skip messages: its ack floor is " + ackFloor + ".")
                    : response.toReply();
        });
    }

    private Call call(ConsumerAction action, String operation, Call.Making ifMissing, Change ifDifferent) {
        String detail =
                "consumer " + action.consumer() + " of " + action.stream().name() + ": " + operation;
        return new Call(detail, RETRY_INTERVAL, () -> {
            Response info = api.request(action.stream().account(), subject("INFO", action), "");
            if (info.hasError(ErrorCode.CONSUMER_NOT_FOUND)) {
                return ifMissing.make();
            }
            JsonNode config = info.reply().tree().path("config");
            if (!config.isObject()) {
                return info.isSuccess() ? Reply.transientFailure("the response has no configuration") : info.toReply();
            }
            return changeIfNeeded(action, JsonText.toLine(config), ifDifferent);
        });
    }

    private static Reply changeIfNeeded(ConsumerAction action, String config, Change change) throws QueryFault {
        if (action.changes().stream().allMatch(value -> value.isAppliedIn(config))) {
            return Reply.success("the consumer already has these values");
        }
        List<String> conflicts = action.describeConflicts(config);
        if (conflicts.isEmpty()) {
            return change.apply(config);
        }
        return Reply.refused(Messages.format("""
                the plan is stale: consumer `%s` has changed since it was created

                The consumer was not changed. Differences:%s

                Create a new plan.""", action.consumer(), ApplyFailure.formatList(conflicts)));
    }

    /** An update keeps the pause that the consumer has, so that needs a request of its own. */
    private Reply update(EditConsumer action, String config) throws QueryFault {
        String stream = action.stream().name();
        String updated = StreamEdit.apply(config, action.changes());
        List<String> settings =
                action.changes().stream().map(StreamSettingChange::setting).toList();
        if (!settings.equals(List.of(ConsumerEdit.PAUSE_UNTIL))) {
            Response response = api.request(
                    action.stream().account(),
                    ConsumerRequests.subject(stream, action.consumer()),
                    ConsumerRequests.updating(stream, updated));
            if (!response.isSuccess() || !settings.contains(ConsumerEdit.PAUSE_UNTIL)) {
                return response.toReply();
            }
        }
        return api.request(action.stream().account(), subject("PAUSE", action), ConsumerRequests.pausing(updated))
                .toReply();
    }

    private Reply sendCreation(ConsumerAction action, String config) throws QueryFault {
        String stream = action.stream().name();
        return api.request(
                        action.stream().account(),
                        ConsumerRequests.subject(stream, action.consumer()),
                        ConsumerRequests.creating(stream, config))
                .toReply();
    }

    private Reply sendDeletion(ConsumerAction action) throws QueryFault {
        Response response = api.request(action.stream().account(), subject("DELETE", action), "");
        return response.hasError(ErrorCode.CONSUMER_NOT_FOUND) ? response.toToleratedReply() : response.toReply();
    }

    private static String subject(String operation, ConsumerAction action) {
        return "$JS.API.CONSUMER." + operation + "." + action.stream().name() + "." + action.consumer();
    }
}

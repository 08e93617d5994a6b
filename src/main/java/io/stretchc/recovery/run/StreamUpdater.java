package io.stretchc.recovery.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamCondition.StreamCurrent;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Sends {@code STREAM.UPDATE}. That request replaces the whole configuration, so each one is built from the configuration
 * that the server has at that moment, and changes only the values of its step.
 *
 * @param seen the observation on which the step acts
 */
record StreamUpdater(JetStreamAnswers answers, ClusterSnapshot seen) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** What a call does with the current configuration. */
    private interface Update {
        Reply apply(String config) throws QueryFault;
    }

    /** The call that makes one change to the current configuration; empty if the stream is not in the observation. */
    Optional<Call> update(StreamId stream, String description, UnaryOperator<String> change) {
        return call(
                stream,
                description,
                config -> JetStreamAnswers.reply(JetStreamAnswers.fault(send(stream, change.apply(config)), TIMEOUT)));
    }

    /** The call of an edit step. It refuses if a value is neither the old nor the new one of the plan. */
    Optional<Call> edit(EditStream action, StreamSpec declared) {
        return call(action.stream(), String.join(" ", action.settings()), config -> {
            List<String> conflicts = action.conflictsIn(config);
            if (!conflicts.isEmpty()) {
                return Reply.refused("The plan is stale, and the stream was not updated: "
                        + String.join("; ", conflicts) + ". Create a new plan with `stretchc plan`.");
            }
            List<StreamSettingChange> pending = changes(action, declared, config).stream()
                    .filter(change -> !change.isAppliedIn(config))
                    .toList();
            return pending.isEmpty()
                    ? Reply.good("the stream has these values already")
                    : verified(send(action.stream(), StreamEdit.apply(config, pending)), pending);
        });
    }

    /** Plans of older releases name only the fields, and take the values from the topology. */
    private static List<StreamSettingChange> changes(EditStream action, StreamSpec declared, String config) {
        if (!action.changes().isEmpty()) {
            return action.changes();
        }
        boolean promotion = action.settings().contains(StreamRequest.MIRROR);
        return StreamEdit.changes(config, declared, List.of()).stream()
                .filter(change -> action.settings().contains(change.field())
                        || (promotion && change.field().equals("mirror_direct")))
                .toList();
    }

    /** A server can answer without an error and keep a value all the same. */
    private static Reply verified(ClusterQuery.Reply response, List<StreamSettingChange> changes) {
        Optional<String> fault = JetStreamAnswers.fault(response, TIMEOUT);
        JsonNode config = response.tree().path("config");
        if (fault.isPresent() || !config.isObject()) {
            return JetStreamAnswers.reply(fault);
        }
        String updated = JsonText.line(config);
        List<String> unchanged = changes.stream()
                .filter(change -> !change.isAppliedIn(updated))
                .map(StreamSettingChange::setting)
                .toList();
        return unchanged.isEmpty()
                ? Reply.good("success")
                : Reply.fatal(
                        "The server answered without an error, but did not change " + Messages.all(unchanged) + ".");
    }

    private Optional<Call> call(StreamId id, String description, Update update) {
        return id.in(seen)
                .map(stream -> new Call(
                        subject("UPDATE", id) + " " + description, RETRY, () -> withCurrentConfig(stream, update)));
    }

    /**
     * Asks the leader of the stream: the observation may be older than the update of the previous step. Without a leader that
     * answers, a degraded stream must still be recoverable, from the configuration that its replicas have just reported.
     */
    private Reply withCurrentConfig(StreamState stream, Update update) throws QueryFault {
        StreamId id = StreamId.of(stream);
        int members = stream.members().size();
        if (!new StreamCurrent(id, Quorum.of(members), 0).holds(seen, stream)) {
            return update.apply(stream.config().json());
        }
        ClusterQuery.Reply info = answers.in(id.account()).ask(subject("INFO", id), "", JetStreamAnswers.LIMIT);
        JsonNode config = info.tree().path("config");
        if (config.isObject()) {
            return update.apply(JsonText.line(config));
        }
        if (!new StreamCurrent(id, members, 0).holds(seen, stream)) {
            return update.apply(stream.config().json());
        }
        String cause = JetStreamAnswers.fault(info, JetStreamAnswers.LIMIT).orElse("the answer has none");
        return Reply.passing("the current configuration could not be read: " + JetStreamAnswers.brief(cause));
    }

    private ClusterQuery.Reply send(StreamId stream, String config) throws QueryFault {
        return answers.in(stream.account()).ask(subject("UPDATE", stream), config, TIMEOUT);
    }

    private static String subject(String operation, StreamId stream) {
        return "$JS.API.STREAM." + operation + "." + stream.name();
    }
}

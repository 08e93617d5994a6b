package io.stretchc.recovery.run.resume;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.EndCheck;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Optional;

/**
 * The lasting change that a step makes to one server or stream. It stays observable until a later step of the same plan
 * overwrites it. Health and leadership are not effects: they change by themselves.
 *
 * @param subject what the step changes; a later effect with the same subject overwrites this one
 * @param conditions the postconditions that describe the change
 */
record StepEffect(Step step, Subject subject, List<Condition> conditions) {
    /** What a step changes. */
    sealed interface Subject {}

    /** The process, configuration and membership of a server. */
    record ServerSubject(String peerId) implements Subject {}

    /** The part of a stream that one kind of action changes, such as its placement. */
    record StreamSubject(StreamId stream, Class<? extends Action> kind) implements Subject {}

    /** One consumer of a stream. */
    record ConsumerSubject(StreamId stream, String consumer) implements Subject {}

    /** The effect of a step; empty if it has none. A wait has one if it waits for a replica to leave a server. */
    static Optional<StepEffect> of(Step step) {
        Action action = step.action();
        if (action.is(Trait.MOVES_LEADER)) {
            return Optional.empty();
        }
        List<Condition> conditions = step.after().stream()
                .filter(condition -> !condition.isAboutHealth())
                .toList();
        ConsumerAction change = action.consumerAction().orElse(null);
        if (change != null) {
            return Optional.of(
                    new StepEffect(step, new ConsumerSubject(change.stream(), change.consumer()), conditions));
        }
        StreamId stream = action.stream();
        if (stream != null) {
            return conditions.isEmpty() && action.settingChanges().isEmpty() && !action.is(Trait.CREATES_STREAM)
                    ? Optional.empty()
                    : Optional.of(new StepEffect(step, new StreamSubject(stream, action.getClass()), conditions));
        }
        return Optional.ofNullable(action.removedMetaPeer())
                .map(Peer::id)
                .or(() -> Optional.ofNullable(action.server()).map(ServerName::peerId))
                .map(peerId -> new StepEffect(step, new ServerSubject(peerId), conditions));
    }

    /** Returns whether the cluster shows this effect. */
    boolean isVisible(ClusterSnapshot snapshot, MembershipView servers, EndCheck configurations) {
        StreamId stream = step.action().stream();
        if (stream != null
                && !step.action().is(Trait.DELETES_STREAM)
                && stream.in(snapshot).filter(this::hasNewSettings).isEmpty()) {
            return false;
        }
        ServerName started = step.action().startedServer();
        if (started != null && isRunningAsStandIn(started, servers) != isAboutStandIn()) {
            return false;
        }
        ServerName configured =
                step.action().is(Trait.CONFIGURES_SERVER) ? step.action().server() : null;
        if (configured != null && configurations.unlike(configured, snapshot).isPresent()) {
            return false;
        }
        return conditions.stream().allMatch(condition -> condition.holds(snapshot));
    }

    private boolean hasNewSettings(StreamState stream) {
        return step.action().settingChanges().stream()
                .allMatch(change -> stream.config().isKnown()
                        && change.isAppliedIn(stream.config().json()));
    }

    /** Returns whether the step is about a stand-in, which has the same name as the server it stands in for. */
    boolean isAboutStandIn() {
        return step.action().role() == Role.STAND_IN;
    }

    private static boolean isRunningAsStandIn(ServerName name, MembershipView servers) {
        return servers.server(name)
                .filter(server -> servers.isDeclaredAs(server, model -> model.role() == Role.STAND_IN))
                .isPresent();
    }
}

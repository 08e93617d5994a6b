package io.stretchc.recovery.plan.risk;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerDifference;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the stored messages that a stream would stop retaining if an action ran now. A plan lists those that it can
 * foresee, but a stream can fill up, or be given interest retention, before the step is due.
 */
public final class RetentionLosses {
    /** Covers the clocks of the servers, and the time between a snapshot and the call that follows it. */
    private static final Duration AGE_TOLERANCE = Duration.ofMinutes(1);

    private RetentionLosses() {}

    public static Optional<LossEntry> of(Action action, ClusterSnapshot snapshot) {
        return Optional.ofNullable(action.stream())
                .flatMap(id -> id.in(snapshot))
                .flatMap(stream -> action.consumerAction()
                        .map(change -> ofConsumerChange(change, stream))
                        .orElseGet(() -> ofEdit(action.settingChanges(), stream, snapshot)));
    }

    /** Like {@link #of(Action, ClusterSnapshot)}, but a stream loses nothing by getting back the retention that it had. */
    public static Optional<LossEntry> of(Step step, List<Step> plan, ClusterSnapshot snapshot) {
        Action action = step.action();
        boolean restoresRetention = action.settingChanges().equals(List.of(StreamEdit.toInterestRetention()))
                && plan.stream()
                        .map(Step::action)
                        .filter(other -> Objects.equals(other.stream(), action.stream()))
                        .anyMatch(Action::suspendsRetention);
        return restoresRetention ? Optional.empty() : of(action, snapshot);
    }

    /** Returns the changes of one edit for which the snapshot does not prove that all stored messages stay. */
    public static List<SettingChange> findDeleting(
            List<SettingChange> edit, StreamState stream, ClusterSnapshot snapshot) {
        long messages = stream.maxOverReplicas(Replica::messages);
        return edit.stream()
                .filter(change -> StreamUpdateRules.mayDeleteMessages(change, messages, stream.bytes()))
                .filter(change -> !switch (change.name()) {
                    case "max_age" -> areAllYounger(stream, Duration.ofNanos(Long.parseLong(change.after())), snapshot);
                    case "retention" ->
                        hasConsumersOnAllPeers(stream)
                                && stream.consumers().stream().anyMatch(consumer -> awaitsAll(consumer, stream));
                    default -> fitsLimit(change, stream) && !mayDiscardNew(edit, stream);
                })
                .toList();
    }

    private static boolean areAllYounger(StreamState stream, Duration maxAge, ClusterSnapshot snapshot) {
        return snapshot.latestServerTime()
                .map(now -> now.plus(AGE_TOLERANCE).minus(maxAge))
                .filter(limit -> stream.live().replicas().stream()
                        .filter(replica -> replica.messages() > 0)
                        .map(Replica::firstTime)
                        .allMatch(stored -> stored != null && stored.isAfter(limit)))
                .isPresent();
    }

    /** Each replica deletes the messages that no consumer on its own server needs. */
    private static boolean hasConsumersOnAllPeers(StreamState stream) {
        Set<String> peers = peersOf(stream.members());
        return stream.consumers().stream()
                .allMatch(consumer -> peersOf(consumer.members()).equals(peers));
    }

    private static Set<String> peersOf(List<Member> members) {
        return members.stream().map(Member::peer).collect(Collectors.toSet());
    }

    /** Returns whether a consumer has yet to deliver every stored message. Its count alone may be outdated. */
    private static boolean awaitsAll(ConsumerState consumer, StreamState stream) {
        ConsumerState.Live position = consumer.live();
        return consumer.durable()
                && position != null
                && position.pending() >= stream.maxOverReplicas(Replica::messages)
                && stream.live().replicas().stream().allMatch(replica -> position.delivered() < replica.startSequence())
                && ConsumerSpec.filtersOf(new StreamSettings(consumer.json())::get)
                        .isEmpty();
    }

    private static boolean fitsLimit(SettingChange change, StreamState stream) {
        return StreamUpdateRules.deletedMessages(change, stream.maxOverReplicas(Replica::messages), stream.bytes())
                .equals(OptionalLong.of(0));
    }

    /**
     * A message can arrive between the last check and the call. If it exceeds the limit, the edit deletes an old one,
     * which a stream that discards new messages would never do by itself.
     */
    private static boolean mayDiscardNew(List<SettingChange> edit, StreamState stream) {
        return stream.config().parsed().discardsNew()
                || edit.stream().anyMatch(change -> change.name().equals("discard"));
    }

    private static Optional<LossEntry> ofEdit(
            List<StreamSettingChange> changes, StreamState stream, ClusterSnapshot snapshot) {
        long messages = stream.maxOverReplicas(Replica::messages);
        long bytes = stream.bytes();
        List<SettingChange> pending = changes.stream()
                .filter(change -> !change.isAppliedIn(stream.config().json()))
                .flatMap(change -> change.details().stream())
                .toList();
        return findDeleting(pending, stream, snapshot).stream()
                .flatMap(change -> describe(
                        stream,
                        "Changing " + Messages.quote(change.name()),
                        StreamUpdateRules.deletedMessages(change, messages, bytes)
                                .orElse(messages))
                        .stream())
                .findFirst();
    }

    private static Optional<LossEntry> ofConsumerChange(ConsumerAction change, StreamState stream) {
        if (!stream.config().hasInterestRetention() || !endsInterest(change)) {
            return Optional.empty();
        }
        String cause = Messages.format(
                "The stream keeps only messages that a consumer still needs, so the step for `%s`", change.consumer());
        return stream.consumer(change.consumer())
                .flatMap(consumer -> describe(stream, cause, countUnprocessed(consumer, stream)));
    }

    /** A consumer is deleted and created again to change an immutable setting. */
    private static boolean endsInterest(ConsumerAction change) {
        return change.createdConfig().isEmpty()
                && (change.deletesConsumer()
                        || !ConsumerEdit.findImmutable(change.changes()).isEmpty()
                        || ConsumerDifference.narrowsFilter(change.changes()));
    }

    /** Returns how many stored messages a consumer has yet to acknowledge; all of them if it has no leader. */
    public static long countUnprocessed(ConsumerState consumer, StreamState stream) {
        long messages = stream.maxOverReplicas(Replica::messages);
        ConsumerState.Live position = consumer.live();
        return position == null ? messages : Math.min(messages, position.pending() + position.ackPending());
    }

    private static Optional<LossEntry> describe(StreamState stream, String cause, long deleted) {
        if (deleted == 0) {
            return Optional.empty();
        }
        return Optional.of(new LossEntry(
                stream.account(),
                stream.name(),
                LossEntry.Impact.MESSAGES_DELETED,
                stream.live().replicas().stream().map(Replica::server).toList(),
                stream.maxOverReplicas(Replica::messages),
                stream.maxOverReplicas(Replica::lastSequence),
                cause + " deletes up to " + Messages.formatCount(deleted, "message") + ".",
                null,
                new LossEntry.Deletion(deleted, /* upperBound= */ true)));
    }
}

package io.stretchc.recovery.run.watch;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ClusterSnapshot.Group;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the streams and consumers out of a run's snapshots that applications have created a moment ago, as long as they
 * are still electing a leader or starting their replicas. On a busy cluster there is always such a group, and a wait for
 * all groups would never end. One that stays like this counts after {@link #GRACE_PERIOD}.
 */
public final class NewGroups {
    /** Longer than one failed election. */
    static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    private final Clock clock;

    /** In a failover, an empty stream that appears may be a lost one, of which the operator must be warned. */
    private final boolean keepsAllStreams;

    private final Set<Group> planned = new HashSet<>();

    /** When the grace period of each group of the latest snapshot ends; null before the first snapshot. */
    private @Nullable Map<Group, Long> graceEndNanos;

    public NewGroups(Plan plan, Clock clock) {
        this.clock = clock;
        this.keepsAllStreams = plan.isFailover();
        for (Step step : plan.steps()) {
            StreamId stream = step.action().stream();
            if (stream != null) {
                planned.add(new Group(stream.account(), stream.name(), ""));
                step.action()
                        .consumerAction()
                        .ifPresent(
                                action -> planned.add(new Group(stream.account(), stream.name(), action.consumer())));
            }
        }
    }

    /**
     * Returns the next snapshot of the run without the new groups that have not settled yet.
     *
     * @param deletions the consumers that clients have deleted and not created again. One of these that appears is not new,
     *     but has come back
     */
    public ClusterSnapshot excludeFrom(ClusterSnapshot snapshot, List<ConsumerDeletion> deletions) {
        var recent = new HashSet<>(findRecent(snapshot));
        deletions.forEach(
                deletion -> recent.remove(new Group(deletion.account(), deletion.stream(), deletion.consumer())));
        if (recent.isEmpty()) {
            return snapshot;
        }
        List<StreamState> streams = snapshot.streams().stream()
                .filter(stream -> keepsAllStreams || !recent.contains(groupOf(stream, "")) || !isStarting(stream))
                .map(stream -> stream.with(
                        stream.members(),
                        stream.consumers().stream()
                                .filter(consumer ->
                                        !recent.contains(groupOf(stream, consumer.name())) || !isStarting(consumer))
                                .toList(),
                        stream.live()))
                .toList();
        return snapshot.with(snapshot.servers(), snapshot.meta(), streams);
    }

    /** The groups of the first snapshot may be of any age, so they are not recent. */
    private Set<Group> findRecent(ClusterSnapshot snapshot) {
        long nowNanos = clock.nanos();
        Map<Group, Long> known = graceEndNanos;
        var current = new HashMap<Group, Long>();
        snapshot.streams().stream()
                .flatMap(stream -> Stream.concat(
                        Stream.of(groupOf(stream, "")),
                        stream.consumers().stream()
                                .filter(ConsumerState::durable)
                                .map(consumer -> groupOf(stream, consumer.name()))))
                .forEach(group -> current.put(
                        group,
                        known == null ? nowNanos : known.getOrDefault(group, nowNanos + GRACE_PERIOD.toNanos())));
        graceEndNanos = current;
        return current.entrySet().stream()
                .filter(entry -> entry.getValue() > nowNanos && !planned.contains(entry.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static Group groupOf(StreamState stream, String consumer) {
        return new Group(stream.account(), stream.name(), consumer);
    }

    /** A stream with messages, or a consumer that has delivered some, has something to lose and always counts. */
    private static boolean isStarting(StreamState stream) {
        return stream.maxOverReplicas(StreamState.Replica::lastSequence) == 0
                && (stream.live().leader() == null || !stream.members().stream().allMatch(Member::keepsUp));
    }

    private static boolean isStarting(ConsumerState consumer) {
        ConsumerState.Live live = consumer.live();
        return live == null
                || (live.deliveredConsumerSequence() == 0
                        && !consumer.members().stream().allMatch(Member::keepsUp));
    }
}

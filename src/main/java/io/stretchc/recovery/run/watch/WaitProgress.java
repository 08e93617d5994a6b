package io.stretchc.recovery.run.watch;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.StreamId;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Notices when a step comes nearer to its end in other ways than by copied messages, which {@link ReplicationProgress}
 * tracks. Only a new minimum of a measure counts, so a cluster that goes back and forth cannot prolong a wait for ever.
 */
public final class WaitProgress {
    private enum Measure {
        UNMET_CONDITIONS,
        EXTRA_PEERS,
        UNSETTLED_GROUPS,
        META_LAG
    }

    private final Map<Measure, Long> minima = new EnumMap<>(Measure.class);

    /** Records a snapshot with the conditions that the step still waits for, and returns whether it shows progress. */
    public boolean observe(List<Condition> unmet, ClusterSnapshot snapshot) {
        List<StreamState> awaited = snapshot.streams().stream()
                .filter(stream -> unmet.stream().anyMatch(condition -> condition.concerns(StreamId.of(stream))))
                .toList();
        boolean awaitsMetaPeers =
                unmet.stream().anyMatch(condition -> condition.isAboutHealth() && condition.stream() == null);
        long metaLag = awaitsMetaPeers
                ? snapshot.meta().members().stream()
                        .mapToLong(peer -> peer.live().lag())
                        .sum()
                : 0;

        List<Boolean> improvements = List.of(
                record(Measure.UNMET_CONDITIONS, unmet.size()),
                record(
                        Measure.EXTRA_PEERS,
                        awaited.stream()
                                .mapToLong(WaitProgress::countExtraPeers)
                                .sum()),
                record(
                        Measure.UNSETTLED_GROUPS,
                        awaited.stream()
                                .mapToLong(WaitProgress::countUnsettledGroups)
                                .sum()),
                record(Measure.META_LAG, metaLag));
        return improvements.contains(true);
    }

    /** Zero only means that the measure does not apply yet, as before a move has begun. */
    private boolean record(Measure measure, long value) {
        Long minimum = minima.get(measure);
        if (minimum == null ? value > 0 : value < minimum) {
            minima.put(measure, value);
            return minimum != null;
        }
        return false;
    }

    private static long countExtraPeers(StreamState stream) {
        int replicas = stream.config().replicas();
        return Stream.concat(
                        Stream.of(stream.members()), stream.consumers().stream().map(ConsumerState::members))
                .mapToLong(peers -> Math.max(0, peers.size() - replicas))
                .sum();
    }

    private static long countUnsettledGroups(StreamState stream) {
        long consumers = stream.consumers().stream()
                .filter(consumer -> consumer.durable() && (consumer.live() == null || isBehind(consumer.members())))
                .count();
        return stream.live().leader() == null || isBehind(stream.members()) ? consumers + 1 : consumers;
    }

    private static boolean isBehind(List<Member> peers) {
        return !peers.stream().allMatch(Member::keepsUp);
    }
}

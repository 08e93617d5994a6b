package io.stretchc.drill.report;

import io.stretchc.lab.ledger.StreamTimeline;
import java.util.List;
import java.util.Optional;

/**
 * The recovery time that a drill achieved: from the kill until the last stream acknowledged messages again. It is split
 * into four consecutive phases. A phase during which no client had to wait is zero. All times are in nanoseconds.
 *
 * @param detection until the loss was detected
 * @param planning until the plan was created; in a drill, no operator has to read it
 * @param metaElection until the meta group had a leader
 * @param streamRecovery until the last stream acknowledged messages again
 * @param fullReplication not a phase, but the time from the kill until all streams had all their replicas again
 * @param allStreamsRecovered whether every stream acknowledged messages again before the load ended
 */
public record Rto(
        long detection,
        long planning,
        long metaElection,
        long streamRecovery,
        long fullReplication,
        boolean allStreamsRecovered) {
    /** Computes the phases from the milestones of a drill; empty if no server was killed. */
    public static Optional<Rto> of(List<Milestone> milestones, List<StreamTimeline> streams) {
        Optional<Long> killed = timeOf(milestones, Milestone.Kind.KILLED);
        if (killed.isEmpty()) {
            return Optional.empty();
        }
        long killedAt = killed.get();
        long recoveredAt = Math.max(
                killedAt,
                streams.stream().mapToLong(StreamTimeline::recoveredAt).max().orElse(killedAt));
        long detected = clamp(
                killedAt,
                recoveredAt,
                timeOf(milestones, Milestone.Kind.DETECTED).orElse(killedAt));
        long planned = clamp(
                detected,
                recoveredAt,
                timeOf(milestones, Milestone.Kind.PLANNED).orElse(detected));
        long elected = clamp(
                planned,
                recoveredAt,
                timeOf(milestones, Milestone.Kind.META_LEADER_ELECTED).orElse(planned));
        long replicated = timeOfFullReplication(milestones, recoveredAt).orElse(killedAt);
        boolean allStreamsRecovered =
                streams.stream().allMatch(s -> s.longestOutage().ended());
        return Optional.of(new Rto(
                detected - killedAt,
                planned - detected,
                elected - planned,
                recoveredAt - elected,
                replicated - killedAt,
                allStreamsRecovered));
    }

    private static long clamp(long from, long to, long at) {
        return Math.min(to, Math.max(from, at));
    }

    private static Optional<Long> timeOf(List<Milestone> milestones, Milestone.Kind kind) {
        return milestones.stream()
                .filter(m -> m.kind() == kind)
                .map(Milestone::at)
                .findFirst();
    }

    /** Returns the sum of the four phases. */
    public long total() {
        return detection + planning + metaElection + streamRecovery;
    }

    /**
     * The failover plan restores all replicas, unless some stream recovered only after it, and so needed the failback.
     * A site that was started manually counts as replicated once it is verified.
     */
    private static Optional<Long> timeOfFullReplication(List<Milestone> milestones, long recoveredAt) {
        Optional<Long> failback = timeOf(milestones, Milestone.Kind.FAILBACK_APPLIED);
        return timeOf(milestones, Milestone.Kind.APPLIED)
                .filter(appliedAt -> appliedAt >= recoveredAt || failback.isEmpty())
                .or(() -> failback)
                .or(() -> timeOf(milestones, Milestone.Kind.VERIFIED));
    }
}

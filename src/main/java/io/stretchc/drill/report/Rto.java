package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.lab.ledger.StreamTimeline;
import java.util.List;
import java.util.Optional;

/**
 * The time for which clients waited after a loss, from the kill until the last stream acknowledged again, split into what they waited for. The parts follow each other and add up; a part during which no client had to wait is zero. All values are nanoseconds.
 *
 * @param detection until the loss was noticed
 * @param planning until the plan was written; in a drill no person has to read it
 * @param metaElection until there was a meta leader
 * @param streamRecovery until the last stream acknowledged again
 * @param fullReplication from the kill until every replica was there again: by the plan itself for a site that is given up, by the way back for one whose absence was bridged
 * @param allStreamsRecovered whether every stream acknowledged again
 */
public record Rto(
        @JsonProperty("detection") long detection,
        @JsonProperty("decision") long planning,
        @JsonProperty("meta") long metaElection,
        @JsonProperty("streams") long streamRecovery,
        @JsonProperty("whole") long fullReplication,
        @JsonProperty("ended") boolean allStreamsRecovered) {
    /** Computes the times from these moments; empty when nothing was killed. */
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
        long replicated = timeOf(milestones, Milestone.Kind.APPLIED)
                .filter(a -> a >= recoveredAt
                        || timeOf(milestones, Milestone.Kind.FAILBACK_APPLIED).isEmpty())
                .or(() -> timeOf(milestones, Milestone.Kind.FAILBACK_APPLIED))
                .or(() -> timeOf(milestones, Milestone.Kind.VERIFIED))
                .orElse(killedAt);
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

    /** The time from the kill until the last stream acknowledged again. */
    public long total() {
        return detection + planning + metaElection + streamRecovery;
    }
}

package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.HaltedStream;
import io.stretchc.cluster.status.HaltedStreamAdvice;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The streams that have halted since a plan was created, and for which it has no step. They do not fail it. */
public record NewlyHaltedStreams(Plan plan, List<StreamId> streams) {
    /** Most elections end before the servers are asked for their health. */
    public static final Duration DELAY = Duration.ofSeconds(5);

    /** Returns a snapshot with the servers' health if that shows such a stream, and otherwise the given one. */
    public static ClusterSnapshot reveal(Plan plan, Cluster cluster, ClusterSnapshot polled) {
        if (polled.streams().stream().allMatch(stream -> stream.live().leader() != null)) {
            return polled;
        }
        try {
            ClusterSnapshot probed = cluster.lookWithListings();
            return in(plan, probed).streams().isEmpty() ? polled : probed;
        } catch (QueryFault e) {
            return polled; // The missing leader stays a violation.
        }
    }

    public static NewlyHaltedStreams in(Plan plan, ClusterSnapshot snapshot) {
        return new NewlyHaltedStreams(
                plan,
                HaltedStream.in(snapshot).stream()
                        .map(halted -> StreamId.of(halted.stream()))
                        .filter(stream -> !plan.streamsLeftToOwners().containsKey(stream))
                        .filter(stream ->
                                plan.steps().stream().noneMatch(step -> stream.equals(step.action().stream())))
                        .toList());
    }

    public Optional<String> describe() {
        List<String> names = streams.stream().map(plan::displayName).toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Messages.format(
                        "Warning: %s [rejects|reject] writes. %s `stretchc status` shows the repair.",
                        names, HaltedStreamAdvice.CAUSE));
    }
}

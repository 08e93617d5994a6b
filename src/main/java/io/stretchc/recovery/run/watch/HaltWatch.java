package io.stretchc.recovery.run.watch;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.HaltedStream;
import io.stretchc.cluster.status.HaltedStreamAdvice;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends the steps of a {@link HaltedStream}, which would only time out. A plan has such steps if the stream halted later, or
 * if there was no meta leader, without which servers report no health.
 */
public final class HaltWatch {
    private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(2);

    private final Plan plan;
    private final Cluster cluster;
    private final Clock clock;
    private @Nullable ElapsedTimer sinceRequest;
    private Set<StreamId> halted = Set.of();

    /** @param approved has the approved plan, and not a successor, which leaves out halted streams */
    public HaltWatch(Engine.Setup approved) {
        this.plan = approved.plan();
        this.cluster = approved.cluster();
        this.clock = approved.clock();
    }

    public void stopIfHalted(Step step, ClusterSnapshot snapshot) throws ApplyFailure {
        StreamId stream = step.action().stream();
        if (stream == null || step.action().is(Trait.DELETES_STREAM) || !mayHaveHalted(stream, snapshot)) {
            return;
        }
        if (sinceRequest == null || sinceRequest.exceeds(REQUEST_INTERVAL)) {
            halted = findHalted(snapshot);
            sinceRequest = new ElapsedTimer(clock);
        }
        if (halted.contains(stream)) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.STREAM_HALTED, """
                    stream `%s` has halted

                    %s `stretchc status` shows the repair.

                    Create a new plan. It continues without this stream.""", stream.path(), HaltedStreamAdvice.CAUSE);
        }
    }

    /**
     * Returns a violation for each stream without a leader that the approved plan was to change or restore, if it has halted
     * or a successor has given it up. The verification of that successor expects nothing of it.
     */
    public List<String> findViolations(Plan inEffect, ClusterSnapshot snapshot) {
        List<StreamId> suspects = plan.steps().stream()
                .flatMap(step -> Stream.ofNullable(step.action().stream()))
                .distinct()
                .filter(stream -> lacksLeader(stream, snapshot))
                .toList();
        Set<StreamId> found =
                suspects.stream().anyMatch(stream -> mayHaveHalted(stream, snapshot)) ? findHalted(snapshot) : Set.of();
        return suspects.stream()
                .filter(stream -> found.contains(stream) || (givesUp(inEffect, stream) && !givesUp(plan, stream)))
                .map(
                        stream -> Invariant.IV204.describeViolation(
                                "stream " + plan.displayName(stream),
                                found.contains(stream)
                                        ? Messages.format(
                                                "It has halted. %s `stretchc status` shows the repair.",
                                                HaltedStreamAdvice.CAUSE)
                                        : "It has no leader, and the rest of the plan could not restore it. `stretchc status` shows what to do."))
                .toList();
    }

    private static boolean givesUp(Plan plan, StreamId stream) {
        return plan.streamsLeftToOwners().get(stream) == OwnerTask.State.UNAVAILABLE;
    }

    /** Replicas stop at a write error from 2.14 on. The request holds up the engine, so older servers are not asked. */
    private static boolean mayHaveHalted(StreamId stream, ClusterSnapshot snapshot) {
        return snapshot.meta().live().leader() != null
                && lacksLeader(stream, snapshot)
                && snapshot.ownClusterServers().stream()
                        .anyMatch(server -> ServerFact.WRITE_ERRORS_STOP_REPLICAS.isTrueFor(server.version()));
    }

    private static boolean lacksLeader(StreamId stream, ClusterSnapshot snapshot) {
        return stream.in(snapshot)
                .filter(state -> state.live().leader() == null)
                .isPresent();
    }

    private Set<StreamId> findHalted(ClusterSnapshot snapshot) {
        try {
            return HaltedStream.in(cluster.withStoppedReplicas(snapshot)).stream()
                    .map(found -> StreamId.of(found.stream()))
                    .collect(Collectors.toSet());
        } catch (QueryFault e) {
            return Set.of(); // The step keeps waiting, and the servers are asked again.
        }
    }
}

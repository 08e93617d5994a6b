package io.stretchc.recovery.repair;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/** Looks for one {@link Defect} in the consecutive snapshots of a run. It changes nothing, and runs on the engine's thread. */
@FunctionalInterface
public interface Detector {
    /**
     * Returns a remedy for each occurrence of the defect, the most urgent first. The executor starts at most one, and
     * asks again with a later snapshot.
     */
    List<Repair> detect(ClusterSnapshot snapshot);

    /**
     * Returns what finishes a half-done repair of this run or an earlier one. It runs without delay, and before any new
     * repair. Each different one restarts the step's timeout.
     */
    default Optional<Repair> findCompletion(ClusterSnapshot snapshot) {
        return Optional.empty();
    }

    /**
     * Returns whether the step must not end yet, although its result shows. The final verification makes repairs only
     * while a detector is settling, and does not time out meanwhile, so that must end.
     */
    default boolean isSettling(ClusterSnapshot snapshot) {
        return false;
    }

    /**
     * Returns a clause about the answer that {@link #detect} has asked for in vain. The step does not end without it, and
     * fails at its timeout.
     */
    default Optional<String> describeUnknown() {
        return Optional.empty();
    }

    /** Returns whether the step must not make its call yet, by the snapshot that {@link #detect} has seen last. */
    default boolean delaysCall() {
        return false;
    }

    /** Returns whether the step must also wait for a detector that is settling while the guard withholds its remedy. */
    default boolean outlastsWithholding() {
        return false;
    }

    /**
     * Returns the impact, the cause and the way out if the latest snapshots show damage that no remedy removes, and that later
     * steps would spread. The run then stops.
     */
    default Optional<String> explainDeadEnd() {
        return Optional.empty();
    }

    /** Returns whether a repair has given the stream other peers or replicas for a while. */
    default boolean isReshaping(StreamId stream, ClusterSnapshot snapshot) {
        return false;
    }

    /** Is invoked just before the call of a remedy or a completion. */
    default void beforeRemedy(Repair remedy) {}

    /** Is invoked instead of {@link #detect} until the effect of the latest remedy can show. */
    default void duringRemedy() {}

    /** Is invoked when the servers have accepted all actions of the latest remedy. */
    default void afterSuccess() {}
}

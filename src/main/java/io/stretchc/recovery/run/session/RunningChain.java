package io.stretchc.recovery.run.session;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import java.util.List;

/** A chain of steps that has started and is not done. */
public interface RunningChain {
    /** Returns all steps of the chain, also those that are done. */
    List<Step> steps();

    /** Whether the current step is blocked by these conditions. */
    boolean isBlockedBy(List<Condition> conditions, ClusterSnapshot snapshot);
}

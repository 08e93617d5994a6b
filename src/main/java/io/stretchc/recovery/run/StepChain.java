package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Executes one chain of a {@link ParallelGroup}: its steps run one after the other. */
final class StepChain {
    private final ApplySession session;
    private final Deque<Step> remaining;
    private final ChainQueue.Chain chain;
    private StepExecution current;

    /** Begins the first step. */
    StepChain(ApplySession session, ChainQueue.Chain chain) throws RecorderFault {
        this.session = session;
        this.remaining = new ArrayDeque<>(chain.steps());
        this.chain = chain;
        this.current = StepExecution.begin(session, remaining.removeFirst());
    }

    StepExecution currentStep() {
        return current;
    }

    /** Returns the steps, and the state of their streams at the start. */
    ChainQueue.Chain chain() {
        return chain;
    }

    /** Returns whether the step that restores the stream's quorum is done, and the stream has not used it yet. */
    boolean isAwaitingElection(ClusterSnapshot snapshot) {
        boolean isPastFirstStep = remaining.size() < chain.steps().size() - 1;
        return chain.restoresWrites()
                && isPastFirstStep
                && ChainQueue.Chain.assess(chain.steps(), snapshot).health() == ChainQueue.Health.UNAVAILABLE;
    }

    boolean isDone() {
        return current.isDone() && remaining.isEmpty();
    }

    /**
     * Advances as many steps as this snapshot allows.
     *
     * @return whether a step finished or made its first call; a repeated call is no progress
     */
    boolean advance(ClusterSnapshot snapshot, @Nullable ClusterSnapshot previous) throws ApplyFailure, RecorderFault {
        boolean hadCalled = current.hasCalled();
        current.advance(snapshot, previous);
        boolean madeProgress = current.isDone() || current.hasCalled() != hadCalled;
        while (current.isDone() && !remaining.isEmpty()) {
            current = StepExecution.begin(session, remaining.removeFirst());
            current.advance(snapshot, previous);
        }
        return madeProgress;
    }
}

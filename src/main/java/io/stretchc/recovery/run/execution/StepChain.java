package io.stretchc.recovery.run.execution;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.schedule.ChainQueue;
import io.stretchc.recovery.run.schedule.ParallelGroup;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.session.RunningChain;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes one chain of a {@link ParallelGroup}: its steps run one after the other. */
public final class StepChain implements RunningChain {
    private final ApplySession session;
    private final Deque<Step> remaining;
    private final ChainQueue.Chain chain;
    private StepExecution current;

    /** Begins the first step. */
    public StepChain(ApplySession session, ChainQueue.Chain chain) throws RecorderFault {
        this.session = session;
        this.remaining = new ArrayDeque<>(chain.steps());
        this.chain = chain;
        this.current = StepExecution.begin(session, remaining.removeFirst());
    }

    @Override
    public List<Step> steps() {
        return chain().steps();
    }

    @Override
    public boolean isBlockedBy(List<Condition> conditions, ClusterSnapshot snapshot) {
        return current.isBlockedBy(conditions, snapshot);
    }

    public StepExecution currentStep() {
        return current;
    }

    /** Returns the steps, and the state of their streams at the start. */
    public ChainQueue.Chain chain() {
        return chain;
    }

    /** Returns whether the step that restores the stream's quorum is done, and the stream has not used it yet. */
    public boolean isAwaitingElection(ClusterSnapshot snapshot) {
        boolean isPastFirstStep = remaining.size() < chain.steps().size() - 1;
        return chain.restoresWrites()
                && isPastFirstStep
                && ChainQueue.Chain.assess(chain.steps(), snapshot).health() == ChainQueue.Health.UNAVAILABLE;
    }

    public boolean isDone() {
        return current.isDone() && remaining.isEmpty();
    }

    /**
     * Advances as many steps as this snapshot allows.
     *
     * @return whether a step finished or made its first call; a repeated call is no progress
     */
    public boolean advance(ClusterSnapshot snapshot, @Nullable ClusterSnapshot previous)
            throws ApplyFailure, RecorderFault {
        boolean hadCalled = current.hasCalled();
        current.advance(snapshot, previous);
        boolean madeProgress = current.isDone() || current.hasCalled() != hadCalled;
        while (current.isDone() && !remaining.isEmpty()) {
            current = StepExecution.begin(session, remaining.removeFirst());
            current.advance(snapshot, previous);
        }
        if (isDone()) {
            releaseSafetyCopies(snapshot);
        }
        return madeProgress;
    }

    /** The final verification also covers the streams of repairs, and of earlier runs. */
    private void releaseSafetyCopies(ClusterSnapshot snapshot) {
        Action last = chain.steps().get(chain.steps().size() - 1).action();
        StreamId stream = last.stream();
        if (last.completionEvidence() == Action.CompletionEvidence.INVARIANTS) {
            session.setup.safetyCopies().releaseAll(snapshot);
        } else if (stream != null) {
            session.setup.safetyCopies().release(stream, snapshot);
        }
    }
}

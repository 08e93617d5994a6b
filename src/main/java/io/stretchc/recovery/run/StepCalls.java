package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.CREATES;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Step;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The calls of a step: one at a time, each in the journal before it is made, and repeated until the result holds. */
final class StepCalls {
    /** After so many answers that another attempt will not improve, the step fails. */
    private static final int MOST_FATAL = 3;

    private static final long SHORTEST_BREAK = 125_000_000;
    private static final long LONGEST_BREAK = 1_000_000_000;

    /**
     * How long a stream that was created anew, in this run or one before, may be missing from the leader's list, before it is
     * deleted and created once more.
     */
    private static final long SETTLING = 10_000_000_000L;

    private final ApplySession run;
    private final Step step;
    /** The last call; null if none was made in this run. */
    private @Nullable Call last;

    /** The answer to a call that is under way. */
    private @Nullable CompletableFuture<Call.Reply> reply;

    private boolean good;
    /** The time from which on another call may be made. */
    private long next;

    private int fatal;
    private long pause = SHORTEST_BREAK;
    private String lastAnswer = "";

    StepCalls(ApplySession run, Step step) {
        this.run = run;
        this.step = step;
        boolean unclear = run.progress.called(step.id()) && step.action().is(CREATES);
        this.next = run.clock().nanos() + (unclear ? SETTLING : 0);
    }

    /** Returns whether any call was made in this run. */
    boolean made() {
        return last != null;
    }

    boolean underWay() {
        return reply != null;
    }

    /** Returns whether a call has returned whose answer was not handled yet. */
    boolean returned() {
        return reply != null && reply.isDone();
    }

    /** Returns whether the last call succeeded, as far as its answer tells. */
    boolean succeeded() {
        return good;
    }

    /**
     * Returns whether a call may be made now. A repetition needs a look that began when the last call could have had its effect:
     * with slow looks, each step-down would otherwise depose the leader that the one before brought (2.9.10).
     */
    boolean due() {
        return reply == null && next <= (last == null ? run.clock().nanos() : run.lastObservationStartNanos);
    }

    /** The last answer, or the reason why there was none; empty before the first. */
    String lastAnswer() {
        return lastAnswer;
    }

    /** Remembers why a call could not be made. */
    void prevented(QueryFault fault) {
        lastAnswer = fault.getMessage();
    }

    /** Makes a call; when it repeats the last one, the journal has it already. */
    void make(Call call) throws RecorderFault {
        long decided = run.clock().nanos();
        if (last == null || !call.detail().equals(last.detail())) {
            run.write(new Entry.Call(run.clock().now(), step.id(), call.detail()));
        }
        good = false;
        last = call;
        reply = run.submit(call, decided);
    }

    /** Handles the answer to a call that has returned. */
    void collect() throws ApplyFailure, RecorderFault {
        if (last == null || reply == null || !reply.isDone()) {
            return;
        }
        Call.Reply answer = reply(reply);
        if (!answer.text().equals(lastAnswer)) {
            lastAnswer = answer.text();
            run.write(new Entry.Reply(run.clock().now(), step.id(), answer.text()));
        }
        reply = null;
        good = answer.good();
        if (answer.refusal()) {
            throw ApplyFailure.refused("%s", answer.text());
        }
        next = run.clock().nanos() + pause(last, answer);
        if (good) {
            run.answered(step, answer.text());
        } else if (!answer.passing() && (step.action().is(NEEDS_DRIVER) || fatal >= MOST_FATAL)) {
            throw ApplyFailure.stopped("""
                    Step `%s` cannot be done: %s Fix the cause, then run apply again: it continues with this
                    step.""", step.id(), answer.text());
        }
    }

    /** The time between an answer and the next call. */
    private long pause(Call call, Call.Reply reply) {
        if (reply.good()) {
            fatal = 0;
            // it may not be listed yet, and would be deleted and created once more
            return step.action().is(CREATES) ? SETTLING : call.again().toNanos();
        }
        if (!reply.passing()) {
            fatal++;
            return 0;
        }
        long shorter = Math.min(call.again().toNanos(), pause);
        pause = Math.min(2 * pause, LONGEST_BREAK);
        return shorter;
    }

    private static Call.Reply reply(CompletableFuture<Call.Reply> future) {
        try {
            return Threads.result(future, QueryFault.class, () -> QueryFault.lost("interrupted"));
        } catch (QueryFault e) {
            return Call.Reply.passing(e.getMessage());
        }
    }
}

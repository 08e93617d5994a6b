package io.stretchc.recovery.run.execution;

import static io.stretchc.recovery.steps.Trait.CREATES_STREAM;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.session.CallGuard;
import io.stretchc.recovery.run.session.CallStatus;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the calls of one step or one repair, one at a time and on another thread. It journals each call before making
 * it, collects the reply, and decides when the next attempt is due.
 */
final class CallTracker {
    private static final Logger LOG = LoggerFactory.getLogger(CallTracker.class);

    /** The number of permanent failures, with no success between them, that stops the run. */
    private static final int MAX_PERMANENT_FAILURES = 3;

    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(125);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(1);

    /**
     * How long the meta leader may take to list a stream that this run or an earlier one has created. An earlier retry
     * would delete the stream and create it again.
     */
    private static final Duration STREAM_LISTING_DELAY = Duration.ofSeconds(10);

    /** After a safety copy that takes longer, the locks and the preconditions are checked again. */
    private static final Duration MAX_DECISION_AGE = Duration.ofSeconds(5);

    private final ApplySession session;
    private final Step step;
    /** The repair whose calls these are; null if they are the step's own. */
    private final @Nullable RepairOrigin repair;

    private @Nullable Call lastCall;
    private @Nullable CompletableFuture<Call.Reply> pendingReply;
    private boolean succeeded;
    private long nextAttemptNanos;
    private long lastReplyNanos;
    private int permanentFailures;
    private Duration backoff = INITIAL_BACKOFF;
    private String lastReply = "";

    /** What the tracker needs to know about a repair. */
    record RepairOrigin(RepairKind kind, boolean isBestEffort, boolean usesDriver) {}

    private CallTracker(ApplySession session, Step step, @Nullable RepairOrigin repair) {
        this.repair = repair;
        this.session = session;
        this.step = step;
        boolean mayHaveCreatedStream = createsStream() && session.progress.wasCalled(step.id());
        scheduleNextAttempt(mayHaveCreatedStream ? STREAM_LISTING_DELAY : Duration.ZERO);
    }

    static CallTracker forStep(ApplySession session, Step step) {
        return new CallTracker(session, step, null);
    }

    static CallTracker forRepair(ApplySession session, Step step, RepairOrigin repair) {
        return new CallTracker(session, step, repair);
    }
    /** Returns whether a call was made in this run. */
    boolean hasCalled() {
        return lastCall != null;
    }

    /** Returns whether a call was made whose reply has not been collected yet. */
    boolean isInFlight() {
        return pendingReply != null;
    }

    /** Returns whether a reply is ready to be collected. */
    boolean hasReturned() {
        return pendingReply != null && pendingReply.isDone();
    }

    /** Returns whether a call may have had an effect that the latest snapshot is too old to show. */
    boolean isNewerThanSnapshot() {
        return isInFlight() || (hasCalled() && session.lastObservationStartNanos < lastReplyNanos);
    }

    /** Returns whether the latest call succeeded, according to its reply. */
    boolean hasSucceeded() {
        return succeeded;
    }

    /**
     * Returns whether a call may be made now. A repetition needs a snapshot that was begun after the previous call had
     * time to take effect. With slow snapshots, each step-down would otherwise depose the leader that the previous one
     * produced (2.9.10).
     */
    boolean isDue() {
        long nowNanos = hasCalled()
                ? session.lastObservationStartNanos
                : session.clock().nanos();
        return !isInFlight() && nextAttemptNanos <= nowNanos;
    }

    /** Returns the text of the latest reply, or the reason why no call could be made; empty before either. */
    String lastReply() {
        return lastReply;
    }

    CallStatus status() {
        return new CallStatus(hasCalled(), isInFlight(), lastReply);
    }

    /** Records why no call could be made, for the timeout message. */
    void recordObstacle(QueryFault fault) {
        lastReply = Messages.toOneLine(fault.getMessage());
    }

    /** Checks the locks, journals a call unless it repeats the previous one, and makes it. */
    void start(Call call, CallGuard.Verdict verdict) throws ApplyFailure, RecorderFault {
        verdict.requirePermission();
        session.poller.checkLock();
        long decidedNanos = session.clock().nanos();
        if (lastCall == null || !call.detail().equals(lastCall.detail())) {
            session.write(callEntry(describeWithSafetyCopies(call)));
        }
        succeeded = false;
        lastCall = call;
        pendingReply = session.submit(
                call.afterSaving(
                        session.setup.safetyCopies(),
                        () -> session.clock().nanos() - decidedNanos > MAX_DECISION_AGE.toNanos()),
                decidedNanos);
    }

    private String describeWithSafetyCopies(Call call) {
        return Stream.concat(
                        Stream.of(call.detail()),
                        call.streamsToSave().stream()
                                .flatMap(stream -> session.setup.safetyCopies().describe(stream).stream()))
                .collect(Collectors.joining("; "));
    }

    /**
     * Journals the reply of a call that has returned, and schedules the next attempt. Does nothing otherwise.
     *
     * @throws ApplyFailure if the call found the plan stale, or has failed permanently
     */
    void collectReply() throws ApplyFailure, RecorderFault {
        if (lastCall == null || pendingReply == null || !pendingReply.isDone()) {
            return;
        }
        Call.Reply reply = join(pendingReply);
        LOG.debug(
                "Step {}: {} returned, success={}, retryable={}",
                step.id(),
                repair == null ? "call" : repair.kind(),
                reply.mayHaveSucceeded(),
                reply.isRetryable());
        if (!reply.text().equals(lastReply)) {
            lastReply = reply.text();
            session.write(replyEntry(reply.text()));
        }
        pendingReply = null;
        lastReplyNanos = session.clock().nanos();
        succeeded = reply.mayHaveSucceeded();
        if (reply.isRefusal()) {
            throw ApplyFailure.refused(Reason.STREAM_SETTINGS_CHANGED, "%s", reply.text());
        }
        if (reply.mayHaveSucceeded()) {
            handleSuccess(lastCall, reply);
        } else if (reply.isRetryable()) {
            scheduleNextAttempt(min(lastCall.retryInterval(), backoff));
            backoff = min(backoff.multipliedBy(2), MAX_BACKOFF);
        } else {
            handlePermanentFailure(lastCall, reply);
        }
    }

    /** The operator sees the replies of the driver, which may be manual steps. Those of servers are only journaled. */
    private void handleSuccess(Call call, Call.Reply reply) {
        permanentFailures = 0;
        scheduleNextAttempt(createsStream() ? STREAM_LISTING_DELAY : call.retryInterval());
        if (usesDriver()) {
            reply.text().lines().forEach(line -> session.say("  " + line));
        }
    }

    private void handlePermanentFailure(Call call, Call.Reply reply) throws ApplyFailure {
        if (repair != null && repair.isBestEffort()) {
            scheduleNextAttempt(call.retryInterval());
            return;
        }
        permanentFailures++;
        scheduleNextAttempt(Duration.ZERO);
        if (usesDriver() || permanentFailures >= MAX_PERMANENT_FAILURES) {
            throw ApplyFailure.stopped(
                    Reason.CALL_FAILED,
                    """
                    step %s failed

                    %s

                    Fix the cause, then run this command again to retry the step.""",
                    StepLabels.idAndTitle(step),
                    reply.text().stripTrailing());
        }
    }

    private Entry callEntry(String detail) {
        Instant now = session.clock().now();
        return repair == null
                ? new Entry.Call(now, step.id(), detail)
                : new Entry.RepairCall(now, step.id(), repair.kind(), detail);
    }

    private Entry replyEntry(String text) {
        Instant now = session.clock().now();
        return repair == null
                ? new Entry.Reply(now, step.id(), text)
                : new Entry.RepairReply(now, step.id(), repair.kind(), text);
    }

    private boolean createsStream() {
        return repair == null && step.action().is(CREATES_STREAM);
    }

    private boolean usesDriver() {
        return repair == null ? step.action().is(NEEDS_DRIVER) : repair.usesDriver();
    }

    private void scheduleNextAttempt(Duration delay) {
        nextAttemptNanos = session.clock().nanos() + delay.toNanos();
    }

    private static Duration min(Duration first, Duration second) {
        return first.compareTo(second) <= 0 ? first : second;
    }

    /** A connection failure is transient: the next call reconnects. */
    private static Call.Reply join(CompletableFuture<Call.Reply> future) {
        try {
            return Threads.await(future, QueryFault.class, () -> QueryFault.lost("interrupted"));
        } catch (QueryFault e) {
            return Call.Reply.transientFailure(Messages.toOneLine(e.getMessage()));
        }
    }
}

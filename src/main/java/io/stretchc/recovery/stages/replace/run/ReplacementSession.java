package io.stretchc.recovery.stages.replace.run;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.ProgressListener;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What the parts of a replacement share.
 *
 * @param isInterrupted whether the operator has asked the run to stop
 */
public record ReplacementSession(
        AccountStreams streams,
        ServerVersion version,
        Clock clock,
        ProgressListener listener,
        BooleanSupplier isInterrupted) {
    static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Writers wait meanwhile. It is longer than an election. */
    static final Duration PARKED_PATIENCE = Duration.ofSeconds(15);

    /** The consumer of a mirror that an earlier run has deleted expires within this time. */
    private static final Duration EXPIRY_OF_MIRROR_CONSUMER = Duration.ofSeconds(20);

    private static final Duration MIN_POLL_INTERVAL = Duration.ofMillis(5);
    private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(250);

    /** One attempt to reach a state. */
    interface Attempt {
        /** Returns what is missing, as a clause. It changes for as long as the work advances. */
        Optional<String> findUnmet() throws ApplyFailure, QueryFault;
    }

    /** Repeats an attempt, and fails if it has not advanced for this long. */
    void await(Duration patience, Attempt attempt) throws ApplyFailure, QueryFault {
        Optional<String> unmet = tryFor(patience, attempt);
        if (unmet.isPresent()) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.STEP_TIMED_OUT, "%s", unmet.get());
        }
    }

    /** Repeats an attempt, and returns what is missing once it has not advanced for this long. */
    @CanIgnoreReturnValue
    Optional<String> tryFor(Duration patience, Attempt attempt) throws ApplyFailure, QueryFault {
        long advancedNanos = clock.nanos();
        Duration interval = MIN_POLL_INTERVAL;
        Optional<String> unmet = attempt.findUnmet();
        while (unmet.isPresent() && clock.nanos() - advancedNanos < patience.toNanos()) {
            pause(interval);
            interval = Collections.min(List.of(interval.multipliedBy(3).dividedBy(2), MAX_POLL_INTERVAL));
            Optional<String> later = attempt.findUnmet();
            advancedNanos = later.equals(unmet) ? advancedNanos : clock.nanos();
            unmet = later;
        }
        return unmet;
    }

    private void pause(Duration time) throws ApplyFailure {
        stopIfInterrupted();
        try {
            clock.pause(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApplyFailure.stopped(ApplyFailure.Reason.INTERRUPTED, "the run was interrupted");
        }
    }

    void stopIfInterrupted() throws ApplyFailure {
        if (isInterrupted.getAsBoolean()) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.INTERRUPTED, "the run was interrupted");
        }
    }

    void requireNotCopied(String stream) throws ApplyFailure, QueryFault {
        await(
                EXPIRY_OF_MIRROR_CONSUMER,
                () -> streams.isCopied(stream)
                        ? Optional.of("a stream in another domain copies it, and could miss or repeat messages")
                        : Optional.empty());
    }

    void awaitReplicas(String stream) throws ApplyFailure, QueryFault {
        await(
                PATIENCE,
                () -> streams.isFullyReplicated(stream)
                        ? Optional.empty()
                        : Optional.of(Messages.format("stream `%s` is not fully replicated", stream)));
    }

    /** Returns the last sequence of a parked stream, which still stores what it has received before. */
    long awaitEnd(String stream) throws ApplyFailure, QueryFault {
        await(PARKED_PATIENCE, () -> {
            AccountStreams.Reading parked = require(stream);
            return parked.form().isParked() && streams.endsAt(stream, parked.lastSequence())
                    ? Optional.empty()
                    : Optional.of(Messages.format(
                            "it has not confirmed its last message. That needs the permission to publish to `%s`",
                            StreamForms.parkedSubject(stream)));
        });
        return require(stream).lastSequence();
    }

    AccountStreams.Reading require(String stream) throws ApplyFailure, QueryFault {
        return streams.find(stream)
                .orElseThrow(() -> ApplyFailure.stopped(
                        ApplyFailure.Reason.PLAN_STALE, "somebody has deleted stream `%s`", stream));
    }
}

package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A request to the cluster or the driver that performs a step or a repair. Creating a call has no effect; {@link
 * #make} makes it, and may be invoked again.
 *
 * @param detail the description for the journal
 * @param retryInterval how long to wait for the effect of a successful call before it is repeated
 * @param operation what {@link #make} does
 * @param streamsToSave those that need {@link SafetyCopies} before the call is made
 */
public record Call(String detail, Duration retryInterval, Making operation, List<StreamState> streamsToSave) {
    /** Creates a call that needs no safety copy. */
    public Call(String detail, Duration retryInterval, Making operation) {
        this(detail, retryInterval, operation, List.of());
    }

    /** Makes the call, and waits for its reply. */
    public Reply make() throws QueryFault {
        return operation.make();
    }

    /** Returns the call that first saves the streams, and fails for a retry if it is outdated by then. */
    public Call afterSaving(SafetyCopies copies, BooleanSupplier isOutdated) {
        return new Call(detail, retryInterval, () -> {
            for (StreamState stream : streamsToSave) {
                Optional<Reply> failure = copies.save(stream);
                if (failure.isPresent()) {
                    return failure.get();
                }
            }
            return !streamsToSave.isEmpty() && isOutdated.getAsBoolean()
                    ? Reply.transientFailure("the stream is saved, and is checked again before its change")
                    : make();
        });
    }

    /** Makes the call, on another thread than the engine's. */
    public interface Making {
        Reply make() throws QueryFault;
    }

    /**
     * The result of a call. It never completes a step that has postconditions: those are observed.
     *
     * @param mayHaveSucceeded whether the call succeeded, or may have
     * @param isRetryable whether a failure is transient, so that a retry may succeed
     * @param isRefusal whether the call was not made because the plan is stale, which ends the run as refused
     */
    public record Reply(boolean mayHaveSucceeded, boolean isRetryable, String text, boolean isRefusal) {
        /** Creates a reply that is not a refusal. */
        public Reply(boolean good, boolean passing, String text) {
            this(good, passing, text, /* isRefusal= */ false);
        }

        public static Reply refused(String text) {
            return new Reply(/* mayHaveSucceeded= */ false, /* isRetryable= */ false, text, /* isRefusal= */ true);
        }

        /** The call succeeded, or may have. Either way the engine waits for its effect. */
        public static Reply success(String text) {
            return new Reply(/* good= */ true, /* passing= */ true, text);
        }

        /** The call failed, and a retry may succeed. */
        public static Reply transientFailure(String text) {
            return new Reply(/* good= */ false, /* passing= */ true, text);
        }

        /** The call failed, and a retry is not expected to succeed. */
        public static Reply permanentFailure(String text) {
            return new Reply(/* good= */ false, /* passing= */ false, text);
        }
    }
}

package io.stretchc.backups.store;

import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.platform.text.Messages;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The transfer of an archive failed. The message is a clause, and quotes the server if it gave a reason. */
public final class TransferException extends Exception {
    private final boolean isRetryable;
    private final transient @Nullable JetStreamApiError error;

    private TransferException(String message, boolean retryable, @Nullable JetStreamApiError error) {
        super(message);
        this.isRetryable = retryable;
        this.error = error;
    }

    /** Creates a failure after which another attempt may succeed. */
    public static TransferException retryable(String message) {
        return new TransferException(message, /* retryable= */ true, null);
    }

    public static TransferException permanent(String message) {
        return new TransferException(message, /* retryable= */ false, null);
    }

    /**
     * Wraps an error that the server reported after the last chunk. A restore is not repeated then, whatever the
     * status.
     */
    static TransferException permanent(JetStreamApiError error) {
        return new TransferException(error.text(), /* retryable= */ false, error);
    }

    /** Wraps an error of the JetStream API. It is retryable if its status is 503. */
    public static TransferException of(JetStreamApiError error) {
        return new TransferException(Messages.sanitizeSentence(error.text()), error.isUnavailable(), error);
    }

    /** Returns whether another attempt may succeed. */
    public boolean isRetryable() {
        return isRetryable;
    }

    /** Returns the error that the server reported; empty if the transfer failed for another reason. */
    public Optional<JetStreamApiError> error() {
        return Optional.ofNullable(error);
    }

    public boolean hasError(ErrorCode code) {
        return error != null && error.is(code);
    }
}

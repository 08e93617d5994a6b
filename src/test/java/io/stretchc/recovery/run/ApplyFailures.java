package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.language.diag.StretchcException.Kind;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Asserts the kind and the reason of an {@link ApplyFailure}. */
public final class ApplyFailures {
    private ApplyFailures() {}

    public static AbstractThrowableAssert<?, ? extends Throwable> assertRefused(ThrowingCallable call, Reason reason) {
        return assertFails(call, Kind.REFUSED, reason);
    }

    public static AbstractThrowableAssert<?, ? extends Throwable> assertStopped(ThrowingCallable call, Reason reason) {
        return assertFails(call, Kind.STOPPED, reason);
    }

    private static AbstractThrowableAssert<?, ? extends Throwable> assertFails(
            ThrowingCallable call, Kind kind, Reason reason) {
        return assertThatThrownBy(call).isInstanceOfSatisfying(ApplyFailure.class, failure -> {
            assertThat(failure.failureReason()).as(failure.getMessage()).contains(reason);
            assertThat(failure.kind()).isEqualTo(kind);
        });
    }
}

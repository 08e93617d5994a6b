package io.stretchc.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.stretchc.language.diag.FailureReason;
import io.stretchc.language.diag.StretchcException;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Asserts the typed cause of an expected failure. */
public final class FailureAssertions {
    private FailureAssertions() {}

    /** Asserts that the code fails for this reason, and returns an assertion on the exception. */
    public static AbstractThrowableAssert<?, StretchcException> assertFailsWith(
            FailureReason reason, ThrowingCallable code) {
        StretchcException failure = catchThrowableOfType(StretchcException.class, code);
        assertThat(failure).as("failure with the reason %s", reason).isNotNull();
        assertThat(failure.failureReason())
                .as("reason of: %s", failure.getMessage())
                .contains(reason);
        return assertThat(failure);
    }
}

package io.stretchc.language.diag;

/**
 * The specific cause of a {@link StretchcException}. Each module lists its causes in an enum that implements this
 * interface, so that callers and tests never depend on the wording of a message.
 */
public interface FailureReason {
    /** Returns the name of the enum constant, which {@code --verbose} logs. */
    String name();
}

package io.stretchc.render.shell;

import org.jspecify.annotations.Nullable;

/**
 * How a shell runbook checks a condition: by a test, by asking the operator, or both. No factory leaves a condition
 * unchecked.
 *
 * @param test shell code that succeeds if the condition holds; null if only the operator can tell
 * @param hint how the operator checks what the test does not cover; null if the test covers everything
 * @param waiver shell code that succeeds if there is nothing left for the operator to check
 */
public record ShellCheck(
        @Nullable String test,
        @Nullable String hint,
        @Nullable String waiver) {
    /** The script checks the condition. */
    static ShellCheck automatic(String test) {
        return new ShellCheck(test, null, null);
    }

    /** The operator checks the condition. */
    static ShellCheck manual(String hint) {
        return new ShellCheck(null, hint, null);
    }

    /** The script checks a part of the condition, and the operator the rest unless the waiver succeeds. */
    static ShellCheck partial(String test, String hint, String waiver) {
        return new ShellCheck(test, hint, waiver);
    }
}

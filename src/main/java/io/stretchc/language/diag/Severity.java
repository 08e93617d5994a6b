package io.stretchc.language.diag;

import java.util.Locale;

/** How serious an {@link Issue} is, the most serious first. */
public enum Severity {
    /** Something is unusable, unsafe or degraded. */
    ERROR,
    /** A risk, or something that could not be checked. */
    WARNING,
    /** Advice, or something that needs no action. */
    HINT;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

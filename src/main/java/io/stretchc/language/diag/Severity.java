package io.stretchc.language.diag;

import java.util.Locale;

/** How serious a diagnostic is: an error makes the topology unusable, a warning is a risk, and a hint is advice. */
public enum Severity {
    ERROR,
    WARNING,
    HINT;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

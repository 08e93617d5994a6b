package io.stretchc.compiler.conf;

import io.stretchc.language.diag.FailureReason;
import io.stretchc.platform.text.Messages;

/** The limits for server configurations and deployment files. They keep a small file from causing unbounded work. */
public enum InputLimit implements FailureReason {
    VALUES(2_000_000, "values in one file, with its variables, includes and aliases expanded"),
    CHARACTERS(32_000_000, "characters, with variables, includes and aliases expanded"),
    VALUES_OF_ALL_SERVERS(5_000_000, "values in the configurations of all servers"),
    REFERENCE_DEPTH(50, "levels of includes, variables or `extends` that refer to one another"),
    FILES(20_000, "files"),
    SERVERS(1_000, "servers or replicas"),
    LINE_LENGTH(1_000_000, "characters in one line of YAML");

    private final int maximum;
    private final String unit;

    InputLimit(int maximum, String unit) {
        this.maximum = maximum;
        this.unit = unit;
    }

    public int maximum() {
        return maximum;
    }

    /** Refuses an amount above this limit. */
    public void check(long amount, String location) throws ConfException {
        if (amount > maximum) {
            throw new ConfException(location, this);
        }
    }

    /** Returns the limit with its unit, such as {@code 20,000 files}. */
    public String describe() {
        return Messages.formatNumber(maximum) + " " + unit;
    }
}

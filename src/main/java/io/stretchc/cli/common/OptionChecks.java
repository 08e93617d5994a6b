package io.stretchc.cli.common;

import org.jspecify.annotations.Nullable;

/** Range checks for numeric options. An absent option (null) passes. */
public final class OptionChecks {
    private OptionChecks() {}

    public static void requireAtLeast(String option, @Nullable Number value, long min) {
        if (value != null && value.longValue() < min) {
            throw new UsageException("`" + option + "` must be at least " + min);
        }
    }

    /** Checks that the value is between the bounds, which are inclusive. */
    public static void requireInRange(String option, @Nullable Number value, long min, long max) {
        if (value != null && (value.longValue() < min || value.longValue() > max)) {
            throw new UsageException("`" + option + "` must be between " + min + " and " + max);
        }
    }
}

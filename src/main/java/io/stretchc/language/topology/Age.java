package io.stretchc.language.topology;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A duration in Go's syntax, such as {@code 1h30m} or {@code 0.5s}, extended by {@code d} for days. */
public record Age(BigDecimal nanoseconds) implements Comparable<Age> {
    private static final Pattern NUMBER_WITH_UNIT =
            Pattern.compile("(\\d{1,30}(?:\\.\\d{1,30})?)(ns|us|µs|ms|s|m|h|d)");
    private static final Map<String, Long> NANOS_PER_UNIT = Map.of(
            "ns", 1L,
            "us", 1_000L,
            "µs", 1_000L,
            "ms", 1_000_000L,
            "s", 1_000_000_000L,
            "m", 60_000_000_000L,
            "h", 3_600_000_000_000L,
            "d", 86_400_000_000_000L);

    /** Parses a duration; empty if the text is invalid. */
    public static Optional<Age> parse(String text) {
        var sum = BigDecimal.ZERO;
        Matcher part = NUMBER_WITH_UNIT.matcher(text);
        int end = 0;
        while (part.find() && part.start() == end) {
            long nanosPerUnit = Objects.requireNonNull(NANOS_PER_UNIT.get(part.group(2)));
            sum = sum.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(nanosPerUnit)));
            end = part.end();
        }
        return end == 0 || end < text.length() ? Optional.empty() : Optional.of(new Age(sum.stripTrailingZeros()));
    }

    /** Returns whether the duration is zero. As the maximum age of messages, zero means unlimited. */
    public boolean isZero() {
        return nanoseconds.signum() == 0;
    }

    @Override
    public int compareTo(Age other) {
        return nanoseconds.compareTo(other.nanoseconds);
    }
}

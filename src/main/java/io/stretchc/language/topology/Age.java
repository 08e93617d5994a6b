package io.stretchc.language.topology;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A duration in Go's syntax, such as {@code 1h30m} or {@code 0.5s}, with the longer units of the {@code nats} CLI. */
public record Age(BigDecimal nanoseconds) implements Comparable<Age> {
    private static final Age ZERO = new Age(BigDecimal.ZERO);

    /** nats-server holds a duration in 64 bits, which is about 292 years. */
    private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(Long.MAX_VALUE);

    private static final Pattern NUMBER_WITH_UNIT =
            Pattern.compile("(\\d{1,30}(?:\\.\\d{0,30})?|\\.\\d{1,30})(\\p{L}+)");

    /** Parses a duration of a topology; empty if it is invalid. As in the CLI, {@code -1} is zero, for no limit. */
    public static Optional<Age> parse(String text) {
        return text.equals("-1") ? Optional.of(ZERO) : parse(text, Age::cliUnit);
    }

    /** Parses a duration of a nats-server configuration, whose longest unit is the hour. */
    public static Optional<Age> parseServerSyntax(String text) {
        return parse(text, Age::serverUnit);
    }

    private static Optional<Age> parse(String text, Function<String, @Nullable Duration> units) {
        if (text.equals("0")) {
            return Optional.of(ZERO);
        }
        var sum = BigDecimal.ZERO;
        Matcher part = NUMBER_WITH_UNIT.matcher(text);
        int end = 0;
        while (part.region(end, text.length()).lookingAt()) {
            Duration unit = units.apply(part.group(2));
            if (unit == null) {
                return Optional.empty();
            }
            sum = sum.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit.toNanos())));
            end = part.end();
        }
        boolean isValid = end > 0 && end == text.length() && sum.compareTo(MAX_NANOS) <= 0;
        return isValid ? Optional.of(new Age(sum.stripTrailingZeros())) : Optional.empty();
    }

    private static @Nullable Duration serverUnit(String symbol) {
        return switch (symbol) {
            case "ns" -> Duration.ofNanos(1);
            case "us", "µs", "μs" -> Duration.ofNanos(1000);
            case "ms" -> Duration.ofMillis(1);
            case "s" -> Duration.ofSeconds(1);
            case "m" -> Duration.ofMinutes(1);
            case "h" -> Duration.ofHours(1);
            default -> null;
        };
    }

    private static @Nullable Duration cliUnit(String symbol) {
        return switch (symbol) {
            case "d", "D" -> Duration.ofDays(1);
            case "w", "W" -> Duration.ofDays(7);
            case "M" -> Duration.ofDays(30);
            case "y", "Y" -> Duration.ofDays(365);
            default -> serverUnit(symbol);
        };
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

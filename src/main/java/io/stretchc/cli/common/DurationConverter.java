package io.stretchc.cli.common;

import io.stretchc.language.topology.Age;
import io.stretchc.platform.text.Messages;
import java.math.BigDecimal;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration on the command line, such as {@code 30s} or {@code 5m}: more than zero, and at most a week. */
public final class DurationConverter implements ITypeConverter<Duration> {
    private static final BigDecimal MAX_NANOS =
            BigDecimal.valueOf(Duration.ofDays(7).toNanos());

    @Override
    public Duration convert(String value) {
        return Age.parse(value)
                .filter(age -> !age.isZero() && age.nanoseconds().compareTo(MAX_NANOS) <= 0)
                .map(age -> Duration.ofNanos(age.nanoseconds().longValue()))
                .orElseThrow(() -> new TypeConversionException(
                        Messages.quote(value) + " is not a valid duration (for example 30s or 5m, at most 7d)"));
    }
}

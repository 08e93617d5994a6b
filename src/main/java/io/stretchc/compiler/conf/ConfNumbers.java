package io.stretchc.compiler.conf;

import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.SettingKey;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses and formats numbers, sizes and durations as nats-server (2.9 to 2.15) reads them. */
public final class ConfNumbers {
    private static final Pattern SIZE = Pattern.compile("(-?\\d{1,18})(?:([kmgtpe])(b|i|ib)?)?");
    private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,15}\\.\\d{1,15}");
    private static final String UNITS = "kmgtpe";
    private static final double NANOS_PER_SECOND = 1e9;

    private ConfNumbers() {}

    /**
     * Parses an unquoted value; returns null if it is not a number. {@code 1k} is 1,000 and {@code 1kb} is 1,024, so
     * {@code 5m} is 5,000,000 and not a duration.
     */
    static @Nullable Object parse(String word) {
        Matcher size = SIZE.matcher(word.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return DECIMAL.matcher(word).matches() ? Double.valueOf(word) : null;
        }
        long number = Long.parseLong(String.valueOf(size.group(1)));
        int power = size.group(2) == null ? 0 : 1 + UNITS.indexOf(size.group(2));
        for (int i = 0; i < power; i++) {
            number *= size.group(3) == null ? 1000 : 1024;
        }
        return number;
    }

    /**
     * Gives a duration or a size one form. Any other value is returned unchanged, and so is one that nats-server refuses
     * for this setting, which must not equal one that it accepts.
     */
    static Object normalize(Object value, SettingKey key) {
        if (!(value instanceof String) && !(value instanceof Number)) {
            return value;
        }
        if (key.isDuration()) {
            return isAccepted(value, key, KnownVersions.newest()) ? normalizeDuration(value) : value;
        }
        Object size = parseStorageSize(value);
        return !size.equals(value)
                        && isAccepted(value, key, KnownVersions.newest())
                        && isAccepted(size, key, KnownVersions.newest())
                ? size
                : value;
    }

    /**
     * Returns a normalized value in a form that a version accepts for a setting. A duration becomes a number of seconds
     * where the version takes no string, and where fractions are allowed, because older versions ignore a string there.
     */
    public static Object toAcceptedForm(Object value, SettingKey key, ServerVersion version) {
        boolean needsSeconds = key.isDuration() && (!isAccepted(value, key, version) || isAccepted(0.5, key, version));
        Object seconds = needsSeconds ? toSeconds(value) : value;
        return isAccepted(seconds, key, version) ? seconds : value;
    }

    private static boolean isAccepted(Object scalar, SettingKey key, ServerVersion version) {
        return key.accepts(
                scalar instanceof String text ? new Setting.Text(text) : new Setting.Literal(scalar.toString()),
                version);
    }

    /** Parses a quoted JetStream size, in which {@code "10G"} counts by 1,024. Other values are returned unchanged. */
    private static Object parseStorageSize(Object value) {
        if (!(value instanceof String text) || !text.matches("\\d{1,9}[KMGT]")) {
            return value;
        }
        long count = Long.parseLong(text.substring(0, text.length() - 1));
        int power = 1 + "KMGT".indexOf(text.charAt(text.length() - 1));
        return count << (10 * power);
    }

    /**
     * Formats a duration in its largest exact unit; a bare number means seconds. Other values are returned unchanged.
     */
    static Object normalizeDuration(Object value) {
        if (value instanceof Number seconds) {
            return formatDuration(Math.round(seconds.doubleValue() * NANOS_PER_SECOND));
        }
        Double nanos = value instanceof String text ? parseNanos(text) : null;
        return nanos == null ? value : formatDuration(Math.round(nanos));
    }

    /** Converts a duration to seconds, as a {@link Long} if that is exact. Other values are returned unchanged. */
    static Object toSeconds(Object value) {
        Double nanos = value instanceof String text ? parseNanos(text) : null;
        if (nanos == null) {
            return value;
        }
        if (nanos % NANOS_PER_SECOND == 0) {
            return Math.round(nanos / NANOS_PER_SECOND);
        }
        return nanos / NANOS_PER_SECOND;
    }

    /** Returns null for a duration in a unit such as days, which a topology allows but nats-server does not. */
    private static @Nullable Double parseNanos(String text) {
        return Age.parseServerSyntax(text)
                .map(a -> a.nanoseconds().doubleValue())
                .orElse(null);
    }

    private static String formatDuration(long nanos) {
        return nanos == 0
                ? "0s"
                : formatInLargestUnit(
                        nanos, List.of(1000, 1000, 1000, 60, 60), List.of("ns", "us", "ms", "s", "m", "h"));
    }

    /** Formats a non-zero size in its largest exact binary unit. */
    public static String formatSize(long bytes) {
        return formatInLargestUnit(bytes, List.of(1024, 1024, 1024, 1024), List.of("", "KB", "MB", "GB", "TB"));
    }

    /**
     * Formats a non-zero number in the largest unit that divides it.
     *
     * @param steps how many of each unit make up the next one
     */
    public static String formatInLargestUnit(long number, List<Integer> steps, List<String> units) {
        long count = number;
        int unit = 0;
        while (unit < steps.size() && count % steps.get(unit) == 0) {
            count /= steps.get(unit);
            unit++;
        }
        return count + units.get(unit);
    }
}

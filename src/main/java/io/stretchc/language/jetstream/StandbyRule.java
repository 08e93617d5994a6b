package io.stretchc.language.jetstream;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * What mirrored clusters do with a setting. In the table, the exceptions follow a {@code !}: {@code same!a,b} supports all
 * values but {@code a} and {@code b}, and {@code adapted!<10s} only durations from 10 s on.
 *
 * @param minimum the shortest supported duration; zero if there is none
 */
public record StandbyRule(Handling handling, List<String> unsupportedValues, Duration minimum) {

    /** What the standby has of a supported value. */
    public enum Handling {
        /** The mirror, or the copy of the consumer, has the same value. */
        SAME,
        /** The standby has another value or none, and gets the original one when it takes over. */
        ADAPTED,
        /** Only the default is supported. */
        UNSUPPORTED,
        /** The setting is a field of an unsupported block. */
        AS_BLOCK
    }

    static StandbyRule parse(String cell) {
        String[] parts = cell.split("!", -1);
        Handling handling = cell.equals("-") ? Handling.AS_BLOCK : Handling.valueOf(parts[0].toUpperCase(Locale.ROOT));
        if (parts.length == 1) {
            return new StandbyRule(handling, List.of(), Duration.ZERO);
        }
        return parts[1].startsWith("<")
                ? new StandbyRule(handling, List.of(), Duration.parse("PT" + parts[1].substring(1)))
                : new StandbyRule(handling, List.of(parts[1].split(",", -1)), Duration.ZERO);
    }

    /** Returns whether a value other than the default is supported. */
    public boolean supports(JsonNode value) {
        return handling != Handling.UNSUPPORTED
                && !unsupportedValues.contains(value.asText())
                && (minimum.isZero() || value.asLong() >= minimum.toNanos());
    }
}

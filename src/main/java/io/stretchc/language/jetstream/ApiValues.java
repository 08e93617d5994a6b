package io.stretchc.language.jetstream;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.platform.json.JsonResult;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares values of the JetStream API by their meaning to nats-server, which omits or fills in defaults. */
public final class ApiValues {
    /** Go's zero time, which nats-server treats like an absent one. */
    private static final Instant ZERO_TIME = Instant.parse("0001-01-01T00:00:00Z");

    private static final Pattern UTC_TIME =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,9})?Z");
    private static final int FRACTION_START = "0001-01-01T00:00:00.".length();
    private static final int FRACTION_DIGITS = 9;

    private ApiValues() {}

    /** Returns whether two values of a setting mean the same. A setting that no table has is compared by its JSON. */
    public static boolean areEquivalent(String setting, JsonNode first, JsonNode second) {
        return normalize(setting, first).equals(normalize(setting, second));
    }

    /** Returns whether a value means something else than an absent field. */
    public static boolean isSet(String setting, JsonNode value) {
        return !normalize(setting, value).isEmpty();
    }

    /** Parses a time in the format of RFC 3339; empty if the text is invalid. */
    public static Optional<Instant> parseTime(String text) {
        if (text.isEmpty()) {
            return Optional.empty(); // Replies lack many times, and an exception for each is slow.
        }
        try {
            return Optional.of(
                    UTC_TIME.matcher(text).matches()
                            ? parseUtcTime(text)
                            : OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Servers report several such times for each consumer, and the general parser is several times slower. */
    private static Instant parseUtcTime(String text) {
        int nanos = 0;
        for (int i = FRACTION_START; i < FRACTION_START + FRACTION_DIGITS; i++) {
            nanos = nanos * 10 + (i < text.length() - 1 ? text.charAt(i) - '0' : 0);
        }
        return LocalDateTime.of(
                        Integer.parseInt(text, 0, 4, 10),
                        Integer.parseInt(text, 5, 7, 10),
                        Integer.parseInt(text, 8, 10, 10),
                        Integer.parseInt(text, 11, 13, 10),
                        Integer.parseInt(text, 14, 16, 10),
                        Integer.parseInt(text, 17, 19, 10),
                        nanos)
                .toInstant(ZoneOffset.UTC);
    }

    /** Returns a string that is equal for equivalent values, and empty for the default. */
    private static String normalize(String name, JsonNode value) {
        if (value.isMissingNode() || value.isNull()) {
            return "";
        }
        Optional<ApiSetting> setting = SettingTable.findInAny(name);
        ApiSetting.Type type = setting.map(ApiSetting::type).orElse(ApiSetting.Type.TEXT);
        if (value.isObject()) {
            return normalizeObject(type, value);
        }
        if (value.isArray()) {
            Stream<String> items = value.valueStream().map(item -> normalize(name, item));
            List<String> ordered = type == ApiSetting.Type.DURATIONS
                    ? items.toList()
                    : items.sorted().toList();
            return ordered.isEmpty() ? "" : JsonResult.line(ordered);
        }
        String text = value.asText();
        if (value.isNumber()) {
            boolean isLimit = type == ApiSetting.Type.LIMIT || type == ApiSetting.Type.SIZE;
            int sign = value.decimalValue().signum();
            return sign == 0 || (sign < 0 && isLimit) ? "" : text;
        }
        if (value.isBoolean()) {
            return value.booleanValue() ? text : "";
        }
        return text.equals(setting.map(ApiSetting::defaultText).orElse("")) ? "" : normalizeText(type, text);
    }

    private static String normalizeObject(ApiSetting.Type type, JsonNode object) {
        var fields = new TreeMap<String, String>();
        if (type == ApiSetting.Type.MAP) {
            object.properties()
                    .forEach(
                            field -> fields.put(field.getKey(), field.getValue().asText()));
        } else {
            object.properties()
                    .forEach(field -> fields.put(field.getKey(), normalize(field.getKey(), field.getValue())));
            fields.values().removeIf(String::isEmpty);
        }
        return fields.isEmpty() ? "" : JsonResult.line(fields);
    }

    private static String normalizeText(ApiSetting.Type type, String text) {
        return switch (type) {
            case TIME ->
                parseTime(text)
                        .map(time -> time.equals(ZERO_TIME) ? "" : time.toString())
                        .orElse(text);
            case PERCENTAGE -> text.replaceAll("^0+|%$", "");
            default -> text;
        };
    }
}

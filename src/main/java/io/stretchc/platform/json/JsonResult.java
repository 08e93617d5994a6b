package io.stretchc.platform.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the JSON results of commands. A record is written with the keys that its components declare, and a duration in
 * milliseconds. A null is written as such, whereas the key of an empty {@link Optional} is left out.
 */
public final class JsonResult {
    private static final int FORMAT = 1;
    private static final ObjectMapper MAPPER = createMapper();
    private static final ObjectWriter INDENTING_WRITER =
            MAPPER.writer(new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")));

    private JsonResult() {}

    private static ObjectMapper createMapper() {
        JsonInclude.Value unlessEmptyOptional = JsonInclude.Value.construct(
                JsonInclude.Include.CUSTOM,
                JsonInclude.Include.CUSTOM,
                EmptyOptionalFilter.class,
                EmptyOptionalFilter.class);
        return Mappers.builder()
                .addModule(new Jdk8Module())
                .addModule(new SimpleModule("results").addSerializer(Duration.class, new MillisecondsSerializer()))
                .defaultPropertyInclusion(unlessEmptyOptional)
                .build();
    }

    /** Formats the result of a command: the version of its format, followed by the keys of the given object. */
    public static String document(Object result) {
        ObjectNode document = MAPPER.createObjectNode().put("format", FORMAT);
        document.setAll(toTree(result));
        return lines(document);
    }

    /** Formats a value on one line, without a line break. */
    public static String line(Object value) {
        return write(MAPPER.writer(), value);
    }

    /** Formats a value with one line per key, and a final line break. */
    public static String lines(Object value) {
        return write(INDENTING_WRITER, value) + "\n";
    }

    /** Converts a record or a map to a mutable JSON object. */
    public static ObjectNode toTree(Object value) {
        return MAPPER.valueToTree(value);
    }

    /** Converts a record to ordered maps, lists and scalars, such as the variables of a template. */
    public static Map<String, @Nullable Object> toMap(Object value) {
        return MAPPER.convertValue(value, new TypeReference<LinkedHashMap<String, @Nullable Object>>() {});
    }

    /** Returns the text of a value; for an enum constant, its wire name. */
    public static String word(Object value) {
        return value instanceof Enum<?> ? MAPPER.valueToTree(value).asText() : value.toString();
    }

    private static String write(ObjectWriter writer, Object value) {
        try {
            return writer.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a result cannot be written as JSON", e);
        }
    }

    /** Jackson leaves out a value that its inclusion filter is equal to. */
    static final class EmptyOptionalFilter {
        @Override
        public boolean equals(@Nullable Object value) {
            return value instanceof Optional<?> optional && optional.isEmpty();
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    private static final class MillisecondsSerializer extends JsonSerializer<Duration> {
        @Override
        public void serialize(Duration duration, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeNumber(duration.toMillis());
        }
    }
}

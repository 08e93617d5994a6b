package io.stretchc.platform.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Results of commands as JSON. Every value can be written: records with their components, a record of a single text and
 * everything else as its text, times in milliseconds, and words for enums. A field that is an empty {@link Optional} is left out.
 */
public final class JsonResult {
    /** The accessors of a record by their keys, which take longer to find than the values. */
    private static final ClassValue<Map<String, Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> record) {
            var all = new LinkedHashMap<String, Method>();
            Stream.of(record.getRecordComponents()).forEach(c -> all.put(key(c), c.getAccessor()));
            return all;
        }
    };

    private JsonResult() {}

    /** The text of a result, from its keys, each followed by its value. */
    public static String text(@Nullable Object... fields) {
        return lines(fields("format", 1, "", fields(fields)));
    }

    /** An object from its keys, each followed by its value. The fields of a value with an empty key are fields of the object. */
    public static Map<String, @Nullable Object> fields(@Nullable Object... fields) {
        var object = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < fields.length; i += 2) {
            String key = String.valueOf(fields[i]);
            if (!key.isEmpty()) {
                object.put(key, fields[i + 1]);
            } else if (fields[i + 1] instanceof Map<?, ?> more) {
                more.forEach((k, v) -> object.put(word(k), v));
            } else if (fields[i + 1] instanceof Record record) {
                object.putAll(fields(record));
            }
        }
        return object;
    }

    /** The list of what each of these things becomes. */
    public static <T> List<?> all(Collection<T> things, Function<? super T, ?> becomes) {
        return things.stream().map(becomes).toList();
    }

    private static Map<String, @Nullable Object> fields(Record record) {
        var object = new LinkedHashMap<String, @Nullable Object>();
        try {
            for (Map.Entry<String, Method> part :
                    ACCESSORS.get(record.getClass()).entrySet()) {
                Object value = part.getValue().invoke(record);
                object.put(part.getKey(), value instanceof Duration time ? time.toMillis() : value);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the accessors of a public record are public", e);
        }
        return object;
    }

    /** Returns the key under which a record component is stored. It is declared, so that a rename cannot change a file. */
    public static String key(RecordComponent component) {
        JsonProperty property = component.getAccessor().getAnnotation(JsonProperty.class);
        return property != null ? property.value() : snake(component.getName());
    }

    /** Returns the declared name that tells a stored record from the other records of its sealed type. */
    public static String kind(Class<?> record) {
        JsonTypeName name = record.getAnnotation(JsonTypeName.class);
        return name != null ? name.value() : snake(record.getSimpleName());
    }

    /** A name of Java as a key. */
    public static String snake(String name) {
        return name.replaceAll("(?<=.)([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }

    /** A value in one line. */
    public static String line(Object value) {
        return JsonText.write(false, out -> write(value, out));
    }

    /** A value with a line for each key, and an end of line. */
    public static String lines(Object value) {
        return JsonText.write(true, out -> write(value, out)) + "\n";
    }

    /** Writes a value where others are written, too. */
    public static void write(@Nullable Object value, JsonGenerator out) throws IOException {
        if (value instanceof String text) {
            out.writeString(text);
        } else if (value instanceof Map<?, ?> object) {
            out.writeStartObject();
            for (Map.Entry<?, ?> field : object.entrySet()) {
                if (!Optional.empty().equals(field.getValue())) {
                    out.writeFieldName(word(field.getKey()));
                    write(field.getValue(), out);
                }
            }
            out.writeEndObject();
        } else if (value instanceof Collection<?> list) {
            out.writeStartArray();
            for (Object each : list) {
                write(each, out);
            }
            out.writeEndArray();
        } else if (value instanceof Optional<?> there) {
            write(there.orElse(null), out);
        } else if (value instanceof Record record
                && ACCESSORS.get(record.getClass()).size() > 1) {
            write(fields(record), out);
        } else if (value instanceof Boolean truth) {
            out.writeBoolean(truth);
        } else if (value instanceof Double number) {
            out.writeNumber(number);
        } else if (value instanceof Long number) {
            out.writeNumber(number);
        } else if (value instanceof Number number) {
            out.writeNumber(number.toString());
        } else if (value instanceof RawValue json) {
            out.writeRawValue(json.rawValue().toString());
        } else if (value == null) {
            out.writeNull();
        } else {
            out.writeString(word(value));
        }
    }

    /** Returns the text of a value; for an enum constant, its declared wire name. */
    public static String word(Object value) {
        if (!(value instanceof Enum<?> constant)) {
            return value.toString();
        }
        try {
            JsonProperty property =
                    constant.getDeclaringClass().getField(constant.name()).getAnnotation(JsonProperty.class);
            return property != null ? property.value() : constant.name().toLowerCase(Locale.ROOT);
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("an enum constant is a public field", e);
        }
    }
}

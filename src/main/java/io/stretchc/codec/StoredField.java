package io.stretchc.codec;

import com.fasterxml.jackson.annotation.JsonValue;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.Inline;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.json.WireNames;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a record component declares about its stored form, with the defaults of {@link Stored} filled in. The mapper, the
 * validation and the generated JSON schemas all read it from here.
 *
 * @param key the wire name; empty for an inline record, which has no key of its own
 * @param pattern what the text, or each text of a list, must match after the prefix
 */
public record StoredField(
        RecordComponent component,
        String key,
        boolean nullable,
        boolean optional,
        boolean mayBeEmpty,
        boolean rawJson,
        boolean volatileValue,
        String prefix,
        @Nullable Pattern pattern) {

    private static final ClassValue<List<StoredField>> FIELDS_BY_RECORD = new ClassValue<>() {
        @Override
        protected List<StoredField> computeValue(Class<?> record) {
            return Arrays.stream(record.getRecordComponents())
                    .map(StoredField::of)
                    .toList();
        }
    };

    private static final ClassValue<Boolean> IS_NAME = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type.isRecord()
                    && Arrays.stream(type.getRecordComponents())
                            .anyMatch(component -> component.getAccessor().isAnnotationPresent(JsonValue.class));
        }
    };
    /** Returns the fields of a record class, in the order of its components. */
    public static List<StoredField> allOf(Class<?> record) {
        return FIELDS_BY_RECORD.get(record);
    }

    /** Returns whether the type is stored as a single value, not as a mapping of fields. */
    public static boolean isScalar(Class<?> type) {
        return !type.isRecord() || type == ServerVersion.class || isName(type);
    }

    /** Returns whether the type is a record that only wraps a string, such as a server name. */
    public static boolean isName(Class<?> type) {
        return IS_NAME.get(type);
    }

    private static StoredField of(RecordComponent component) {
        String key = component.getType().isAnnotationPresent(Inline.class) ? "" : WireNames.of(component);
        boolean nullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
        Stored declared = component.getAnnotation(Stored.class);
        boolean present = declared != null;
        return new StoredField(
                component,
                key,
                nullable,
                present && declared.optional(),
                present && declared.mayBeEmpty(),
                present && declared.isRawJson(),
                present && declared.isVolatile(),
                present ? declared.prefix() : "",
                present && !declared.pattern().isEmpty() ? Pattern.compile(declared.pattern()) : null);
    }

    public Class<?> type() {
        return component.getType();
    }

    /** Returns the element type of a list, and the field's own type otherwise. */
    public Class<?> elementType() {
        if (component.getGenericType() instanceof ParameterizedType list
                && list.getActualTypeArguments()[0] instanceof Class<?> element) {
            return element;
        }
        return type();
    }

    /** Returns whether the keys of the value are stored among those of the enclosing record. */
    public boolean isInline() {
        return key.isEmpty();
    }

    /** Returns the unit of a duration, which the suffix of its key states. */
    public TimeUnit timeUnit() {
        if (key.endsWith("_ns")) {
            return TimeUnit.NANOSECONDS;
        }
        return key.endsWith("_ms") ? TimeUnit.MILLISECONDS : TimeUnit.SECONDS;
    }

    @Nullable
    Object valueIn(Object record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a stored record must be public", e);
        }
    }
}

package io.stretchc.codec;

import com.fasterxml.jackson.core.io.SerializedString;
import io.stretchc.platform.json.Inline;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.Key;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a record as a mapping with a key for each of its components. Everything about a component is declared
 * once, by its type and by {@link Key}: how it is written, what is refused when it is read, and its schema. This is not done
 * by a library, since with each of them the refusals and the schema would have to be declared again. Accessors are method
 * handles, which take nanoseconds where reflection takes a fraction of a microsecond; a plan of 100,000 streams has a million
 * values.
 */
public final class Mapping {
    /** What a kind of file does with values that are missing or empty. */
    public enum Style {
        /** Every key is there: a missing text is empty, and no other text or list is, unless {@link Key} allows it. */
        FULL,
        /** Keys without a value are left out, and every text and list may be empty. */
        SPARSE,
        /** The same without what changes by itself; such a text is never read. */
        STABLE;

        @SuppressWarnings("ImmutableEnumChecker") // it keeps what was computed, and nothing else changes it
        private final ClassValue<Mapping> all = new ClassValue<>() {
            @Override
            protected Mapping computeValue(Class<?> type) {
                return new Mapping(type, Style.this);
            }
        };

        /** The mapping of a record class. */
        public Mapping of(Class<?> type) {
            return all.get(type);
        }
    }

    /** Declares nothing beyond the type of a component. */
    private static final Key NOTHING_SAID = Unsaid.class.getRecordComponents()[0].getAnnotation(Key.class);

    private final Class<?> type;
    private final Style style;
    private final @Nullable String kind;
    final Part[] parts;
    final Map<String, Place> places = new LinkedHashMap<>();
    /** The places in the order of a file, then one for a key that no record has. */
    final Place[] order;
    /** The number of places. */
    final int size;

    private final MethodHandle constructor;

    private record Unsaid(@Key String text) {}

    /**
     * A component of the record.
     *
     * @param line its key as YAML has it
     * @param form null when the keys of the component are written beside the others, not in a mapping of their own
     * @param absent the value to assume when the key is missing; null when it must not be missing
     */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares parts
    public record Part(
            String key,
            byte[] line,
            Class<?> type,
            @Nullable Form form,
            boolean optional,
            @Nullable Object absent,
            MethodHandle get) {}

    /** How the value of a key is written, and where it stands among the values of the record that is read. */
    record Place(SerializedString key, int at, @Nullable Form form) {}

    /** The values of optional keys that are left out, where not null. */
    private static final Map<Class<?>, Object> ABSENT =
            Map.of(int.class, 0, long.class, 0L, boolean.class, false, String.class, "", List.class, List.of());

    private Mapping(Class<?> type, Style style) {
        RecordComponent[] components = type.getRecordComponents();
        this.type = type;
        this.style = style;
        this.kind = Arrays.stream(type.getInterfaces()).anyMatch(Class::isSealed) ? JsonResult.kind(type) : null;
        this.parts = Arrays.stream(components)
                .filter(c -> style != Style.STABLE || !key(c).passing())
                .map(c -> part(c, style))
                .toArray(Part[]::new);
        for (Part part : parts) {
            int from = places.size();
            if (part.form() != null) {
                places.put(part.key(), new Place(new SerializedString(part.key()), from, part.form()));
            } else {
                style.of(part.type())
                        .places
                        .forEach((key, place) ->
                                places.put(key, new Place(place.key(), from + place.at(), place.form())));
            }
        }
        this.size = places.size();
        this.order = places.values().toArray(new Place[size + 1]);
        order[size] = new Place(new SerializedString("\0"), size, null);
        this.constructor = constructor(
                        type,
                        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                .asSpreader(Object[].class, components.length)
                .asType(MethodType.methodType(Object.class, Object[].class));
    }

    /** The mapping of a record class in files with every key. */
    public static Mapping of(Class<?> type) {
        return Style.FULL.of(type);
    }

    public Class<?> type() {
        return type;
    }

    /** The word for the kind of the record; null when there is only one kind. */
    @Nullable
    public String kind() {
        return kind;
    }

    public List<Part> parts() {
        return Arrays.asList(parts);
    }

    private static Key key(RecordComponent component) {
        return component.isAnnotationPresent(Key.class) ? component.getAnnotation(Key.class) : NOTHING_SAID;
    }

    private static Part part(RecordComponent component, Style style) {
        Key key = key(component);
        boolean nullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
        boolean optional = key.optional() || (nullable && style != Style.FULL);
        boolean missing = nullable && !optional;
        Class<?> type = component.getType();
        String word = JsonResult.key(component);
        return new Part(
                word,
                CanonicalYaml.line(word + ":"),
                type,
                type.isAnnotationPresent(Inline.class)
                        ? null
                        : Form.of(component.getGenericType(), word, key, key.mayBeEmpty() || missing, missing, style),
                optional,
                nullable ? null : ABSENT.get(type),
                accessor(component));
    }

    /** The constructor of a record; for a single component, it takes and returns an object. */
    static MethodHandle constructor(Class<?> type, Class<?>... components) {
        try {
            MethodHandle made =
                    MethodHandles.publicLookup().findConstructor(type, MethodType.methodType(void.class, components));
            return components.length == 1 ? made.asType(MethodType.methodType(Object.class, Object.class)) : made;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a record has a constructor of its components", e);
        }
    }

    static MethodHandle accessor(RecordComponent component) {
        try {
            return MethodHandles.publicLookup()
                    .unreflect(component.getAccessor())
                    .asType(MethodType.methodType(Object.class, Object.class));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the accessors of a public record are public", e);
        }
    }

    static Object call(MethodHandle handle, Object argument) {
        try {
            return (Object) handle.invokeExact(argument);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("accessors and constructors of records throw nothing else", e);
        }
    }

    @SuppressWarnings("unchecked") // readers create only maps with text keys
    public static Map<String, Object> keyed(@Nullable Object tree, String key) throws FormatException {
        if (tree instanceof Map<?, ?> map) {
            return (Map<String, Object>) map;
        }
        throw new FormatException("`" + key + "` is missing, or is not a mapping");
    }

    /** Converts the record to a map that begins with its kind. */
    public Map<String, Object> tree(Object record) {
        return tree(record, "kind");
    }

    /** Converts a record, with another key for the word of its kind. */
    public Map<String, Object> tree(Object record, String word) {
        var tree = new LinkedHashMap<String, Object>();
        if (kind != null) {
            tree.put(word, kind);
        }
        write(record, tree);
        return tree;
    }

    private void write(Object record, Map<String, Object> tree) {
        for (Part part : parts) {
            Object value = call(part.get(), record);
            if (part.form() == null) {
                style.of(part.type()).write(value, tree);
            } else if (!part.optional() || !Objects.equals(value, part.absent())) {
                tree.put(part.key(), part.form().tree(value));
            }
        }
    }

    /** Converts a mapping to a record; unknown keys are left to the caller, who compares the whole text. */
    public Object read(Map<String, Object> tree) throws FormatException {
        var found = new @Nullable Object[size];
        places.forEach((key, place) -> found[place.at()] = tree.get(key));
        return read(found, 0);
    }

    /** Converts the values that were found for the places from this one on; null where a key is missing. */
    Object read(@Nullable Object[] found, int from) throws FormatException {
        var values = new @Nullable Object[parts.length];
        int at = from;
        for (int i = 0; i < values.length; i++) {
            Part part = parts[i];
            if (part.form() == null) {
                Mapping beside = style.of(part.type());
                values[i] = beside.read(found, at);
                at += beside.size;
            } else {
                Object value = found[at++];
                values[i] = part.optional() && value == null
                        ? part.absent()
                        : part.form().value(value, part.key());
            }
        }
        try {
            return (Object) constructor.invokeExact(values);
        } catch (IllegalArgumentException e) {
            throw new FormatException(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("constructors of records throw nothing else", e);
        }
    }
}

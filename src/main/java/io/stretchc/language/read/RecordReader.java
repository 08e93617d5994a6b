package io.stretchc.language.read;

import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Scalar;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.PlacementName;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.platform.json.JsonResult;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the records of a topology: each component takes the value of the key with its name, by its type. */
final class RecordReader {
    /** Types that are written as one text. */
    private static final Map<Class<?>, Function<String, @Nullable Object>> TEXTS = Map.of(
            String.class, text -> text,
            AccountName.class, AccountName::new,
            PlacementName.class, PlacementName::new,
            ServerName.class, ServerName::new,
            SiteName.class, SiteName::new,
            StreamName.class, StreamName::new,
            ServerVersion.class, text -> ServerVersion.parse(text).orElse(null));

    /** A key that stands for the one with the name of the component. */
    private static final Map<String, String> OTHER =
            Map.of("version", "server_version", "name", "for", "max_age", "ttl");

    /** Components that are no keys: theirs stand beside those of the record around them. */
    private static final Set<String> BESIDE = Set.of("access", "settings", "monitoring", "unique_tag", "config");

    /** Mappings that are read as empty where they are missing; others are null then. */
    private static final Set<String> ALWAYS =
            Set.of("cluster", "defaults", "limits", "jetstream", "publish", "subscribe", "lifecycle");

    /** Texts that are empty where they are missing, since the schema asks for them; others are null then. */
    private static final Set<String> REQUIRED =
            Set.of("name", "account", "subject", "to", "dest", "cert_file", "key_file");

    /** What other missing keys mean, where that is not null, false, zero, the first of some words or an empty list. */
    private static final Map<String, Object> USUAL = Map.of(
            "storage",
            "file",
            "retention",
            "limits",
            "discard",
            "old",
            "compression",
            "none",
            "replicas",
            1,
            "weight",
            100,
            "enabled",
            true,
            "fencing",
            true);

    private final Map<Class<?>, Function<Fields, @Nullable Object>> own;
    private final Map<Class<?>, Shape> shapes = new HashMap<>();

    /**
     * A reader.
     *
     * @param own types that are read in a way of their own
     */
    RecordReader(Map<Class<?>, Function<Fields, @Nullable Object>> own) {
        this.own = own;
    }

    /** A component; {@code items} is the type of the entries of a list, otherwise null. */
    private record Part(String key, Class<?> type, @Nullable Class<?> items) {}

    private record Shape(Constructor<?> constructor, List<Part> parts) {}

    private static Shape shape(Class<?> type) {
        List<Part> parts = Arrays.stream(type.getRecordComponents())
                .map(RecordReader::part)
                .toList();
        try {
            Class<?>[] types = parts.stream().map(Part::type).toArray(Class<?>[]::new);
            return new Shape(type.getConstructor(types), parts);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("a record has a constructor of its components", e);
        }
    }

    private static Part part(RecordComponent component) {
        boolean list = component.getType() == List.class;
        Class<?> items = list && component.getGenericType() instanceof ParameterizedType generic
                ? (Class<?>) generic.getActualTypeArguments()[0]
                : null;
        return new Part(JsonResult.key(component), component.getType(), items);
    }

    /**
     * Makes a record.
     *
     * @param given values that are known already, by their keys, for this record and those whose keys stand beside its own
     */
    <T> T read(Class<T> type, Fields f, Map<String, ? extends @Nullable Object> given) {
        Shape shape = shapes.computeIfAbsent(type, RecordReader::shape);
        Object[] values = shape.parts().stream()
                .map(p -> given.containsKey(p.key()) ? given.get(p.key()) : value(p, f, given))
                .toArray();
        try {
            return type.cast(shape.constructor().newInstance(values));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the records of a topology can be made of any values", e);
        }
    }

    /** The value of a component. */
    private @Nullable Object value(Part part, Fields f, Map<String, ? extends @Nullable Object> given) {
        Class<?> type = part.type();
        Class<?> items = part.items();
        String key = f.node(part.key()) == null ? OTHER.getOrDefault(part.key(), part.key()) : part.key();
        boolean beside = BESIDE.contains(part.key());
        Object usual = REQUIRED.contains(part.key()) ? "" : USUAL.get(part.key());
        if (items != null) {
            return f.list(key, node -> item(items, node));
        }
        if (own.containsKey(type)) {
            return Objects.requireNonNull(own.get(type)).apply(beside ? f : f.under(key));
        }
        if (type == Bytes.class) {
            return f.bytes(key);
        }
        if (TEXTS.containsKey(type)) {
            String text = f.text(key) == null && usual != null ? usual.toString() : f.text(key);
            return text == null ? null : Objects.requireNonNull(TEXTS.get(type)).apply(text);
        }
        if (type.isRecord()) {
            boolean there = ALWAYS.contains(key) || f.node(key) instanceof Mapping;
            return beside ? read(type, f, given) : there ? read(type, f.under(key), Map.of()) : null;
        }
        if (type.isEnum()) {
            List<Object> words = List.of((Object[]) type.getEnumConstants());
            Stream<Object> written =
                    words.stream().filter(w -> JsonResult.word(w).equals(f.text(key)));
            return written.findFirst().orElse(words.get(0));
        }
        boolean truth = type == boolean.class || type == Boolean.class;
        Object number = type == Long.class ? (Object) f.number(key) : f.integer(key);
        Object read = truth ? f.truth(key) : number;
        return read != null || !type.isPrimitive() ? read : usual != null ? usual : truth ? (Object) false : 0;
    }

    /** An entry of a list. */
    private @Nullable Object item(Class<?> type, SourceNode node) {
        Function<Fields, @Nullable Object> reader = own.get(type);
        Function<String, @Nullable Object> made = TEXTS.get(type);
        return reader != null
                ? reader.apply(new Fields(node))
                : made != null
                        ? made.apply(node instanceof Scalar s && s.readable() ? s.text() : "")
                        : read(type, new Fields(node), Map.of());
    }
}

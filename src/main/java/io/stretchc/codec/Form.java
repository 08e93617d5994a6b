package io.stretchc.codec;

import com.fasterxml.jackson.databind.util.RawValue;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.Key;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** How the values of one type are written in a file. */
public sealed interface Form {
    /** Converts the value to text, number, boolean, list or map. */
    default Object tree(@Nullable Object value) {
        return Objects.requireNonNull(value);
    }

    /**
     * Converts it back.
     *
     * @param key the key of the value, for messages
     */
    @Nullable
    Object value(@Nullable Object tree, String key) throws FormatException;

    /** A whole number, which is a {@code Long} in YAML, and in JSON only where it is large. */
    private static @Nullable Object whole(@Nullable Object tree) {
        return tree instanceof Integer number ? (Object) number.longValue() : tree;
    }

    /** A value that is written can be read again. */
    static void check(boolean readable) {
        if (!readable) {
            throw new IllegalStateException("a text or list is empty that is declared to have content");
        }
    }

    /**
     * Finds the form of a type.
     *
     * @param key declares prefix and pattern of texts
     * @param declared whether the value is declared to be empty or zero at times
     * @param missing whether the key is written even when there is no value
     */
    static Form of(Type generic, String name, Key key, boolean declared, boolean missing, Mapping.Style style) {
        boolean mayBeEmpty = declared || style != Mapping.Style.FULL;
        if (generic instanceof ParameterizedType list) {
            return new Items(of(list.getActualTypeArguments()[0], name, key, false, false, style), mayBeEmpty);
        }
        Class<?> type = (Class<?>) generic;
        Pattern pattern = key.pattern().isEmpty() ? null : Pattern.compile(key.pattern());
        if (key.json()) {
            return new Json();
        }
        if (type == String.class) {
            return new Text(mayBeEmpty, missing, key.prefix(), pattern, null, null);
        }
        if (type == int.class || type == Integer.class) {
            return new Count(mayBeEmpty ? 0 : 1);
        }
        if (type == long.class || type == boolean.class || type == Boolean.class) {
            return new Plain(type == long.class ? Long.class : Boolean.class);
        }
        if (type == double.class) {
            return new Plain(Double.class);
        }
        if (type.isEnum()) {
            var values = List.of((Enum<?>[]) type.getEnumConstants());
            return new Word(values, values.stream().map(Word::of).toList(), missing);
        }
        if (type == Duration.class) {
            return new Time(
                    name.endsWith("_ns")
                            ? TimeUnit.NANOSECONDS
                            : name.endsWith("_ms") ? TimeUnit.MILLISECONDS : TimeUnit.SECONDS);
        }
        if (type == Path.class) {
            return new Parsed("not a path", text -> Optional.of(Path.of(text)));
        }
        if (type == ServerVersion.class) {
            return new Parsed("not a version", ServerVersion::parse);
        }
        if (type == Instant.class) {
            return new Parsed("not a time such as 2026-01-31T12:00:00Z", Parsed::instant);
        }
        if (type.isSealed()) {
            return new OneOf(type, Kinds.of(type, style));
        }
        RecordComponent[] components = type.getRecordComponents();
        return components.length == 1 && components[0].getType() == String.class
                ? new Text(
                        mayBeEmpty,
                        missing,
                        key.prefix(),
                        pattern,
                        Mapping.constructor(type, String.class),
                        Mapping.accessor(components[0]))
                : new Nested(style.of(type));
    }

    /**
     * A text, or a record that wraps one.
     *
     * @param missing whether an empty text means that there is no value
     * @param pattern the pattern of the text after the prefix; null when any text will do
     * @param wrap creates the record
     * @param unwrap returns its text
     */
    record Text(
            boolean mayBeEmpty,
            boolean missing,
            String prefix,
            @Nullable Pattern pattern,
            @Nullable MethodHandle wrap,
            @Nullable MethodHandle unwrap)
            implements Form {
        @Override
        public Object tree(@Nullable Object value) {
            Object text = value == null ? "" : unwrap == null ? value : Mapping.call(unwrap, value);
            check(mayBeEmpty || !text.toString().isEmpty());
            return prefix.isEmpty() ? text : prefix + text;
        }

        @Override
        public @Nullable Object value(@Nullable Object tree, String key) throws FormatException {
            if (!(tree instanceof String text) || !text.startsWith(prefix)) {
                throw new FormatException("`" + key + "` is missing, or is not a text"
                        + (prefix.isEmpty() ? "" : " that begins with " + prefix));
            }
            String rest = text.substring(prefix.length());
            if (rest.isEmpty() && !mayBeEmpty) {
                throw new FormatException("`" + key + "` is empty");
            }
            if (pattern != null && !pattern.matcher(rest).matches()) {
                throw new FormatException("`" + key + "` is invalid");
            }
            return missing && rest.isEmpty() ? null : wrap == null ? rest : Mapping.call(wrap, rest);
        }
    }

    /**
     * A value with a text form of its own.
     *
     * @param refusal the end of the message about a text that cannot be parsed
     */
    record Parsed(String refusal, Function<String, Optional<?>> parse) implements Form {
        @Override
        public Object tree(@Nullable Object value) {
            return Objects.requireNonNull(value).toString();
        }

        @Override
        public Object value(@Nullable Object tree, String key) throws FormatException {
            return (tree instanceof String text ? parse.apply(text) : Optional.empty())
                    .orElseThrow(() -> new FormatException("`" + key + "` is " + refusal));
        }

        private static Optional<Instant> instant(String text) {
            try {
                return Optional.of(Instant.parse(text));
            } catch (DateTimeException e) {
                return Optional.empty();
            }
        }
    }

    /**
     * One of the words for the constants of an enum.
     *
     * @param words their words, in the same order
     * @param missing whether {@link #NONE} is a word for no value
     */
    record Word(List<Enum<?>> values, List<String> words, boolean missing) implements Form {
        public static final String NONE = "none";

        public static String of(Enum<?> value) {
            return JsonResult.word(value);
        }

        @Override
        public Object tree(@Nullable Object value) {
            return value == null ? NONE : words.get(values.indexOf(value));
        }

        @Override
        public @Nullable Object value(@Nullable Object tree, String key) throws FormatException {
            if (missing && NONE.equals(tree)) {
                return null;
            }
            int at = words.indexOf(tree);
            if (at < 0) {
                throw new FormatException("`" + key + "` is not a known word");
            }
            return values.get(at);
        }
    }

    /**
     * A number of votes, replicas or steps, within a plausible limit.
     *
     * @param least the lower limit
     */
    record Count(int least) implements Form {
        public static final long MOST = 1_000_000;

        @Override
        public Object tree(@Nullable Object value) {
            return ((Integer) Objects.requireNonNull(value)).longValue();
        }

        @Override
        public Object value(@Nullable Object tree, String key) throws FormatException {
            if (!(whole(tree) instanceof Long number) || number < least || number > MOST) {
                throw new FormatException("`" + key + "` is not a plausible number");
            }
            return number.intValue();
        }
    }

    /** A length of time in whole units. */
    record Time(TimeUnit unit) implements Form {
        public static final long LONGEST = 1_000_000_000;

        @Override
        public Object tree(@Nullable Object value) {
            return unit.convert((Duration) Objects.requireNonNull(value));
        }

        @Override
        public Object value(@Nullable Object tree, String key) throws FormatException {
            if (!(whole(tree) instanceof Long time) || (unit == TimeUnit.SECONDS && (time < 0 || time > LONGEST))) {
                throw new FormatException("`" + key + "` is not a plausible length of time");
            }
            return Duration.of(time, unit.toChronoUnit());
        }
    }

    /** The text of an object of JSON. */
    record Json() implements Form {
        @Override
        public Object tree(@Nullable Object value) {
            return new RawValue((String) value);
        }

        @Override
        public Object value(@Nullable Object tree, String key) throws FormatException {
            return tree instanceof String text ? text : JsonResult.line(Mapping.keyed(tree, key));
        }
    }

    /** A sequence, a number of bytes or messages, a number with a fraction, or a boolean. */
    record Plain(Class<?> type) implements Form {
        @Override
        public Object value(@Nullable Object tree, String key) throws FormatException {
            Object value = type == Double.class && tree instanceof Number number ? number.doubleValue() : whole(tree);
            if (value == null || !type.isInstance(value)) {
                throw new FormatException("`" + key + "` is missing, or is "
                        + (type == Boolean.class ? "neither true nor false" : "not a number"));
            }
            return value;
        }
    }

    /** A list of values of another form. Each is converted when it is asked for, since a plan may have very many steps. */
    record Items(Form each, boolean mayBeEmpty) implements Form {
        @Override
        public Object tree(@Nullable Object value) {
            List<?> items = (List<?>) Objects.requireNonNull(value);
            check(mayBeEmpty || !items.isEmpty());
            return new AbstractList<Object>() {
                @Override
                public Object get(int i) {
                    return each.tree(items.get(i));
                }

                @Override
                public int size() {
                    return items.size();
                }
            };
        }

        @Override
        public Object value(@Nullable Object tree, String key) throws FormatException {
            if (!(tree instanceof List<?> items)) {
                throw new FormatException("`" + key + "` is missing, or is not a list");
            }
            if (items.isEmpty() && !mayBeEmpty) {
                throw new FormatException("`" + key + "` is empty");
            }
            var values = new ArrayList<@Nullable Object>(items.size());
            for (Object item : items) {
                values.add(each.value(item, key));
            }
            return values;
        }
    }

    /** A record as a mapping of its own; of a long file, it may have been read before. */
    record Nested(Mapping mapping) implements Form {
        @Override
        public Object tree(@Nullable Object value) {
            return mapping.tree(Objects.requireNonNull(value));
        }

        @Override
        public Object value(@Nullable Object tree, String key) throws FormatException {
            return mapping.type().isInstance(tree) ? tree : mapping.read(Mapping.keyed(tree, key));
        }
    }

    /** One of the kinds of a sealed type. */
    record OneOf(Class<?> type, Kinds kinds) implements Form {
        @Override
        public Object tree(@Nullable Object value) {
            return Mapping.of(Objects.requireNonNull(value).getClass()).tree(value);
        }

        @Override
        public Object value(@Nullable Object tree, String key) throws FormatException {
            return kinds.read(Mapping.keyed(tree, key), "kind");
        }
    }
}

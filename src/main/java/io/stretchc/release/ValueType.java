package io.stretchc.release;

import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The type of value that nats-server accepts for a setting, as listed in {@code settings.txt}. */
public sealed interface ValueType {
    /**
     * Returns the alternative of this type that a value has; empty if nats-server refuses the value. The items of a
     * list or block are not checked.
     */
    Optional<ValueType> match(Setting value, ServerVersion version);

    /** Describes the accepted values, for use in a message. */
    String describe(ServerVersion version);

    /** A value that a test alone decides. */
    record Simple(String description, Predicate<Setting> test) implements ValueType {
        @Override
        public Optional<ValueType> match(Setting value, ServerVersion version) {
            return test.test(value) ? Optional.of(this) : Optional.empty();
        }

        @Override
        public String describe(ServerVersion version) {
            return description;
        }
    }

    /** A string such as {@code 90s}. */
    record Duration(boolean mayBeNegative) implements ValueType {
        @Override
        public Optional<ValueType> match(Setting value, ServerVersion version) {
            return value instanceof Setting.Text text
                            && Age.parseServerSyntax(text.value().replaceFirst(mayBeNegative ? "^[-+]" : "^[+]", ""))
                                    .isPresent()
                    ? Optional.of(this)
                    : Optional.empty();
        }

        @Override
        public String describe(ServerVersion version) {
            return mayBeNegative
                    ? "a duration in `h`, `m`, `s` or `ms`, such as `90s`"
                    : "a duration that is not negative, such as `90s`";
        }
    }

    /** A whole number of seconds, which a server accepts with a warning. That makes {@code nats-server -t} fail. */
    record Seconds() implements ValueType {
        @Override
        public Optional<ValueType> match(Setting value, ServerVersion version) {
            return value instanceof Setting.Literal literal && literal.value().matches("-?\\d{1,9}")
                    ? Optional.of(this)
                    : Optional.empty();
        }

        @Override
        public String describe(ServerVersion version) {
            return "a number of seconds";
        }
    }

    /** A list whose items have one type. */
    record ListOf(ValueType items, int minSize) implements ValueType {
        @Override
        public Optional<ValueType> match(Setting value, ServerVersion version) {
            return value instanceof Setting.Sequence list && list.items().size() >= minSize
                    ? Optional.of(this)
                    : Optional.empty();
        }

        @Override
        public String describe(ServerVersion version) {
            return minSize == 0 ? "a list" : "a list that is not empty";
        }
    }

    /** A type whose values are blocks. */
    sealed interface Mapping extends ValueType {
        @Override
        default Optional<ValueType> match(Setting value, ServerVersion version) {
            return value instanceof Setting.Block ? Optional.of(this) : Optional.empty();
        }

        @Override
        default String describe(ServerVersion version) {
            return "a mapping";
        }
    }

    /** A block with arbitrary keys, whose values have one type. */
    record MapOf(ValueType values) implements Mapping {}

    /** A block whose settings {@link KnownSettings} lists under this name. */
    record Block(String name) implements Mapping {}

    /** A choice between types. */
    record OneOf(List<Alternative> alternatives) implements ValueType {
        @Override
        public Optional<ValueType> match(Setting value, ServerVersion version) {
            return typesOf(version)
                    .flatMap(type -> type.match(value, version).stream())
                    .findFirst();
        }

        @Override
        public String describe(ServerVersion version) {
            return typesOf(version)
                    .map(type -> type.describe(version))
                    .distinct()
                    .collect(Collectors.joining(", or "));
        }

        private Stream<ValueType> typesOf(ServerVersion version) {
            return alternatives.stream()
                    .filter(alternative -> alternative.isAcceptedBy(version))
                    .map(Alternative::type);
        }
    }

    /**
     * One type of a choice.
     *
     * @param since the first version that accepts it; null if the oldest does
     * @param until the first later version that refuses it; null if none does
     */
    record Alternative(
            ValueType type,
            @Nullable ServerVersion since,
            @Nullable ServerVersion until) {
        boolean isAcceptedBy(ServerVersion version) {
            return (since == null || since.compareTo(version) <= 0) && (until == null || version.compareTo(until) < 0);
        }
    }
}

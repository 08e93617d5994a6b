package io.stretchc.language.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The value of a free-form nats-server setting, as written under {@code extra} in the topology. */
public sealed interface Setting {
    /** Returns the items of a list, or else this value alone. */
    default List<Setting> asList() {
        return this instanceof Sequence list ? list.items() : List.of(this);
    }

    /** A string. */
    record Text(String value) implements Setting {}

    /** A number or boolean, exactly as written. */
    record Literal(String value) implements Setting {
        public static final Literal TRUE = new Literal("true");
    }

    /** A reference to an environment variable of the server, which keeps secrets out of the topology. */
    record Variable(String name) implements Setting {}

    /** A list. */
    record Sequence(List<Setting> items) implements Setting {}

    /** A block of named settings, in the order of the topology. */
    record Block(List<Entry> entries) implements Setting {
        public static final Block EMPTY = new Block(List.of());

        /** Returns a block with one setting. */
        public static Block of(String name, Setting value) {
            return new Block(List.of(new Entry(name, value)));
        }

        /** Returns the setting with this name, or null. Like nats-server, it ignores case. */
        public @Nullable Setting get(String name) {
            for (Entry entry : entries) {
                if (entry.name().equalsIgnoreCase(name)) {
                    return entry.value();
                }
            }
            return null;
        }

        /** Returns the nested block with this name, or an empty one. */
        public Block block(String name) {
            return get(name) instanceof Block block ? block : EMPTY;
        }

        /** Returns the setting with this name, if it is a string. */
        public Optional<String> text(String name) {
            return get(name) instanceof Text text ? Optional.of(text.value()) : Optional.empty();
        }

        /** Returns the first of the settings with these names that is a whole number. */
        public OptionalLong integer(String... names) {
            return Stream.of(names)
                    .map(this::get)
                    .flatMap(value -> value instanceof Literal literal ? Stream.of(literal.value()) : Stream.empty())
                    .filter(text -> text.matches("-?[0-9]{1,18}"))
                    .mapToLong(Long::parseLong)
                    .findFirst();
        }

        /** Returns the setting with this name {@linkplain Setting#asList as a list}, which is empty if it is missing. */
        public List<Setting> list(String name) {
            Setting value = get(name);
            return value == null ? List.of() : value.asList();
        }

        /** Returns the strings in {@link #list}. */
        public List<String> texts(String name) {
            return itemsOfType(name, Text.class).map(Text::value).toList();
        }

        /** Returns the blocks in {@link #list}. */
        public List<Block> blocks(String name) {
            return itemsOfType(name, Block.class).toList();
        }

        private <T> Stream<T> itemsOfType(String name, Class<T> type) {
            return list(name).stream().filter(type::isInstance).map(type::cast);
        }

        /** Returns this block without the settings that have these names, which are in lower case. */
        public Block without(List<String> names) {
            return new Block(entries.stream()
                    .filter(entry -> !names.contains(entry.name().toLowerCase(Locale.ROOT)))
                    .toList());
        }

        /** Merges this block over another. Nested blocks on both sides are merged; otherwise this side wins. */
        public Block mergeOver(Block base) {
            var merged = new ArrayList<Entry>();
            for (Entry inherited : base.entries) {
                Setting own = get(inherited.name());
                if (own == null) {
                    merged.add(inherited);
                } else if (own instanceof Block ownBlock && inherited.value() instanceof Block inheritedBlock) {
                    merged.add(new Entry(inherited.name(), ownBlock.mergeOver(inheritedBlock)));
                } else {
                    merged.add(new Entry(inherited.name(), own));
                }
            }
            entries.stream().filter(entry -> base.get(entry.name()) == null).forEach(merged::add);
            return new Block(merged);
        }
    }

    /** An entry of a block. */
    record Entry(String name, Setting value) {
        private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]{0,63}");

        /** Blocks whose keys the user chooses, such as subjects or HTTP headers. */
        private static final Set<String> BLOCKS_WITH_USER_KEYS =
                Set.of("mappings", "maps", "server_metadata", "headers");

        /** Returns whether the name could be that of a setting, and so needs no quotes. */
        public boolean hasPlainName() {
            return PLAIN_NAME.matcher(name).matches();
        }

        /** Returns whether the keys of the block with this name are text of the user's choice, and not settings. */
        public static boolean hasUserKeys(String name) {
            return BLOCKS_WITH_USER_KEYS.contains(name.toLowerCase(Locale.ROOT));
        }
    }
}

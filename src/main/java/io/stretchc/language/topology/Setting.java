package io.stretchc.language.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A free-form setting of nats-server, as the author of the topology wrote it. */
public sealed interface Setting {
    /** A text. */
    record Text(String value) implements Setting {}

    /** A number or boolean, exactly as written. */
    record Literal(String value) implements Setting {}

    /** A reference to an environment variable of the server; the way to give a secret. */
    record Variable(String name) implements Setting {}

    /** A list. */
    record Many(List<Setting> items) implements Setting {}

    /** A block of named settings in the order of the topology. */
    record Block(List<Named> entries) implements Setting {
        /** No settings. */
        public static final Block EMPTY = new Block(List.of());

        /**
         * The setting with this name, or null. Case does not matter, since nats-server compares names in lower case.
         */
        public @Nullable Setting get(String name) {
            for (Named n : entries) {
                if (n.name().equalsIgnoreCase(name)) {
                    return n.value();
                }
            }
            return null;
        }

        /** The block with this name; an empty one if there is none. */
        public Block block(String name) {
            return get(name) instanceof Block block ? block : EMPTY;
        }

        /** This block merged over another: blocks present on both sides are merged, other settings are replaced. */
        public Block over(Block base) {
            var merged = new java.util.ArrayList<Named>();
            for (Named n : base.entries) {
                Setting mine = get(n.name());
                if (mine instanceof Block a && n.value() instanceof Block b) {
                    merged.add(new Named(n.name(), a.over(b)));
                } else {
                    merged.add(mine == null ? n : new Named(n.name(), mine));
                }
            }
            entries.stream().filter(n -> base.get(n.name()) == null).forEach(merged::add);
            return new Block(merged);
        }
    }

    /** A name with its value. */
    record Named(String name, Setting value) {}
}

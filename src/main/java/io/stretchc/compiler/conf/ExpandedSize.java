package io.stretchc.compiler.conf;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * The size of a parsed value, in which a variable or an included file counts each time that it is used. The parser
 * shares such values, but whatever reads its result visits every use.
 */
record ExpandedSize(long values, long characters, int depth) {
    static final ExpandedSize NONE = new ExpandedSize(0, 0, 0);

    ExpandedSize plus(ExpandedSize other) {
        return new ExpandedSize(values + other.values, characters + other.characters, Math.max(depth, other.depth));
    }

    /** Measures values, and visits each block and list only once. */
    static final class Meter {
        private final IdentityHashMap<Object, ExpandedSize> measured = new IdentityHashMap<>();

        ExpandedSize measure(Object value) {
            if (!(value instanceof ConfBlock) && !(value instanceof List)) {
                return new ExpandedSize(1, value.toString().length(), 0);
            }
            ExpandedSize size = measured.get(value);
            if (size == null) {
                ExpandedSize content = measureContent(value);
                size = new ExpandedSize(content.values + 1, content.characters, content.depth + 1);
                measured.put(value, size);
            }
            return size;
        }

        private ExpandedSize measureContent(Object container) {
            ExpandedSize sum = NONE;
            if (container instanceof ConfBlock block) {
                for (Map.Entry<String, Object> setting : block.entrySet()) {
                    sum = sum.plus(new ExpandedSize(0, setting.getKey().length(), 0))
                            .plus(measure(setting.getValue()));
                }
            } else {
                for (Object item : (List<?>) container) {
                    sum = sum.plus(measure(item));
                }
            }
            return sum;
        }
    }
}

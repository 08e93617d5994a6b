package io.stretchc.language.diag;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The way from the root of a document to one of its values: keys and indices. Rules name a value by its path, and
 * the document finds its position, so the model itself holds no positions.
 */
public record Path(@Nullable Path parent, String segment, boolean ofKey) {
    /** The document itself. */
    public static final Path ROOT = new Path(null, "", false);

    /** The value under a key of this mapping. */
    public Path child(String key) {
        return new Path(this, key, false);
    }

    /** The value at this index, counted from 0, of this sequence. */
    public Path at(int index) {
        return new Path(this, Integer.toString(index), false);
    }

    /** Visits the entries of the list at this path, each with its own path. */
    public <T> void each(List<T> entries, BiConsumer<T, Path> visitor) {
        for (int i = 0; i < entries.size(); i++) {
            visitor.accept(entries.get(i), at(i));
        }
    }

    /** The key of this value instead of the value: the place to point at when the key itself is wrong. */
    public Path key() {
        return new Path(parent, segment, true);
    }

    /** The segments from the root down. */
    public List<String> segments() {
        var result = new ArrayList<String>();
        for (Path p = this; p.parent != null; p = p.parent) {
            result.add(p.segment);
        }
        Collections.reverse(result);
        return result;
    }

    /** The path as a JSON pointer (RFC 6901). */
    @Override
    public String toString() {
        var text = new StringBuilder();
        for (String s : segments()) {
            text.append('/').append(s.replace("~", "~0").replace("/", "~1"));
        }
        return text.toString();
    }
}

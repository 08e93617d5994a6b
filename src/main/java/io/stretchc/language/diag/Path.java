package io.stretchc.language.diag;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys and indices that lead from the root of a document to one of its values. Rules refer to values by path, and
 * the document resolves a path to a position, so the model needs no positions.
 *
 * @param pointsAtKey whether the path points at the key of the entry instead of its value
 */
public record Path(@Nullable Path parent, String segment, boolean pointsAtKey) {
    public static final Path ROOT = new Path(null, "", /* pointsAtKey= */ false);

    public Path child(String key) {
        return new Path(this, key, /* pointsAtKey= */ false);
    }

    /** Returns the path of a list item, counted from 0. */
    public Path at(int index) {
        return new Path(this, Integer.toString(index), /* pointsAtKey= */ false);
    }

    /** Visits the items of the list at this path, each with its own path. */
    public <T> void forEachItem(List<T> items, BiConsumer<T, Path> visitor) {
        for (int i = 0; i < items.size(); i++) {
            visitor.accept(items.get(i), at(i));
        }
    }

    /** Returns a path that points at the key instead of the value, for reporting a wrong key. */
    public Path key() {
        return new Path(parent, segment, /* pointsAtKey= */ true);
    }

    /** Returns the segments, starting at the root. */
    public List<String> segments() {
        var segments = new ArrayList<String>();
        for (Path path = this; path.parent != null; path = path.parent) {
            segments.add(path.segment);
        }
        Collections.reverse(segments);
        return segments;
    }

    /** Formats the path as a JSON pointer (RFC 6901). */
    @Override
    public String toString() {
        var text = new StringBuilder();
        for (String name : segments()) {
            text.append('/').append(name.replace("~", "~0").replace("/", "~1"));
        }
        return text.toString();
    }
}

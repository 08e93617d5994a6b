package io.stretchc.compiler.resolve;

import io.stretchc.language.diag.Path;
import java.util.List;
import java.util.TreeSet;

/**
 * The paths of a topology that have schema errors. Rules skip what depends on them, so that an error is reported once
 * and not again for each of its consequences.
 */
public final class Doubts {
    /** Each ends with a slash, so that a prefix matches complete segments only. */
    private final TreeSet<String> invalidPaths = new TreeSet<>();

    Doubts(List<Path> paths) {
        paths.forEach(p -> invalidPaths.add(p + "/"));
    }

    /** Returns whether there is an error at this path, below it, or in the defaults that apply to it. */
    public boolean affects(Path path) {
        if (invalidPaths.isEmpty()) {
            return false;
        }
        if (hasErrorWithPrefix("/defaults/") || hasErrorWithPrefix(path + "/")) {
            return true;
        }
        for (Path ancestor = path.parent();
                ancestor != null && ancestor.parent() != null;
                ancestor = ancestor.parent()) {
            if (hasErrorWithPrefix(ancestor.child("defaults") + "/")) {
                return true;
            }
        }
        return false;
    }

    public boolean isEmpty() {
        return invalidPaths.isEmpty();
    }

    public boolean hasErrorAt(Path path) {
        return !invalidPaths.isEmpty() && invalidPaths.contains(path + "/");
    }

    /** Returns whether there is an error at this path or below it. */
    public boolean hasErrorWithin(Path path) {
        return hasErrorWithPrefix(path + "/");
    }

    /** Returns whether the entries of a list are unreliable: the list, an entry, or a key of an entry has an error. */
    public boolean affectsEntries(Path list) {
        return hasErrorWithinLevels(2, list);
    }

    /** Returns whether the keys of a mapping are unreliable: the mapping or one of its direct values has an error. */
    public boolean affectsKeys(Path mapping) {
        return hasErrorWithinLevels(1, mapping);
    }

    private boolean hasErrorWithinLevels(int levels, Path path) {
        String prefix = path + "/";
        int deepest = path.segments().size() + levels;
        return invalidPaths.tailSet(prefix).stream()
                .takeWhile(p -> p.startsWith(prefix))
                .anyMatch(p -> p.chars().filter(c -> c == '/').count() - 1 <= deepest);
    }

    private boolean hasErrorWithPrefix(String prefix) {
        String next = invalidPaths.ceiling(prefix);
        return next != null && next.startsWith(prefix);
    }
}

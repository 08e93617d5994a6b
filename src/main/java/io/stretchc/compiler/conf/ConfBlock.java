package io.stretchc.compiler.conf;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A block of a nats-server configuration: its settings, sorted by name, and where each is written. Values are {@link
 * String}, {@link Long}, {@link Double}, {@link Boolean}, {@link UnresolvedVariable}, lists and blocks. Locations do not affect
 * equality.
 */
public final class ConfBlock extends TreeMap<String, Object> {
    private final Map<String, Location> locations = new HashMap<>();
    private final Set<String> referencedNames = new HashSet<>();

    /**
     * Where a setting is written.
     *
     * @param variable the variable that gives its value; null if the value is written directly
     * @param fromEnvironment whether that variable comes from the environment, and not from another setting
     */
    public record Location(String file, int line, @Nullable String variable, boolean fromEnvironment) {
        @Override
        public String toString() {
            String withoutParentSteps = file.replaceAll("(?<=^|/)(?!\\.\\.?/)[^/]+/\\.\\./", "");
            return withoutParentSteps + ":" + line;
        }
    }

    /** A value that only the server knows: an environment variable that is not set here. */
    public record UnresolvedVariable(String variable) {
        @Override
        public String toString() {
            return "$" + variable;
        }
    }

    /** Adds a setting, or replaces the one with this name, as nats-server does. */
    public void put(String name, Object value, @Nullable Location location) {
        put(name, value);
        if (location != null) {
            locations.put(name, location);
        }
    }

    /** Returns a copy in which one setting has another value. */
    public ConfBlock with(String name, Object value) {
        var copy = new ConfBlock();
        forEach((key, existing) -> copy.put(key, existing, location(key)));
        copy.put(name, value, null);
        return copy;
    }

    /** Records that another setting uses this one as a variable. */
    void markReferenced(String name) {
        referencedNames.add(name);
    }

    /**
     * Returns whether another setting uses this one as a variable. nats-server then accepts it even if its name is
     * unknown.
     */
    boolean isReferenced(String name) {
        return referencedNames.contains(name);
    }

    /** Returns the location of a setting, or null if it is absent or was not read from a file. */
    public @Nullable Location location(String name) {
        return locations.get(name);
    }

    /**
     * Returns the location of a nested setting, or else of the innermost enclosing block that has one.
     *
     * @param path the names that lead to the setting, joined by dots; a list item is named after its user or account
     */
    public @Nullable Location findLocation(String path) {
        for (Map.Entry<String, Object> entry : entrySet()) {
            Location found = findLocationUnder(path, entry.getKey(), entry.getKey(), entry.getValue());
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /**
     * Searches one setting, which the path calls {@code name}; returns null if the path does not start with that name.
     */
    private @Nullable Location findLocationUnder(String path, String name, String setting, Object value) {
        if (!(path + ".").startsWith(name + ".")) {
            return null;
        }
        Location inside = path.equals(name) ? null : findLocationInside(value, path.substring(name.length() + 1));
        return inside == null ? locations.get(setting) : inside;
    }

    private static @Nullable Location findLocationInside(Object value, String path) {
        if (value instanceof ConfBlock block) {
            return block.findLocation(path);
        }
        if (value instanceof List<?> list) {
            for (Object item : list) {
                if (item instanceof ConfBlock block) {
                    for (Map.Entry<String, Object> entry : block.entrySet()) {
                        Location found =
                                block.findLocationUnder(path, entry.getValue().toString(), entry.getKey(), block);
                        if (found != null) {
                            return found;
                        }
                    }
                }
            }
        }
        return null;
    }

    /** Receives each setting and each list item, with its enclosing block and the name of the setting. */
    public interface Visitor {
        void accept(ConfBlock parent, String name, Object value);
    }

    /** Visits all settings and list items recursively. */
    public void visit(Visitor visitor) {
        forEach((name, value) -> visit(name, value, visitor));
    }

    private void visit(String name, Object value, Visitor visitor) {
        visitor.accept(this, name, value);
        if (value instanceof ConfBlock block) {
            block.visit(visitor);
        } else if (value instanceof List<?> list) {
            list.forEach(item -> visit(name, item, visitor));
        }
    }
    /** Returns the block with this name, or an empty one. */
    public ConfBlock block(String name) {
        return get(name) instanceof ConfBlock block ? block : new ConfBlock();
    }

    /** Returns the list with this name, or an empty one. */
    public List<?> list(String name) {
        return get(name) instanceof List<?> list ? list : List.of();
    }

    /** Returns the string with this name, or null. */
    public @Nullable String text(String name) {
        return get(name) instanceof String text ? text : null;
    }
}

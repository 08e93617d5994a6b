package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The place of a setting in a configuration, under which {@link ChangeEffects} lists it.
 *
 * @param path the canonical names that lead to it, with {@code *} for an item of a list and for a name that a user
 *     chose, such as {@code accounts.*.users.*.password}
 * @param type the type of its value; null if {@link KnownSettings} does not list it
 */
public record SettingKey(String path, @Nullable ValueType type) {
    /** The whole configuration. */
    public static final SettingKey ROOT = new SettingKey("", new ValueType.Block(KnownSettings.TOP));

    /** A {@code tls} block. Those within a remote gateway have the same settings, but are not listed. */
    public static final SettingKey TLS = ROOT.child("tls");

    private static final String ANY = "*";
    private static final String ACCOUNTS = "accounts";

    /** Returns the paths of all settings that a version has. */
    public static SortedSet<String> all(ServerVersion version) {
        var paths = new TreeSet<String>();
        ROOT.addChildren(version, paths);
        return paths;
    }

    private void addChildren(ServerVersion version, SortedSet<String> paths) {
        Stream<SettingKey> named = block().stream()
                .flatMap(block -> KnownSettings.names(block, version).stream())
                .filter(name -> !name.equals(ANY))
                .map(this::child);
        Stream.of(named, entry().stream(), item().stream())
                .flatMap(keys -> keys)
                .filter(key -> paths.add(key.path))
                .forEach(key -> key.addChildren(version, paths));
    }

    /** Returns the key of a setting within this block, which may be written in any case or as a synonym. */
    public SettingKey child(String written) {
        String name = written.toLowerCase(Locale.ROOT);
        String block = block().orElse(null);
        if (block == null) {
            return entry().orElseGet(() -> below(name, null));
        }
        if (path.isEmpty() && name.equals(ACCOUNTS)) {
            return below(name, new ValueType.MapOf(new ValueType.Block("account")));
        }
        return below(
                KnownSettings.canonicalName(block, name),
                KnownSettings.typeOf(block, name).orElse(null));
    }

    /** Returns whether a version accepts a value here. The items of a list or block are not checked. */
    public boolean accepts(Setting value, ServerVersion version) {
        return type != null && type.match(value, version).isPresent();
    }

    /** Returns whether a string is a duration here. */
    public boolean isDuration() {
        return types().stream().anyMatch(ValueType.Duration.class::isInstance);
    }

    /** Returns whether this is a list of durations. */
    public boolean isListOfDurations() {
        return alternatives(ValueType.ListOf.class)
                .flatMap(list -> flatten(list.items()))
                .anyMatch(ValueType.Duration.class::isInstance);
    }

    /** Returns whether this is a block whose names users choose, so that none of them is a setting. */
    public boolean hasUserKeys() {
        return entry().isPresent();
    }

    /** Returns the types that its value can have in any version; none if it is not listed. */
    public List<ValueType> types() {
        return Stream.ofNullable(type).flatMap(SettingKey::flatten).toList();
    }

    /** Returns the key of the items of this list; empty unless they are blocks. */
    public Optional<SettingKey> item() {
        return alternatives(ValueType.ListOf.class)
                .flatMap(list -> flatten(list.items()))
                .filter(ValueType.Mapping.class::isInstance)
                .findFirst()
                .map(items -> below(ANY, items));
    }

    /** Returns the key of the entries of a block whose names users choose. A list of such blocks has unlisted settings. */
    private Optional<SettingKey> entry() {
        return alternatives(ValueType.MapOf.class)
                .filter(map -> !path.endsWith(ANY))
                .findFirst()
                .map(map -> below(ANY, map.values()));
    }

    private Optional<String> block() {
        return alternatives(ValueType.Block.class).map(ValueType.Block::name).findFirst();
    }

    private <T extends ValueType> Stream<T> alternatives(Class<T> kind) {
        return Stream.ofNullable(type)
                .flatMap(SettingKey::flatten)
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    private SettingKey below(String name, @Nullable ValueType inner) {
        return new SettingKey(path.isEmpty() ? name : path + "." + name, inner);
    }

    private static Stream<ValueType> flatten(ValueType type) {
        return type instanceof ValueType.OneOf choice
                ? choice.alternatives().stream().flatMap(alternative -> flatten(alternative.type()))
                : Stream.of(type);
    }
}

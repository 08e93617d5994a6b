package io.stretchc.compiler.compile;

import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.platform.text.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares compiled configurations setting by setting. Comments, order and layout do not count. Variables and included
 * files other than {@code accounts.conf} are compared by their names, since only the server knows what they contain.
 */
public final class SettingChanges {
    /** The settings that identify a block within a list, in order of precedence. */
    public static final List<String> IDENTITY_KEYS = List.of("user", "nkey", "name", "account");

    private final List<SettingChange> changes = new ArrayList<>();

    private SettingChanges() {}

    /**
     * Parses a compiled configuration, leaving its environment variables unresolved, and out its fingerprints.
     *
     * @param server the text of the configuration
     * @param accounts the text that it includes as {@code accounts.conf}
     */
    public static ConfBlock read(String server, String accounts) {
        try {
            ConfBlock settings =
                    ConfReader.forCompiled(accounts, variable -> null).read("", server);
            Fingerprints.NONE.restrict(settings);
            return settings;
        } catch (ConfException e) {
            throw new IllegalArgumentException("not a compiled configuration", e);
        }
    }

    /** Returns the unresolved environment variables of a configuration. */
    public static SortedSet<String> environmentVariables(ConfBlock configuration) {
        var variables = new TreeSet<String>();
        configuration.visit((parent, name, value) -> {
            if (value instanceof UnresolvedVariable unset) {
                variables.add(unset.variable());
            }
        });
        return variables;
    }

    /** Returns the differences, ordered by setting. */
    public static List<SettingChange> between(ConfBlock before, ConfBlock after) {
        var comparison = new SettingChanges();
        comparison.compareBlocks(before, after, "", "");
        return comparison.changes;
    }

    /**
     * Returns the differences without those that mean the same to nats-server, such as a synonym, another unit or an
     * explicit default. The remaining ones keep the names and values that the configurations have.
     */
    public static List<SettingChange> betweenMeanings(ConfBlock before, ConfBlock after) {
        List<SettingChange> written = between(before, after);
        if (written.isEmpty()) {
            return written;
        }
        List<SettingChange> meant = between(ConfNormalizer.normalize(before), ConfNormalizer.normalize(after));
        Predicate<SettingChange> isWritten = overlapsAnyOf(written);
        // Normalizing may rename a setting, and then it is unclear which written change stands for it.
        return meant.stream().allMatch(isWritten)
                ? written.stream().filter(overlapsAnyOf(meant)).toList()
                : written;
    }

    /** Returns a test for whether a change is of one of these settings, of a part of one, or of a block around one. */
    private static Predicate<SettingChange> overlapsAnyOf(List<SettingChange> changes) {
        Set<String> names = changes.stream().map(SettingChange::name).collect(Collectors.toCollection(TreeSet::new));
        Set<String> blocks = names.stream()
                .flatMap(SettingChanges::withEnclosingBlocks)
                .collect(Collectors.toCollection(TreeSet::new));
        return change -> blocks.contains(change.name())
                || withEnclosingBlocks(change.name()).anyMatch(names::contains);
    }

    private static Stream<String> withEnclosingBlocks(String name) {
        return Stream.iterate(
                name, part -> !part.isEmpty(), part -> part.substring(0, Math.max(0, part.lastIndexOf('.'))));
    }

    private void compareBlocks(Map<?, ?> before, Map<?, ?> after, String name, String kind) {
        var keys = new TreeSet<String>();
        before.keySet().forEach(k -> keys.add(k.toString()));
        after.keySet().forEach(k -> keys.add(k.toString()));
        for (String key : keys) {
            boolean namedByUser = kind.equals("accounts.") || kind.endsWith("mappings.");
            compareValues(before.get(key), after.get(key), name + key, kind + (namedByUser ? "*" : key));
        }
    }

    private void compareValues(@Nullable Object before, @Nullable Object after, String name, String kind) {
        if (before == null || after == null) {
            changes.add(new SettingChange(
                    name,
                    kind,
                    before == null ? How.ADDED : How.REMOVED,
                    displayText(before, name),
                    displayText(after, name)));
        } else if (before.equals(after)) {
            return;
        } else if (before instanceof Map<?, ?> oldValue && after instanceof Map<?, ?> newValue) {
            compareBlocks(oldValue, newValue, name + ".", kind + ".");
        } else if (before instanceof List<?> oldList && after instanceof List<?> newList) {
            compareLists(oldList, newList, name, kind);
        } else {
            How how = How.CHANGED;
            if (before instanceof Long oldNumber && after instanceof Long newNumber) {
                how = newNumber > oldNumber ? How.RAISED : How.LOWERED;
            }
            changes.add(new SettingChange(name, kind, how, displayText(before, name), displayText(after, name)));
        }
    }

    private void compareLists(List<?> before, List<?> after, String name, String kind) {
        Map<String, Object> oldItems = indexByIdentity(before);
        Map<String, Object> newItems = indexByIdentity(after);
        if (oldItems != null && newItems != null) {
            var keys = new TreeSet<>(oldItems.keySet());
            keys.addAll(newItems.keySet());
            keys.forEach(k -> compareValues(oldItems.get(k), newItems.get(k), name + "." + k, kind + ".*"));
            return;
        }
        changes.add(new SettingChange(name, kind, How.CHANGED, itemsOnlyIn(before, after), itemsOnlyIn(after, before)));
    }

    /** Indexes a list of blocks by their identity; returns null if an item is not a block or has no unique identity. */
    private static @Nullable Map<String, Object> indexByIdentity(List<?> items) {
        var map = new TreeMap<String, Object>();
        for (Object item : items) {
            if (!(item instanceof Map<?, ?> block)) {
                return null;
            }
            Object identity = IDENTITY_KEYS.stream()
                    .map(block::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
            if (identity == null || map.put(identity.toString(), block) != null) {
                return null;
            }
        }
        return map;
    }

    private static String itemsOnlyIn(List<?> items, List<?> others) {
        return items.stream()
                .filter(i -> !others.contains(i))
                .map(i -> displayText(i instanceof Map<?, ?> block ? summarize(block) : i, ""))
                .collect(Collectors.joining(", "));
    }

    /** Of the blocks in a list, only imports, exports and certificates have a text to show. */
    private static @Nullable Object summarize(Map<?, ?> block) {
        String type = block.containsKey("stream") ? "stream" : "service";
        Object shared = block.get(type);
        if (shared instanceof Map<?, ?> imported) {
            String renaming = block.containsKey("to") ? " as " + block.get("to") : "";
            return type + " " + imported.get("subject") + " of " + imported.get("account") + renaming;
        }
        if (shared != null) {
            return type + " " + shared + (block.containsKey("accounts") ? " for " + block.get("accounts") : "");
        }
        return block.get("cert_file");
    }

    private static String displayText(@Nullable Object value, String name) {
        if (value == null || value instanceof Map) {
            return "";
        }
        if (Secrets.isSecretKey(name.substring(name.lastIndexOf('.') + 1))
                || Secrets.looksLikeSecret(value.toString())) {
            return "(not shown)";
        }
        return value instanceof List<?> list ? itemsOnlyIn(list, List.of()) : value.toString();
    }
}

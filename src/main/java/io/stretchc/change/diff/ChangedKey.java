package io.stretchc.change.diff;

import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ReloadTable;
import io.stretchc.release.SettingKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A setting that differs between two configurations, at any depth: a new block counts, and so does each setting in it.
 *
 * @param name its path as the configurations have it
 * @param key the path of its {@link SettingKey}
 */
public record ChangedKey(String name, String key, How how) {
    /** Returns the differences, each block before its settings. */
    public static List<ChangedKey> between(ConfBlock before, ConfBlock after) {
        var found = new ArrayList<ChangedKey>();
        compare(before, after, "", SettingKey.ROOT, found);
        return found;
    }

    /** Returns why a server cannot reload this key; empty if it can, or if only the block around it was measured. */
    public Optional<ReloadTable.Verdict> findRestartVerdict(ReloadTable table, @Nullable ServerVersion version) {
        return Optional.of(table.verdict(key, how.word(), version))
                .filter(verdict -> table.isMeasured(key, how.word()) && !verdict.isReloadable());
    }

    /** Returns whether this is the named setting, or a part of it. */
    boolean isWithin(String setting) {
        return name.equals(setting) || name.startsWith(setting + ".");
    }

    private static void compare(
            @Nullable Object before, @Nullable Object after, String name, SettingKey key, List<ChangedKey> found) {
        if (Objects.equals(before, after)) {
            return;
        }
        Map<String, Object> oldParts = partsOf(before, key);
        Map<String, Object> newParts = partsOf(after, key);
        if (oldParts == null || newParts == null) {
            found.add(new ChangedKey(name, key.path(), how(before, after)));
        }
        Map<String, Object> old = Objects.requireNonNullElse(oldParts, Map.of());
        Map<String, Object> now = Objects.requireNonNullElse(newParts, Map.of());
        var parts = new TreeSet<>(old.keySet());
        parts.addAll(now.keySet());
        for (String part : parts) {
            Object owner = now.containsKey(part) ? after : before;
            SettingKey inner = owner instanceof List<?> ? key.item().orElseThrow() : key.child(part);
            compare(old.get(part), now.get(part), name.isEmpty() ? part : name + "." + part, inner, found);
        }
    }

    /** Returns the settings of a block, or the blocks in a list by their identity or position; null for other values. */
    private static @Nullable Map<String, Object> partsOf(@Nullable Object value, SettingKey key) {
        if (value instanceof ConfBlock block) {
            return key.types().isEmpty() ? null : block;
        }
        if (!(value instanceof List<?> list) || key.item().isEmpty()) {
            return null;
        }
        var items = new LinkedHashMap<String, Object>();
        for (Object item : list) {
            if (!(item instanceof ConfBlock block)) {
                return null;
            }
            String position = String.valueOf(items.size());
            String identity = SettingChanges.IDENTITY_KEYS.stream()
                    .filter(block::containsKey)
                    .map(setting -> String.valueOf(block.get(setting)))
                    .findFirst()
                    .orElse(position);
            items.put(items.containsKey(identity) ? identity + "." + position : identity, block);
        }
        return items;
    }

    /** Returns how a value differs from another; null stands for an absent one. */
    public static How how(@Nullable Object before, @Nullable Object after) {
        if (before == null || after == null) {
            return before == null ? How.ADDED : How.REMOVED;
        }
        if (before instanceof Long old && after instanceof Long now) {
            return now > old ? How.RAISED : How.LOWERED;
        }
        return How.CHANGED;
    }
}

package io.stretchc.compiler.compile;

import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Unset;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.language.diag.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares compiled configurations setting by setting. Comments, order and layout do not count. Variables and included
 * files other than {@code accounts.conf} are compared by their names, since only the server knows what they contain.
 */
public final class SettingChanges {
    /** The settings that tell the blocks of a list apart. */
    public static final List<String> IDENTITIES = List.of("user", "nkey", "name", "account");

    private final List<SettingChange> found = new ArrayList<>();

    private SettingChanges() {}

    /**
     * Reads a configuration.
     *
     * @param server text of the configuration
     * @param accounts text that it includes as {@code accounts.conf}
     */
    public static ConfBlock read(String server, String accounts) {
        try {
            return ConfReader.compiled(accounts, variable -> null).read("", server);
        } catch (ConfException e) {
            throw new IllegalArgumentException("not a compiled configuration", e);
        }
    }

    /** The environment variables that a configuration takes values from. */
    public static SortedSet<String> variables(ConfBlock configuration) {
        var variables = new TreeSet<String>();
        configuration.visit((around, name, value) -> {
            if (value instanceof Unset unset) {
                variables.add(unset.variable());
            }
        });
        return variables;
    }

    /** The differences, ordered by name. */
    public static List<SettingChange> between(ConfBlock before, ConfBlock after) {
        var changes = new SettingChanges();
        changes.blocks(before, after, "", "");
        return changes.found;
    }

    private void blocks(Map<?, ?> before, Map<?, ?> after, String name, String kind) {
        var keys = new TreeSet<String>();
        before.keySet().forEach(k -> keys.add(k.toString()));
        after.keySet().forEach(k -> keys.add(k.toString()));
        for (String key : keys) {
            value(
                    before.get(key),
                    after.get(key),
                    name + key,
                    kind + (kind.equals("accounts.") || kind.endsWith("mappings.") ? "*" : key));
        }
    }

    private void value(@Nullable Object before, @Nullable Object after, String name, String kind) {
        if (before == null || after == null) {
            found.add(new SettingChange(
                    name, kind, before == null ? How.ADDED : How.REMOVED, text(before, name), text(after, name)));
        } else if (before.equals(after)) {
            return;
        } else if (before instanceof Map<?, ?> a && after instanceof Map<?, ?> b) {
            blocks(a, b, name + ".", kind + ".");
        } else if (before instanceof List<?> a && after instanceof List<?> b) {
            lists(a, b, name, kind);
        } else {
            How how = How.CHANGED;
            if (before instanceof Long a && after instanceof Long b) {
                how = b > a ? How.RAISED : How.LOWERED;
            }
            found.add(new SettingChange(name, kind, how, text(before, name), text(after, name)));
        }
    }

    private void lists(List<?> before, List<?> after, String name, String kind) {
        Map<String, Object> a = byIdentity(before);
        Map<String, Object> b = byIdentity(after);
        if (a != null && b != null) {
            var keys = new TreeSet<>(a.keySet());
            keys.addAll(b.keySet());
            keys.forEach(k -> value(a.get(k), b.get(k), name + "." + k, kind + ".*"));
            return;
        }
        found.add(new SettingChange(name, kind, How.CHANGED, without(before, after), without(after, before)));
    }

    /** The items of a list of blocks by what identifies them; null if they are no blocks, or two are alike in that. */
    private static @Nullable Map<String, Object> byIdentity(List<?> items) {
        var map = new TreeMap<String, Object>();
        for (Object item : items) {
            if (!(item instanceof Map<?, ?> block)) {
                return null;
            }
            Object identity = IDENTITIES.stream()
                    .map(block::get)
                    .filter(java.util.Objects::nonNull)
                    .findFirst()
                    .orElse(null);
            if (identity == null || map.put(identity.toString(), block) != null) {
                return null;
            }
        }
        return map;
    }

    private static String without(List<?> items, List<?> others) {
        return items.stream()
                .filter(i -> !others.contains(i))
                .map(i -> text(i, ""))
                .collect(Collectors.joining(", "));
    }

    private static String text(@Nullable Object value, String name) {
        if (value == null || value instanceof Map) {
            return "";
        }
        if (Secrets.namesSecret(name.substring(name.lastIndexOf('.') + 1)) || Secrets.looksSecret(value.toString())) {
            return "(not shown)";
        }
        return value instanceof List<?> list ? without(list, List.of()) : value.toString();
    }
}

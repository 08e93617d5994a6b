package io.stretchc.change.diff;

import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.topology.AccountName;
import io.stretchc.platform.text.Secrets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the permissions, exports and imports in two compiled {@code accounts.conf}. Removed users and accounts are
 * left out, because a rule that goes with them would read like a lifted restriction.
 */
public final class PermissionComparison {
    private static final String USER_PERMISSIONS = "permissions";
    private static final String DEFAULT_PERMISSIONS = "default_permissions";
    private static final Set<String> ACCOUNT_RULES = Set.of(DEFAULT_PERMISSIONS, "exports", "imports");

    private final List<PermissionChange> changes = new ArrayList<>();

    private PermissionComparison() {}

    static List<PermissionChange> between(ConfBlock before, ConfBlock after) {
        var comparison = new PermissionComparison();
        ConfBlock accounts = after.block("accounts");
        for (String name : accounts.keySet()) {
            comparison.compareAccount(name, before.block("accounts").block(name), accounts.block(name));
        }
        comparison.compareAccount(
                AccountName.GLOBAL.text(), before.block("authorization"), after.block("authorization"));
        return comparison.changes;
    }

    /** Returns whether a changed setting of the accounts is one of the rules that this class compares. */
    public static boolean covers(SettingChange change) {
        List<String> keys = List.of(change.kind().split("\\.", -1));
        return keys.contains(USER_PERMISSIONS) || !Collections.disjoint(keys, ACCOUNT_RULES);
    }

    private void compareAccount(String account, ConfBlock before, ConfBlock after) {
        compareRules(account, null, accountRules(before), accountRules(after));
        Map<String, ConfBlock> oldUsers = usersByName(before);
        usersByName(after).forEach((name, user) -> {
            ConfBlock old = oldUsers.get(name);
            Map<String, List<String>> rules = userRules(user);
            if (old == null && rules.isEmpty() && !after.containsKey(DEFAULT_PERMISSIONS)) {
                changes.add(new PermissionChange(account, name, USER_PERMISSIONS, List.of(), List.of("unrestricted")));
            }
            compareRules(account, name, old == null ? Map.of() : userRules(old), rules);
        });
    }

    private void compareRules(
            String account, @Nullable String user, Map<String, List<String>> before, Map<String, List<String>> after) {
        var rules = new TreeSet<>(before.keySet());
        rules.addAll(after.keySet());
        for (String rule : rules) {
            List<String> old = before.getOrDefault(rule, List.of());
            List<String> now = after.getOrDefault(rule, List.of());
            if (!old.equals(now)) {
                changes.add(new PermissionChange(account, user, rule, old, now));
            }
        }
    }

    private static Map<String, ConfBlock> usersByName(ConfBlock account) {
        var users = new LinkedHashMap<String, ConfBlock>();
        for (Object item : account.list("users")) {
            if (item instanceof ConfBlock user) {
                users.put(format(user.containsKey("user") ? user.get("user") : user.get("nkey")), user);
            }
        }
        return users;
    }

    private static Map<String, List<String>> accountRules(ConfBlock account) {
        var rules = new TreeMap<String, List<String>>();
        ACCOUNT_RULES.forEach(key -> collectRules(key, account.get(key), rules));
        return rules;
    }

    private static Map<String, List<String>> userRules(ConfBlock user) {
        var rules = new TreeMap<String, List<String>>();
        user.block(USER_PERMISSIONS).forEach((key, value) -> collectRules(key, value, rules));
        return rules;
    }

    private static void collectRules(String name, @Nullable Object value, Map<String, List<String>> rules) {
        if (value instanceof ConfBlock block) {
            block.forEach((key, inner) -> collectRules(name + "." + key, inner, rules));
        } else if (value instanceof List<?> items) {
            rules.put(name, items.stream().map(PermissionComparison::format).toList());
        } else if (value != null) {
            rules.put(name, List.of(format(value)));
        }
    }

    private static String format(@Nullable Object value) {
        if (value instanceof ConfBlock block) {
            return block.entrySet().stream()
                    .map(e -> e.getKey() + ": "
                            + (Secrets.isSecretKey(e.getKey()) ? CommandRedaction.HIDDEN : format(e.getValue())))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        String text = String.valueOf(value);
        return Secrets.looksLikeSecret(text) ? CommandRedaction.HIDDEN : text;
    }
}

package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.ReloadTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds changes after which a server could not decrypt its store. Adding a key, changing the cipher, and changing the
 * key while the old one is {@code prev_key} are safe: the server converts its store when it starts (2.10.27, 2.15.3).
 */
final class EncryptionChanges {
    private static final String KEY_LOST = "jetstream.encryption";
    private static final String KEY_UNVERIFIED = "jetstream.encryption_unverified";
    private static final Set<String> KEY_SETTINGS = Set.of("key", "ek", "encryption_key", "tpm");
    private static final Set<String> PREVIOUS_KEY_SETTINGS = Set.of("prev_key", "prev_ek", "prev_encryption_key");

    private EncryptionChanges() {}

    /** Returns the change that loses the key between two configurations; empty if the store stays readable. */
    static Optional<ClassifiedChange> between(ConfBlock before, ConfBlock after) {
        Object old = findSetting(before, KEY_SETTINGS);
        Object key = findSetting(after, KEY_SETTINGS);
        if (old == null || !after.containsKey("jetstream")) {
            return Optional.empty();
        }
        if (key == null) {
            return Optional.of(keyChange(KEY_LOST, How.REMOVED));
        }
        boolean kept = mayBeSame(old, key) || mayBeSame(old, findSetting(after, PREVIOUS_KEY_SETTINGS));
        return kept ? Optional.empty() : Optional.of(keyChange(KEY_LOST, How.CHANGED));
    }

    /**
     * Returns the change for an unexplained difference, which may be the key; empty if the server has no encryption.
     */
    static Optional<ClassifiedChange> unverified(ConfBlock after) {
        return Optional.ofNullable(findSetting(after, KEY_SETTINGS)).map(key -> keyChange(KEY_UNVERIFIED, How.CHANGED));
    }

    /** Returns the warnings that explain why no plan makes these changes. */
    static List<Warning> warnings(List<ServerChange> servers) {
        var warnings = new ArrayList<Warning>();
        List<ServerName> lost = affectedServers(servers, KEY_LOST);
        if (!lost.isEmpty()) {
            warnings.add(new DataLoss.EncryptionKeyLost(lost));
        }
        List<ServerName> unverified = affectedServers(servers, KEY_UNVERIFIED);
        if (!unverified.isEmpty()) {
            warnings.add(new IncompleteComparison.EncryptionKeyUnverified(unverified));
        }
        return warnings;
    }

    private static List<ServerName> affectedServers(List<ServerChange> servers, String kind) {
        return servers.stream()
                .filter(s -> s.changesSetting(kind))
                .map(ServerChange::name)
                .toList();
    }

    /** A key in a running configuration cannot be compared with a variable that only the server knows. */
    private static boolean mayBeSame(Object old, @Nullable Object key) {
        return old.equals(key) || (old instanceof String && key instanceof ConfBlock.UnresolvedVariable);
    }

    private static @Nullable Object findSetting(ConfBlock configuration, Set<String> names) {
        return configuration.block("jetstream").entrySet().stream()
                .filter(entry -> names.contains(entry.getKey().toLowerCase(Locale.ROOT)))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    private static ClassifiedChange keyChange(String kind, How how) {
        return new ClassifiedChange(
                new SettingChange(kind, kind, how, "(the key in use)", ""),
                new ReloadTable.Verdict(/* isReloadable= */ false, "the store cannot be read without its key"));
    }
}

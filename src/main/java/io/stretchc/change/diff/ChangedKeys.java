package io.stretchc.change.diff;

import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.conf.ConfBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The keys that differ between two normalized configurations, with the circumstances that the table distinguishes. */
final class ChangedKeys {
    /** Follows a {@code ca_file} that is replaced together with the certificate. */
    static final String WITH_CERTIFICATE = "[with_certificate]";

    private static final String CA_FILE = ".ca_file";
    private static final List<String> PEER_TLS = List.of("cluster.tls", "gateway.tls");

    private final NavigableMap<String, ChangedKey> byName = new TreeMap<>();

    ChangedKeys(ConfBlock before, ConfBlock after) {
        ChangedKey.between(before, after)
                .forEach(key -> byName.put(key.name(), EncryptionChanges.withCircumstance(key, before, after)));
        for (String tls : PEER_TLS) {
            if (byName.containsKey(tls + ".cert_file")
                    || !within(tls + ".certs").isEmpty()) {
                byName.computeIfPresent(
                        tls + CA_FILE,
                        (name, key) -> byName.containsKey(tls)
                                ? key
                                : new ChangedKey(name, key.key() + WITH_CERTIFICATE, How.CHANGED));
            }
        }
    }

    /** Returns the keys of a setting and of the settings in it, each block first. */
    List<ChangedKey> within(String setting) {
        return Stream.concat(
                        Stream.ofNullable(byName.get(setting)),
                        byName.subMap(setting + ".", setting + "." + Character.MAX_VALUE).values().stream())
                .toList();
    }

    /** Returns the keys that none of these changes has, because it is written under another name. */
    List<ChangedKey> besides(List<SettingChange> changes) {
        var others = new TreeMap<>(byName);
        changes.forEach(change -> within(change.name()).forEach(key -> others.remove(key.name())));
        return new ArrayList<>(others.values());
    }
}

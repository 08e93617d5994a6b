package io.stretchc.importer;

import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The accounts of a super-cluster. A topology has one set for all clusters, whereas their configurations may differ. */
final class SharedAccounts {
    private static final String ACCOUNTS = "accounts";
    private static final List<String> SETTINGS =
            List.of(ACCOUNTS, "authorization", "no_auth_user", "system_account", "operator", "trusted_keys");
    private static final int MAX_LISTED_SETTINGS = 5;

    /** The configuration of the first server of each cluster. */
    private final Map<String, ConfBlock> confByCluster = new LinkedHashMap<>();

    SharedAccounts(Map<String, List<ServerConf>> clusters) {
        clusters.forEach(
                (name, servers) -> confByCluster.put(name, servers.get(0).settings()));
    }

    /** Adds the accounts that only other clusters have to a configuration, so that their streams are not lost. */
    ConfBlock addMissingTo(ConfBlock conf) {
        var accounts = new ConfBlock();
        accounts.putAll(conf.block(ACCOUNTS));
        confByCluster.values().forEach(other -> other.block(ACCOUNTS).forEach(accounts::putIfAbsent));
        return accounts.isEmpty() ? conf : conf.with(ACCOUNTS, accounts);
    }

    /** Returns a sentence for each cluster that does not have the accounts of the topology. */
    List<String> describeDifferences() {
        ConfBlock shared =
                comparablePartOf(addMissingTo(confByCluster.values().iterator().next()));
        var sentences = new ArrayList<String>();
        confByCluster.forEach((cluster, conf) -> {
            List<String> settings = SettingChanges.between(comparablePartOf(conf), shared).stream()
                    .map(SettingChange::name)
                    .toList();
            if (!settings.isEmpty()) {
                sentences.add(Messages.format(
                                "The accounts differ between the clusters, and a topology has one set. It changes these settings in cluster `%s`:",
                                cluster)
                        + " "
                        + Messages.sanitizeSentence(
                                Messages.joinAbbreviated(settings, MAX_LISTED_SETTINGS, MAX_LISTED_SETTINGS))
                        + ".");
            }
        });
        return sentences;
    }

    /** Leaves out subject mappings, which a topology can declare for each site. */
    private static ConfBlock comparablePartOf(ConfBlock conf) {
        var part = new ConfBlock();
        SETTINGS.stream().filter(conf::containsKey).forEach(name -> part.put(name, conf.get(name)));
        var accounts = new ConfBlock();
        conf.block(ACCOUNTS)
                .keySet()
                .forEach(name ->
                        accounts.put(name, conf.block(ACCOUNTS).block(name).with("mappings", new ConfBlock())));
        return part.with(ACCOUNTS, accounts);
    }
}

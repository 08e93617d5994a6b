package io.stretchc.nats;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The connection settings for the accounts of one cluster.
 *
 * @param accounts those of accounts other than the system account, by name
 * @param missingCredentialHints for each account without credentials, instructions on how to provide them
 * @param origin where the credentials come from, in a few words
 */
public record ClusterConnectionSettings(
        ConnectionSettings system,
        SortedMap<String, ConnectionSettings> accounts,
        Map<String, String> missingCredentialHints,
        String origin) {
    public ClusterConnectionSettings(
            ConnectionSettings system, SortedMap<String, ConnectionSettings> accounts, String origin) {
        this(system, accounts, Map.of(), origin);
    }

    /** Returns these settings with tunnels for all accounts. */
    public ClusterConnectionSettings with(Tunnels tunnels) {
        var tunnelled = new TreeMap<>(accounts);
        tunnelled.replaceAll((account, settings) -> settings.with(tunnels));
        return new ClusterConnectionSettings(system.with(tunnels), tunnelled, missingCredentialHints, origin);
    }
}

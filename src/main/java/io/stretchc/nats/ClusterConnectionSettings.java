package io.stretchc.nats;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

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
        return map(settings -> settings.with(tunnels));
    }

    /** Returns these settings with the same change for all accounts. */
    public ClusterConnectionSettings map(UnaryOperator<ConnectionSettings> change) {
        var changed = new TreeMap<>(accounts);
        changed.replaceAll((account, settings) -> change.apply(settings));
        return new ClusterConnectionSettings(change.apply(system), changed, missingCredentialHints, origin);
    }
}

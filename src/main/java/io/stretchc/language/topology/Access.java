package io.stretchc.language.topology;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Who may connect: the accounts of the topology, or an operator with its resolver.
 *
 * @param hubs clusters of others to which the accounts are connected
 * @param operator where the accounts come from instead; null if the topology has them
 */
public record Access(
        List<AccountSpec> accounts,
        List<Hub> hubs,
        @Nullable Operator operator,
        @Nullable String noAuthUser) {

    /**
     * An operator with its resolver.
     *
     * @param include the file that has them; null if the topology does
     * @param extra their settings
     */
    public record Operator(@Nullable String include, Setting.Block extra) {}

    /** A cluster of others, to which every server connects as a leaf node. */
    public record Hub(
            AccountName account,
            List<String> urls,
            @Nullable String credsFile) {}

    /** The name of the system account, if it is declared. */
    public Optional<String> system() {
        return accounts.stream()
                .filter(AccountSpec::system)
                .map(a -> a.name().text())
                .findFirst();
    }

    /** The names of the accounts that clients use: all but the system account. */
    public List<String> served() {
        return accounts.stream()
                .filter(a -> !a.system())
                .map(a -> a.name().text())
                .toList();
    }

    /** The sites that map subjects in a way of their own. */
    public Set<SiteName> mappedSites() {
        return accounts.stream()
                .flatMap(a -> a.mappings().stream())
                .map(AccountSpec.Mapping::site)
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The same with the mappings that the servers of a site apply; with null, of a site without mappings of its own. */
    public Access at(@Nullable SiteName site) {
        return new Access(accounts.stream().map(a -> a.at(site)).toList(), hubs, operator, noAuthUser);
    }

    /** The user that clients without credentials become; null if none is named or the name is unknown. */
    public @Nullable UserSpec userWithoutCredentials() {
        return accounts.stream()
                .flatMap(a -> a.users().stream())
                .filter(u -> u.id().equals(noAuthUser))
                .findFirst()
                .orElse(null);
    }
}

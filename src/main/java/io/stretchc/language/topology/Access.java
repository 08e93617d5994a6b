package io.stretchc.language.topology;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Who may connect to a cluster: the accounts of the topology, or a NATS operator with its resolver.
 *
 * @param hubs external clusters to which the accounts connect as leaf nodes
 * @param operator the operator that issues the accounts; null if the topology declares them
 */
public record Access(
        List<AccountSpec> accounts,
        List<Hub> hubs,
        @Nullable Operator operator,
        @Nullable String noAuthUser) {

    /**
     * A NATS operator with its account resolver.
     *
     * @param include the file that configures them; null if {@code extra} does
     * @param extra their settings, as nats-server names them
     */
    public record Operator(@Nullable String include, Setting.Block extra) {}

    /** An external cluster, to which every server connects as a leaf node. */
    public record Hub(
            AccountName account,
            List<String> urls,
            @Nullable String credsFile) {}

    /** Returns the name of the system account, if one is declared. */
    public Optional<String> systemAccountName() {
        return accounts.stream()
                .filter(AccountSpec::system)
                .map(a -> a.name().text())
                .findFirst();
    }

    /** Returns the names of all accounts except the system account. */
    public List<String> clientAccountNames() {
        return accounts.stream()
                .filter(a -> !a.system())
                .map(a -> a.name().text())
                .toList();
    }

    /**
     * Returns a test of whether a server that starts with these accounts serves the streams of one. The global account has
     * JetStream only if there is no other besides the system account.
     */
    public Predicate<String> servesStreams() {
        if (operator != null) {
            return account -> true;
        }
        List<AccountSpec> named =
                accounts.stream().filter(a -> !a.system() && !a.isGlobal()).toList();
        if (named.isEmpty()) {
            return AccountName.GLOBAL.text()::equals;
        }
        return named.stream()
                .filter(a -> a.jetstream().enabled())
                .map(a -> a.name().text())
                .collect(Collectors.toSet())::contains;
    }

    /** Returns the sites that have subject mappings of their own. */
    public Set<SiteName> sitesWithMappings() {
        return accounts.stream()
                .flatMap(a -> a.mappings().stream())
                .map(AccountSpec.Mapping::site)
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns a copy with only the subject mappings that apply in a site.
     *
     * @param site null for any site without mappings of its own
     */
    public Access forSite(@Nullable SiteName site) {
        return new Access(accounts.stream().map(a -> a.forSite(site)).toList(), hubs, operator, noAuthUser);
    }

    /** Returns the user that {@code no_auth_user} names, or null if it is unset or unknown. */
    public @Nullable UserSpec userWithoutCredentials() {
        return accounts.stream()
                .flatMap(a -> a.users().stream())
                .filter(u -> u.id().equals(noAuthUser))
                .findFirst()
                .orElse(null);
    }
}

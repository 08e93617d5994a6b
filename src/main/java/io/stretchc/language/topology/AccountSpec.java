package io.stretchc.language.topology;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An account with its users, exports and imports.
 *
 * @param extra further settings, as nats-server names them
 */
public record AccountSpec(
        AccountName name,
        boolean system,
        JetStreamLimits jetstream,
        List<UserSpec> users,
        @Nullable Permissions defaultPermissions,
        List<Export> exports,
        List<Import> imports,
        List<Mapping> mappings,
        Setting.Block extra) {
    /** An account that has nothing but users. */
    public AccountSpec(AccountName name, boolean system, List<UserSpec> users) {
        this(name, system, JetStreamLimits.NONE, users, null, List.of(), List.of(), List.of(), Setting.Block.EMPTY);
    }

    /** The JetStream limits of an account. */
    public record JetStreamLimits(
            boolean enabled,
            @Nullable Bytes maxMemory,
            @Nullable Bytes maxFile,
            @Nullable Integer maxStreams,
            @Nullable Integer maxConsumers) {
        /** JetStream without limits. */
        public static final JetStreamLimits NONE = new JetStreamLimits(true, null, null, null, null);
    }

    /** Something offered to other accounts: a stream of messages or a service. */
    public record Export(@Nullable String stream, @Nullable String service, List<String> accounts) {}

    /** Returns whether this is the account of clients that are in no other one. nats-server configures it apart (2.9 to 2.15). */
    public boolean global() {
        return name.equals(AccountName.GLOBAL);
    }

    /** What remains of the account if only the ways to log in to it are declared, since an operator has the rest. */
    public AccountSpec onlyLogins() {
        List<UserSpec> logins = users.stream()
                .filter(u -> u.context() != null)
                .map(u -> new UserSpec(null, null, null, null, u.context(), Setting.Block.EMPTY))
                .toList();
        return new AccountSpec(name, system, logins);
    }

    /** The same account with the mappings that the servers of a site apply. */
    AccountSpec at(@Nullable SiteName site) {
        Set<String> own = mappings.stream()
                .filter(m -> m.site() != null && m.site().equals(site))
                .map(Mapping::subject)
                .collect(Collectors.toSet());
        List<Mapping> here = mappings.stream()
                .filter(m ->
                        m.site() == null ? !own.contains(m.subject()) : m.site().equals(site))
                .toList();
        return new AccountSpec(name, system, jetstream, users, defaultPermissions, exports, imports, here, extra);
    }

    /** The same account with other users and other further settings. */
    public AccountSpec with(List<UserSpec> others, Setting.Block settings) {
        return new AccountSpec(
                name, system, jetstream, others, defaultPermissions, exports, imports, mappings, settings);
    }

    /**
     * A subject that messages get instead of the one that they were published to.
     *
     * @param weight percentage of the messages
     * @param cluster the cluster in which it applies; all of them when null
     * @param site the site whose servers apply it, instead of the mappings of this subject for all sites; all of them when null
     */
    public record Mapping(
            String subject,
            String to,
            int weight,
            @Nullable String cluster,
            @Nullable SiteName site) {}

    /** Something imported from another account. */
    public record Import(@Nullable String stream, @Nullable String service, String account, String to) {}
}

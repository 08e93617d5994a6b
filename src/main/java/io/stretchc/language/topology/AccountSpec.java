package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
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
        @JsonProperty("name") AccountName name,
        @JsonProperty("system") boolean system,
        @JsonProperty("jetstream") JetStreamLimits jetstream,
        @JsonProperty("users") List<UserSpec> users,
        @JsonProperty("default_permissions") @Nullable Permissions defaultPermissions,
        @JsonProperty("exports") List<Export> exports,
        @JsonProperty("imports") List<Import> imports,
        @JsonProperty("mappings") List<Mapping> mappings,
        @JsonProperty("extra") Setting.Block extra) {
    /** An account that has nothing but users. */
    public AccountSpec(AccountName name, boolean system, List<UserSpec> users) {
        this(name, system, JetStreamLimits.NONE, users, null, List.of(), List.of(), List.of(), Setting.Block.EMPTY);
    }

    /** The JetStream limits of an account. */
    public record JetStreamLimits(
            @JsonProperty("enabled") boolean enabled,
            @JsonProperty("max_memory") @Nullable Bytes maxMemory,
            @JsonProperty("max_file") @Nullable Bytes maxFile,
            @JsonProperty("max_streams") @Nullable Integer maxStreams,
            @JsonProperty("max_consumers") @Nullable Integer maxConsumers) {
        /** JetStream without limits. */
        public static final JetStreamLimits NONE = new JetStreamLimits(true, null, null, null, null);
    }

    /** Something offered to other accounts: a stream of messages or a service. */
    public record Export(
            @JsonProperty("stream") @Nullable String stream,
            @JsonProperty("service") @Nullable String service,
            @JsonProperty("accounts") List<String> accounts) {}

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
            @JsonProperty("subject") String subject,
            @JsonProperty("to") String to,
            @JsonProperty("weight") int weight,
            @JsonProperty("cluster") @Nullable String cluster,
            @JsonProperty("site") @Nullable SiteName site) {}

    /** Something imported from another account. */
    public record Import(
            @JsonProperty("stream") @Nullable String stream,
            @JsonProperty("service") @Nullable String service,
            @JsonProperty("account") String account,
            @JsonProperty("to") String to) {}
}

package io.stretchc.language.topology;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An account with its users, exports and imports.
 *
 * @param extra additional settings, as nats-server names them
 * @param mirrorsAllStreams whether the standby site also mirrors the streams that applications create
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
        Setting.Block extra,
        boolean mirrorsAllStreams) {
    /** Creates an account that has only users. */
    public AccountSpec(AccountName name, boolean system, List<UserSpec> users) {
        this(
                name,
                system,
                JetStreamLimits.NONE,
                users,
                null,
                List.of(),
                List.of(),
                List.of(),
                Setting.Block.EMPTY,
                /* mirrorsAllStreams= */ false);
    }

    /** The JetStream limits of an account. */
    public record JetStreamLimits(
            boolean enabled,
            @Nullable Bytes maxMemory,
            @Nullable Bytes maxFile,
            @Nullable Integer maxStreams,
            @Nullable Integer maxConsumers) {
        /** JetStream enabled, without limits. */
        public static final JetStreamLimits NONE = new JetStreamLimits(/* enabled= */ true, null, null, null, null);
    }

    /** A subject that is exported to other accounts, as either a stream or a service. */
    public record Export(@Nullable String stream, @Nullable String service, List<String> accounts) {}

    /** Returns whether this is {@code $G}, which nats-server configures outside {@code accounts} (2.9 to 2.15). */
    public boolean isGlobal() {
        return name.equals(AccountName.GLOBAL);
    }

    /** Returns whether each of its streams must have {@code max_bytes}. nats-server has three names for that. */
    public boolean requiresMaxBytes() {
        return Stream.of("max_bytes_required", "max_stream_bytes", "max_bytes")
                .map(extra.block("jetstream")::get)
                .anyMatch(Setting.Literal.TRUE::equals);
    }

    /** Returns a copy with only the CLI contexts of the users. In operator mode, nothing else may be declared. */
    public AccountSpec withOnlyContexts() {
        List<UserSpec> contextUsers = users.stream()
                .filter(u -> u.context() != null)
                .map(u -> new UserSpec(null, null, null, null, u.context(), Setting.Block.EMPTY))
                .toList();
        return new AccountSpec(name, system, contextUsers);
    }

    /** Returns a copy with the mappings that apply in a site. Those of the site override general ones by subject. */
    AccountSpec forSite(@Nullable SiteName site) {
        Predicate<Mapping> isForThisSite = m -> m.site() != null && m.site().equals(site);
        Set<String> overriddenSubjects =
                mappings.stream().filter(isForThisSite).map(Mapping::subject).collect(Collectors.toSet());
        List<Mapping> applicable = mappings.stream()
                .filter(isForThisSite.or(m -> m.site() == null && !overriddenSubjects.contains(m.subject())))
                .toList();
        return new AccountSpec(
                name,
                system,
                jetstream,
                users,
                defaultPermissions,
                exports,
                imports,
                applicable,
                extra,
                mirrorsAllStreams);
    }

    public AccountSpec withUsersAndExtra(List<UserSpec> newUsers, Setting.Block newExtra) {
        return new AccountSpec(
                name,
                system,
                jetstream,
                newUsers,
                defaultPermissions,
                exports,
                imports,
                mappings,
                newExtra,
                mirrorsAllStreams);
    }

    public AccountSpec withImports(List<Import> others) {
        return new AccountSpec(
                name,
                system,
                jetstream,
                users,
                defaultPermissions,
                exports,
                others,
                mappings,
                extra,
                mirrorsAllStreams);
    }

    public AccountSpec withMappings(List<Mapping> others) {
        return new AccountSpec(
                name, system, jetstream, users, defaultPermissions, exports, imports, others, extra, mirrorsAllStreams);
    }

    /**
     * One destination of a subject mapping.
     *
     * @param weight the percentage of messages that go to this destination
     * @param cluster the cluster in which it applies; null for all
     * @param site the site in which it replaces the general mappings of the subject; null for a general mapping
     */
    public record Mapping(
            String subject,
            String to,
            int weight,
            @Nullable String cluster,
            @Nullable SiteName site) {}

    /**
     * A stream or service that is imported from another account.
     *
     * @param to the local subject; empty to keep the exported one
     */
    public record Import(@Nullable String stream, @Nullable String service, String account, String to) {}
}

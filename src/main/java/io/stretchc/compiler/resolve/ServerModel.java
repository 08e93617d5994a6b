package io.stretchc.compiler.resolve;

import io.stretchc.language.diag.Path;
import io.stretchc.language.topology.Limits;
import io.stretchc.language.topology.Monitoring;
import io.stretchc.language.topology.Ports;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.release.ServerFact;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server with all defaults applied.
 *
 * @param cluster the name of its cluster; empty if the topology does not declare the server
 * @param site the site that it counts to, which a {@link FailureScope} may replace; null in leaf clusters
 * @param declaredSite the site that declares it, even while {@code site} is a failure scope
 * @param advertise whether it advertises its host instead of its listen address
 * @param votes whether it runs JetStream, and so is a peer of the meta group
 * @param tags as written, in order; arbiters and stand-ins always have the tag that excludes streams
 * @param path its position in the topology
 * @param hasSchemaErrors whether a schema error makes its values unreliable
 */
public record ServerModel(
        ServerName name,
        Role role,
        String cluster,
        @Nullable SiteName site,
        @Nullable SiteName declaredSite,
        String host,
        String listen,
        boolean advertise,
        Ports ports,
        String storeDir,
        Monitoring monitoring,
        Limits limits,
        boolean votes,
        @Nullable String syncInterval,
        List<String> tags,
        Setting.Block extra,
        Path path,
        boolean hasSchemaErrors) {
    public static final List<String> META_COMPACTION_THRESHOLDS = List.of("meta_compact", "meta_compact_size");

    public ServerModel {
        tags = role.votesOnly() && tags.stream().map(Tag::normalize).noneMatch(Tag.NO_STREAMS::equals)
                ? Stream.concat(tags.stream(), Stream.of(Tag.NO_STREAMS)).toList()
                : List.copyOf(tags);
    }

    /** Returns a server that was removed from the topology, of which at most the host and store directory are known. */
    public static ServerModel undeclared(ServerName name, Role role, SiteName site, String host, String storeDir) {
        return new ServerModel(
                name,
                role,
                "",
                site,
                site,
                host,
                "",
                /* advertise= */ false,
                Ports.NONE,
                storeDir,
                Monitoring.DEFAULT,
                Limits.NONE,
                /* votes= */ true,
                null,
                List.of(),
                Setting.Block.EMPTY,
                Path.ROOT,
                /* hasSchemaErrors= */ true);
    }

    public static List<ServerName> names(Collection<ServerModel> servers) {
        return servers.stream().map(ServerModel::name).toList();
    }

    /** Returns false for a placeholder of which only the name is known. */
    public boolean isDeclared() {
        return !host.isEmpty();
    }

    /**
     * Returns whether {@link StandbyFactory} created this arbiter or stand-in, instead of the topology declaring it.
     */
    public boolean isDerived() {
        return role.votesOnly() && isDeclared() && path.equals(Path.ROOT);
    }

    /** Returns whether its {@code max_connections} would make a version reject every client. */
    public boolean rejectsAllClientsOn(ServerVersion version) {
        Integer maxConnections = limits.maxConnections();
        return maxConnections != null && maxConnections < 1 && ServerFact.NO_CONNECTIONS_BELOW_ONE.isTrueFor(version);
    }

    /** Returns the address on which a block such as {@code cluster} listens: its extra host, or that of the server. */
    public String listenHostOf(String block) {
        return extra.block(block).get("host") instanceof Setting.Text text ? expandPlaceholders(text.value()) : listen;
    }

    /** Returns the settings in its {@code extra.jetstream} that postpone the Raft snapshots of the meta group. */
    public List<String> findMetaCompactionThresholds() {
        return META_COMPACTION_THRESHOLDS.stream()
                .filter(setting -> extra.block("jetstream").get(setting) != null)
                .toList();
    }

    public HostPort clientAddress() {
        return new HostPort(host, ports.client());
    }

    public HostPort routeAddress() {
        return new HostPort(host, ports.cluster());
    }

    ServerModel withRoleAndSite(Role newRole, @Nullable SiteName newSite) {
        return new ServerModel(
                name,
                newRole,
                cluster,
                newSite,
                declaredSite,
                host,
                listen,
                advertise,
                ports,
                storeDir,
                monitoring,
                limits,
                votes,
                syncInterval,
                tags,
                extra,
                path,
                hasSchemaErrors);
    }

    /**
     * Returns whether a running server is this stand-in and not its original. Both have the same name, so only the tags
     * tell. The tag that excludes streams decides only if no other tag does: a drained server has it too, and stand-ins
     * compiled by older versions of stretchc lack it.
     *
     * @param runningTags the tags that the running server reports
     * @param original the server that this one stands in for; null if the topology does not declare it
     */
    public boolean isRunningAsStandIn(List<String> runningTags, @Nullable ServerModel original) {
        if (original == null) {
            return Tag.areEquivalentIgnoringDrain(tags, runningTags);
        }
        boolean differsByAllTags =
                Tag.areEquivalent(tags, runningTags) && !Tag.areEquivalent(original.tags, runningTags);
        boolean differsByOtherTags = Tag.areEquivalentIgnoringDrain(tags, runningTags)
                && !Tag.areEquivalentIgnoringDrain(original.tags, runningTags);
        return differsByAllTags || differsByOtherTags;
    }

    /** Replaces {@code {server}} and {@code {site}} with the name and the declared site of this server. */
    public String expandPlaceholders(String text) {
        return expandPlaceholders(text, name.text(), declaredSite);
    }

    /** Replaces the placeholders with the given values. */
    public static String expandPlaceholders(String text, String server, @Nullable SiteName site) {
        return text.replace("{server}", server).replace("{site}", site == null ? "" : site.text());
    }
    /** Returns the path of its configuration, below the directory of the cluster. */
    public String configPath() {
        return role.directory() + "/" + name + ".conf";
    }
}

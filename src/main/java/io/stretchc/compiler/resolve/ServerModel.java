package io.stretchc.compiler.resolve;

import io.stretchc.language.diag.Path;
import io.stretchc.language.topology.Limits;
import io.stretchc.language.topology.Monitoring;
import io.stretchc.language.topology.Ports;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server with every default filled in.
 *
 * @param site where it runs; null for servers of leaf clusters
 * @param home the site that has it in the topology, also while it counts to a set of servers that are lost together
 * @param advertise whether it announces its host to others instead of its listen address
 * @param tags in the order of the configuration, as written; a server that only votes always has one that keeps streams away
 * @param votes whether it takes part in JetStream, and so in the meta group
 * @param path its position in the topology
 * @param doubtful whether the schema found fault with it, so that its values are not reliable
 */
public record ServerModel(
        ServerName name,
        Role role,
        @Nullable SiteName site,
        @Nullable SiteName home,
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
        boolean doubtful) {
    public ServerModel {
        tags = role.votesOnly() && tags.stream().map(Tag::fold).noneMatch(Tag.NO_STREAMS::equals)
                ? Stream.concat(tags.stream(), Stream.of(Tag.NO_STREAMS)).toList()
                : List.copyOf(tags);
    }

    /** A server that the topology no longer has: only what its host has to be told is known. */
    public static ServerModel former(ServerName name, Role role, SiteName site, String host, String storeDir) {
        return new ServerModel(
                name,
                role,
                site,
                site,
                host,
                "",
                false,
                Ports.NONE,
                storeDir,
                Monitoring.USUAL,
                Limits.NONE,
                true,
                null,
                List.of(),
                Setting.Block.EMPTY,
                Path.ROOT,
                true);
    }

    /** The names of servers. */
    public static List<ServerName> names(Collection<ServerModel> servers) {
        return servers.stream().map(ServerModel::name).toList();
    }

    /** Returns whether the topology has it. */
    public boolean declared() {
        return !host.isEmpty();
    }

    /** Returns whether it is an arbiter or a stand-in that {@link ReserveFactory} made, and that the file does not have. */
    public boolean derived() {
        return role.votesOnly() && declared() && path.equals(Path.ROOT);
    }

    /** The address at which clients reach it. */
    public HostPort client() {
        return new HostPort(host, ports.client());
    }

    /** The address at which other servers reach it. */
    public HostPort route() {
        return new HostPort(host, ports.cluster());
    }

    /** The same server in another role, or counted to another site. */
    ServerModel with(Role other, @Nullable SiteName place) {
        return new ServerModel(
                name,
                other,
                place,
                home,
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
                doubtful);
    }

    /**
     * Returns whether a running server is this stand-in, and not the server whose name both have: only their tags tell. The
     * tag that keeps streams away decides where no other does: an evacuated server has it, too, and the stand-ins of older
     * releases of stretchc run without it.
     *
     * @param running the tags of the running server
     * @param usual the server for which this one stands; null if the topology does not have it
     */
    public boolean standsIn(List<String> running, @Nullable ServerModel usual) {
        return usual == null
                ? Tag.sameOpen(tags, running)
                : (Tag.same(tags, running) && !Tag.same(usual.tags, running))
                        || (Tag.sameOpen(tags, running) && !Tag.sameOpen(usual.tags, running));
    }

    /** A text of the topology with the name and the site of this server for {@code {server}} and {@code {site}}. */
    public String named(String text) {
        return named(text, name.text(), site);
    }

    static String named(String text, String server, @Nullable SiteName site) {
        return text.replace("{server}", server).replace("{site}", site == null ? "" : site.text());
    }
    /** The path of its configuration below the directory of the cluster. */
    public String file() {
        return role.directory() + "/" + name + ".conf";
    }
}

package io.stretchc.language.topology;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Settings that can be declared for the topology, a site or a server. The innermost level wins, and tags add up. */
public record ServerSettings(
        @Nullable String cluster,
        @Nullable String host,
        @Nullable String listen,
        @Nullable Boolean advertise,
        Ports ports,
        @Nullable String storeDir,
        Monitoring monitoring,
        Limits limits,
        @Nullable Boolean jetstream,
        @Nullable String syncInterval,
        List<String> tags,
        Setting.Block extra) {
    /** Returns these settings, with the unset ones inherited from the enclosing level. */
    public ServerSettings inheritFrom(ServerSettings base) {
        var allTags = new ArrayList<>(base.tags);
        tags.stream().filter(t -> !allTags.contains(t)).forEach(allTags::add);
        return new ServerSettings(
                ownOrInherited(cluster, base.cluster),
                ownOrInherited(host, base.host),
                ownOrInherited(listen, base.listen),
                ownOrInherited(advertise, base.advertise),
                ports.inheritFrom(base.ports),
                ownOrInherited(storeDir, base.storeDir),
                monitoring.inheritFrom(base.monitoring),
                limits.inheritFrom(base.limits),
                ownOrInherited(jetstream, base.jetstream),
                ownOrInherited(syncInterval, base.syncInterval),
                allTags,
                extra.mergeOver(base.extra));
    }

    /** Returns a copy that also has those of these ports that it does not set itself. */
    public ServerSettings withDefaultPorts(Ports defaults) {
        return new ServerSettings(
                cluster,
                host,
                listen,
                advertise,
                ports.inheritFrom(defaults),
                storeDir,
                monitoring,
                limits,
                jetstream,
                syncInterval,
                tags,
                extra);
    }

    /** Returns a copy that has these extra settings where it has none of its own. */
    public ServerSettings withDefaultExtra(Setting.Block defaults) {
        return new ServerSettings(
                cluster,
                host,
                listen,
                advertise,
                ports,
                storeDir,
                monitoring,
                limits,
                jetstream,
                syncInterval,
                tags,
                extra.mergeOver(defaults));
    }

    public ServerSettings withCluster(String newCluster) {
        return new ServerSettings(
                newCluster,
                host,
                listen,
                advertise,
                ports,
                storeDir,
                monitoring,
                limits,
                jetstream,
                syncInterval,
                tags,
                extra);
    }

    public ServerSettings withExtra(Setting.Block newExtra) {
        return new ServerSettings(
                cluster,
                host,
                listen,
                advertise,
                ports,
                storeDir,
                monitoring,
                limits,
                jetstream,
                syncInterval,
                tags,
                newExtra);
    }

    static <T> @Nullable T ownOrInherited(@Nullable T own, @Nullable T inherited) {
        return own == null ? inherited : own;
    }
}

package io.stretchc.language.topology;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Settings that the topology, a site or a server can give; the inner level wins, and tags add up. */
public record ServerSettings(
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
    /** These settings, completed with those of the enclosing level. */
    public ServerSettings over(ServerSettings base) {
        var allTags = new ArrayList<>(base.tags);
        tags.stream().filter(t -> !allTags.contains(t)).forEach(allTags::add);
        return new ServerSettings(
                first(host, base.host),
                first(listen, base.listen),
                first(advertise, base.advertise),
                ports.over(base.ports),
                first(storeDir, base.storeDir),
                monitoring.over(base.monitoring),
                limits.over(base.limits),
                first(jetstream, base.jetstream),
                first(syncInterval, base.syncInterval),
                allTags,
                extra.over(base.extra));
    }

    static <T> @Nullable T first(@Nullable T mine, @Nullable T base) {
        return mine == null ? base : mine;
    }
}

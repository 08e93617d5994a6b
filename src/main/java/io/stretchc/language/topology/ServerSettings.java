package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Settings that the topology, a site or a server can give; the inner level wins, and tags add up. */
public record ServerSettings(
        @JsonProperty("host") @Nullable String host,
        @JsonProperty("listen") @Nullable String listen,
        @JsonProperty("advertise") @Nullable Boolean advertise,
        @JsonProperty("ports") Ports ports,
        @JsonProperty("store_dir") @Nullable String storeDir,
        @JsonProperty("monitoring") Monitoring monitoring,
        @JsonProperty("limits") Limits limits,
        @JsonProperty("jetstream") @Nullable Boolean jetstream,
        @JsonProperty("sync_interval") @Nullable String syncInterval,
        @JsonProperty("tags") List<String> tags,
        @JsonProperty("extra") Setting.Block extra) {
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

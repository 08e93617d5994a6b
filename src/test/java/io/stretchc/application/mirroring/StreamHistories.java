package io.stretchc.application.mirroring;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import java.util.function.BiFunction;

/** Gives the tests of other packages the reader of live messages. */
public final class StreamHistories {
    private StreamHistories() {}

    public static StreamHistory of(BiFunction<SiteName, String, ClusterQuery> accounts) {
        return new LiveStreamHistory(accounts::apply);
    }
}

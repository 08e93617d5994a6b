package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.check.DerivedStandbys;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Tag;

/** Recognises the {@linkplain DerivedStandbys derived standby servers} that a failover has started. */
public final class RunningStandbys {
    private RunningStandbys() {}

    /** Returns the topology as if it declared the running ones. They are matched by name and tags. */
    public static ResolvedTopology addTo(ResolvedTopology topology, ClusterSnapshot snapshot) {
        return snapshot.oldestVersion()
                .map(version -> topology.withStandbys(new DerivedStandbys(topology, version)
                        .all().stream()
                                .filter(standby -> isRunning(standby, snapshot))
                                .toList()))
                .orElse(topology);
    }

    private static boolean isRunning(ServerModel standby, ClusterSnapshot snapshot) {
        return snapshot.server(standby.name())
                .filter(server -> Tag.areEquivalent(server.tags(), standby.tags()))
                .isPresent();
    }
}

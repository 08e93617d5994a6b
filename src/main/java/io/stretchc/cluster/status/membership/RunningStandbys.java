package io.stretchc.cluster.status.membership;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.check.DerivedStandbys;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Tag;
import java.util.List;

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

    /** Returns the topology with the running stand-ins as its servers, so that each is compared with its own configuration. */
    public static ResolvedTopology withStandInsAsServers(ResolvedTopology topology, ClusterSnapshot snapshot) {
        ClusterModel cluster = addTo(topology, snapshot).backbone();
        List<ServerModel> standIns = findStandIns(cluster, snapshot);
        return standIns.isEmpty()
                ? topology
                : new ResolvedTopology(
                        topology.source(),
                        cluster.withStandInsAsServers(standIns),
                        topology.leafClusters(),
                        topology.doubts());
    }

    /** Returns the declarations of the stand-ins that run. */
    public static List<ServerModel> findStandIns(ClusterModel cluster, ClusterSnapshot snapshot) {
        return find(Role.STAND_IN, cluster, snapshot);
    }

    /** Returns the declarations of the running servers with a role. */
    public static List<ServerModel> find(Role role, ClusterModel cluster, ClusterSnapshot snapshot) {
        var membership = new MembershipView(cluster, snapshot);
        return membership.responding().stream()
                .flatMap(server -> membership.declarationOf(server).stream())
                .filter(model -> model.role() == role)
                .toList();
    }

    private static boolean isRunning(ServerModel standby, ClusterSnapshot snapshot) {
        return snapshot.server(standby.name())
                .filter(server -> Tag.areEquivalent(server.tags(), standby.tags()))
                .isPresent();
    }
}

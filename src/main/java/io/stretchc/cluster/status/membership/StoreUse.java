package io.stretchc.cluster.status.membership;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import java.util.Optional;

/** Tells from a snapshot which stores are in use. A stand-in has the name of its original, but a store of its own. */
public record StoreUse(ClusterModel cluster, ClusterSnapshot snapshot) {
    /** Returns the storage that the server reports; empty if it does not respond. */
    public Optional<ServerState.Usage> findUsage(ServerLocation location) {
        return snapshot.server(location.server())
                .filter(server ->
                        new StandbyClassifier(cluster).isStandIn(server) == (location.role() == Role.STAND_IN))
                .map(server -> server.live().usage());
    }

    /** Returns whether the server is a stopped standby, or has left the cluster. One that is only down is neither. */
    public boolean isUnused(ServerLocation location) {
        if (findUsage(location).isPresent()) {
            return false;
        }
        boolean hasLeft =
                !snapshot.meta().members().isEmpty() && !snapshot.meta().hasMember(location.server());
        boolean hasStandIn = snapshot.server(location.server()).isPresent();
        return location.role().votesOnly() || hasLeft || hasStandIn;
    }
}

package io.stretchc.cluster.host;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import java.util.Objects;

/** Says which servers of a site are declared lost only together, so that one shows that another is not lost. */
public final class FailureDomains {
    private FailureDomains() {}

    /** In a super-cluster, a cluster that has no server in another site can be lost while the rest of its site runs. */
    public static boolean canBeLostWithout(ClusterModel cluster, ServerModel server, ServerModel neighbour) {
        return cluster.isSuperCluster()
                && !server.cluster().equals(neighbour.cluster())
                && cluster.serversOfCluster(server.cluster()).stream()
                        .allMatch(peer -> Objects.equals(peer.declaredSite(), server.declaredSite()));
    }
}

package io.stretchc.cluster.status.membership;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.StandbyFactory;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import java.util.List;
import java.util.Optional;

/**
 * Distinguishes standby servers from regular ones by name and tags. It also recognises the arbiters and stand-ins that
 * a failover derived, which the topology does not declare.
 */
public record StandbyClassifier(ClusterModel cluster) {
    /** Finds the regular server or replacement with the given name. */
    public Optional<ServerModel> findRegular(ServerName name) {
        return cluster.all()
                .filter(s -> !s.role().votesOnly() && s.name().equals(name))
                .findFirst();
    }

    public boolean isStandIn(ServerName name, List<String> tags) {
        return findRegular(name)
                .filter(original -> isDeclaredStandIn(original, tags) || isDerivedStandIn(original, tags))
                .isPresent();
    }

    public boolean isStandIn(ServerState server) {
        return isStandIn(server.name(), server.tags());
    }

    public boolean isArbiter(ServerName name, List<String> tags) {
        return findRegular(name).isEmpty() && tags.contains(Tag.NO_STREAMS);
    }

    public boolean isArbiter(ServerState server) {
        return isArbiter(server.name(), server.tags());
    }

    private boolean isDeclaredStandIn(ServerModel original, List<String> tags) {
        return cluster.standbys(Role.STAND_IN).stream()
                .anyMatch(s -> s.name().equals(original.name()) && s.isRunningAsStandIn(tags, original));
    }

    private boolean isDerivedStandIn(ServerModel original, List<String> tags) {
        return tags.contains(Tag.NO_STREAMS)
                && Tag.areEquivalentIgnoringDrain(tags, StandbyFactory.standInTags(cluster, original.name()));
    }
}

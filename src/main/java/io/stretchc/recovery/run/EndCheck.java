package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks the cluster at the end of a plan. */
public interface EndCheck {
    /**
     * Returns the invariants that are broken, as sentences.
     *
     * @param earlier the observation before, if there was one
     * @param without a site that is meant to be away; null for none
     */
    List<String> broken(ClusterSnapshot now, @Nullable ClusterSnapshot earlier, @Nullable SiteName without);

    /** Says in what a server differs from the configuration that the topology has for it; empty if in nothing that is known. */
    default Optional<String> unlike(ServerName server, ClusterSnapshot now) {
        return Optional.empty();
    }

    /**
     * Returns whether a server provably runs the configuration that the topology has for it. An implementation that does
     * not compare configurations accepts the conditions of the plan as proof.
     */
    default boolean confirms(ServerName server, ClusterSnapshot now) {
        return true;
    }
}

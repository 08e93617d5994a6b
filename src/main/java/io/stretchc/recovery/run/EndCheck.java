package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.Finding;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares the cluster with the state that the plan should leave it in. */
public interface EndCheck {
    /**
     * Returns one sentence for each violated invariant.
     *
     * @param earlier the previous snapshot, if there is one
     * @param without a site that is expected to be down, or null; {@link PlannedEnd} derives it from the plan instead
     */
    List<String> broken(ClusterSnapshot snapshot, @Nullable ClusterSnapshot earlier, @Nullable SiteName without);

    /** Returns the expected invariants on which this snapshot allows no verdict, but a later one may. */
    default List<Finding> findUnconfirmed(ClusterSnapshot snapshot, @Nullable ClusterSnapshot earlier) {
        return List.of();
    }

    /**
     * Returns a check that does not blame the plan for mirrors and sources that were broken in the same way before it.
     *
     * @param verifiedCopies streams whose mirrors and sources the caller verifies itself
     */
    default EndCheck since(ClusterSnapshot start, Set<StreamId> verifiedCopies) {
        return this;
    }

    /** Describes how a server differs from its compiled configuration; empty if no difference is known. */
    default Optional<String> unlike(ServerName server, ClusterSnapshot snapshot) {
        return Optional.empty();
    }

    /**
     * Returns whether a server provably runs the configuration that the topology has for it. An implementation that
     * does not compare configurations accepts the conditions of the plan as proof.
     */
    default boolean confirms(ServerName server, ClusterSnapshot snapshot) {
        return true;
    }
}

package io.stretchc.recovery.simulate;

import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a plan says that it cannot do.
 *
 * @param accountsWithoutCredentials the accounts in which no step may need more than the system account
 * @param streams the streams that it leaves to their owners, and in which state
 */
record OwnerScope(Set<String> accountsWithoutCredentials, Map<StreamId, OwnerTask.State> streams) {
    static final OwnerScope NONE = new OwnerScope(Set.of(), Map.of());

    static OwnerScope of(Plan plan) {
        return new OwnerScope(plan.accountsWithoutCredentials(), plan.streamsLeftToOwners());
    }

    boolean lacksCredentials(StreamId stream) {
        return accountsWithoutCredentials.contains(stream.account());
    }

    boolean mayStayUnavailable(StreamId stream) {
        return streams.get(stream) == OwnerTask.State.UNAVAILABLE;
    }

    boolean mayStayUnderReplicated(StreamId stream) {
        return mayStayUnavailable(stream) || streams.get(stream) == OwnerTask.State.UNDER_REPLICATED;
    }

    /** Returns a value that is equal for two streams of which the plan says the same. */
    Object equivalenceKey(StreamId stream) {
        return List.of(lacksCredentials(stream), Optional.ofNullable(streams.get(stream)));
    }
}

package io.stretchc.recovery.plan;

import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.ServerFact;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the streams that a plan moves or scales, also by the removal of a server, on versions where that can bring a deleted
 * consumer back.
 */
public final class ReassignedStreams {
    private ReassignedStreams() {}

    public static Set<StreamId> of(Plan plan) {
        if (!ServerFact.DELETED_CONSUMERS_RETURN.isTrueFor(plan.version())) {
            return Set.of();
        }
        boolean removesServer =
                plan.steps().stream().anyMatch(step -> step.action().removedMetaPeer() != null);
        return plan.steps().stream()
                .map(Step::action)
                .filter(action -> action.is(Trait.CHANGES_REPLICAS)
                        || action.removedStreamPeer() != null
                        || (removesServer && action.awaitsReplication()))
                .flatMap(action -> Stream.ofNullable(action.stream()))
                .collect(Collectors.toUnmodifiableSet());
    }
}

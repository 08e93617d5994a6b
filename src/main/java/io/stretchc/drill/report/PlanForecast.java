package io.stretchc.drill.report;

import io.stretchc.drill.random.TenantConsumer;
import io.stretchc.drill.random.TenantStream;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a plan says that tenants will lose.
 *
 * @param leftToOwners the state of the streams that only their owners can repair
 */
public record PlanForecast(
        List<LossEntry> losses, List<ConsumerLoss> consumers, Map<StreamId, OwnerTask.State> leftToOwners) {
    /** Combines a plan with those that were created to continue it. The last one says what is left to owners. */
    public static PlanForecast of(List<Plan> plans) {
        return new PlanForecast(
                plans.stream().flatMap(plan -> plan.losses().stream()).toList(),
                plans.stream().flatMap(plan -> plan.consumers().stream()).toList(),
                plans.get(plans.size() - 1).streamsLeftToOwners());
    }

    /** Returns whether the loss report says that new replicas of an interest stream can discard its messages. */
    public boolean namesUnconsumedMessages(TenantStream stream) {
        return consumerLossesOf(stream).anyMatch(loss -> loss.outcome() == ConsumerLoss.Outcome.MAY_SKIP);
    }

    /** Returns whether the loss report covers a message: the stream is at risk, and its best replica ended earlier. */
    public boolean namesMessage(TenantStream stream, long sequence) {
        return lossesOf(stream).anyMatch(loss -> !loss.impact().keepsAllMessages() && sequence > loss.lastSequence());
    }

    /** Returns whether the loss report says that a consumer loses its position, by itself or with its stream. */
    public boolean namesPosition(TenantConsumer consumer) {
        return namesAsLost(consumer.stream())
                || consumerLossesOf(consumer.stream())
                        .filter(loss -> loss.outcome() == ConsumerLoss.Outcome.LOST
                                || loss.outcome() == ConsumerLoss.Outcome.GOES_BACK)
                        .anyMatch(loss -> loss.consumers().contains(consumer.name()));
    }

    /** Returns whether the plan says that no replica of a stream survives. It may come back empty, or not at all. */
    public boolean namesAsLost(TenantStream stream) {
        return lossesOf(stream).anyMatch(loss -> loss.impact().hasNoSurvivor());
    }

    public boolean namesAsUnavailable(TenantStream stream) {
        return leftToOwners.get(stream.id()) == OwnerTask.State.UNAVAILABLE;
    }

    /** Returns whether the plan says that only the owner can give a stream its replicas. */
    public boolean leavesReplicasToOwner(TenantStream stream) {
        OwnerTask.State state = leftToOwners.get(stream.id());
        return state != null && state != OwnerTask.State.STALLED;
    }

    private Stream<ConsumerLoss> consumerLossesOf(TenantStream stream) {
        return consumers.stream().filter(loss -> new StreamId(loss.account(), loss.stream()).equals(stream.id()));
    }

    private Stream<LossEntry> lossesOf(TenantStream stream) {
        return losses.stream().filter(loss -> loss.id().equals(stream.id()));
    }
}

package io.stretchc.recovery.run;

import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.simulate.WorldChanges;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RemovePeerId;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UpgradeServer;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides whether what happened to the servers was approved. It compares their {@link Effect}s with the steps and the
 * loss report that the operator saw, and uses nothing of the check that {@code apply} makes itself.
 */
record ApprovalOracle(Plan approved) {
    List<Effect> findUnapproved(List<Effect> effects) {
        return effects.stream().filter(effect -> !isApproved(effect)).toList();
    }

    private boolean isApproved(Effect effect) {
        if (effect instanceof Effect.PeerRemoved removal) {
            String id = WorldChanges.member(removal.server(), /* isCurrent= */ false)
                    .peer();
            return hasStep(RemovePeer.class, step -> step.server().equals(removal.server()))
                    || hasStep(RemovePeerId.class, step -> step.peerId().equals(id));
        }
        if (effect instanceof Effect.StoreEmptied emptied) {
            return hasStep(
                    StartServer.class, step -> step.blank() && step.server().equals(emptied.server()));
        }
        if (effect instanceof Effect.QuorumLowered rescue) {
            return hasStep(RescueQuorum.class, step -> step.quorum() <= rescue.quorum());
        }
        if (effect instanceof Effect.VersionInstalled upgrade) {
            return hasStep(
                    UpgradeServer.class,
                    step -> step.server().equals(upgrade.server()) && step.to().equals(upgrade.version()));
        }
        if (effect instanceof Effect.StreamDeleted deletion) {
            return hasStep(RecreateStream.class, step -> step.stream().equals(deletion.stream()))
                    || hasStep(RestoreStream.class, step -> step.stream().equals(deletion.stream()))
                    || hasStep(DeleteStream.class, step -> step.stream().equals(deletion.stream()));
        }
        if (effect instanceof Effect.ConsumerDeleted deletion) {
            boolean isNamedRisk = deletion.wasCreatedDuringMove()
                    && approved.allows(ApprovalLimits.Allowance.INTERRUPT_NEW_CONSUMERS);
            return !deletion.hadSurvivor() || isNamedRisk || namesLossOf(deletion.stream(), deletion.consumer());
        }
        var change = (Effect.SettingChanged) effect;
        return hasStep(
                EditStream.class,
                step -> step.stream().equals(change.stream()) && step.settings().contains(change.setting()));
    }

    private boolean namesLossOf(StreamId stream, String consumer) {
        return approved.consumers().stream()
                .filter(loss -> new StreamId(loss.account(), loss.stream()).equals(stream))
                .anyMatch(loss -> loss.outcome() == ConsumerLoss.Outcome.LOST
                        && loss.consumers().contains(consumer));
    }

    private <A extends Action> boolean hasStep(Class<A> kind, Predicate<A> matches) {
        return approved.steps().stream()
                .map(Step::action)
                .filter(kind::isInstance)
                .map(kind::cast)
                .anyMatch(matches);
    }
}

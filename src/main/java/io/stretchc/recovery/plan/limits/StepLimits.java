package io.stretchc.recovery.plan.limits;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.plan.warning.UnderReplicatedWarning;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the steps that a limit of the servers or of an account would reject, whatever the scenario. */
public final class StepLimits {

    private static final int MAX_REFUSALS = 8;

    private StepLimits() {}

    /** A failover is never refused: one stream at a limit must not keep the quorum from being restored. */
    public static List<Refusal> findRefusals(PlanningContext context, Scenario scenario, List<Step> steps) {
        if (scenario.lost() != null) {
            return List.of();
        }
        List<Action> actions = steps.stream().map(Step::action).toList();
        var refusals = new ArrayList<>(new RestartStorage(context, actions).findRefusals());
        var loads = new RestartLoads(context, actions);
        if (scenario.changesTopology() && actions.stream().anyMatch(action -> action.is(Trait.CONFIGURES_SERVER))) {
            loads.checkLaterRestarts();
            refusals.addAll(new AccountStorage(context).findRefusals());
        }
        refusals.addAll(loads.findRefusals());
        refusePostponedPersistence(context, actions).ifPresent(refusals::add);
        return findRejections(context, actions, refusals);
    }

    private static Optional<Refusal> refusePostponedPersistence(PlanningContext context, List<Action> actions) {
        List<ServerName> postponing = context.cluster().findPostponingMetaSnapshots();
        if (postponing.isEmpty() || actions.stream().noneMatch(action -> action.is(Trait.AWAITS_PERSISTENCE))) {
            return Optional.empty();
        }
        return Optional.of(Refusal.of(Refusal.Reason.SERVER_LIMIT, """
                A crash could empty the streams that move to another cluster. On nats-server %s, a move is safe only
                after the next Raft snapshot of the meta group, which %s [postpones|postpone].

                Remove `meta_compact` and `meta_compact_size` from the topology, then run this command again. You can
                set them again after the move.""", context.version(), postponing));
    }

    /** Announces the steps of a failover that a limit will reject, and that its planner could not avoid. */
    public static List<PlanWarning> findWarnings(PlanningContext context, Scenario scenario, List<Step> steps) {
        if (scenario.lost() == null) {
            return List.of();
        }
        return findRejections(context, steps.stream().map(Step::action).toList(), List.of()).stream()
                .<PlanWarning>map(rejection -> new UnderReplicatedWarning.StepRejected(rejection.problem()))
                .toList();
    }

    private static List<Refusal> findRejections(PlanningContext context, List<Action> actions, List<Refusal> known) {
        var refusals = new ArrayList<>(known);
        var servers = new ProjectedLimits(context);
        var settings = new SettingLimits(context, servers);
        var sizes = new RequestSizes(context);
        var room = new ReplicaRoom(context, servers);
        for (Action action : actions) {
            servers.record(action);
            settings.check(action)
                    .or(() -> room.check(action))
                    .or(() -> sizes.check(action))
                    .ifPresent(refusals::add);
        }
        return refusals.stream().distinct().limit(MAX_REFUSALS).toList();
    }
}

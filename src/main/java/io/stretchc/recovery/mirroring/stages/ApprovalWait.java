package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.stages.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Observes the sites until the {@link ApprovalCheck} can decide on their {@link MirroredRisks}, which an election prevents.
 *
 * <p>A plan that has changed the roles, or parked the primary, is not refused any more: clients wait for its end.
 */
record ApprovalWait(Coordinator.Setup setup, Observations observations) {
    /** Covers the election of a consumer, and a request that fails during that of a stream. */
    private static final Duration PATIENCE = Duration.ofSeconds(12);

    /** A failover cannot begin without a meta leader, so this wait delays nothing. */
    private static final Duration SURVIVOR_PATIENCE = Duration.ofSeconds(60);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Returns the state in which the approval holds, or refuses. */
    MirroredState run() throws ApplyFailure, QueryFault {
        awaitSurvivor();
        long deadline = setup.clock().nanos() + PATIENCE.toNanos();
        ApprovalCheck approval = MirroredRisks.approvalOf(setup.plan(), setup.topology());
        Predicate<ConsumerLoss> hasNeverHadLeader = consumer -> true;
        while (true) {
            boolean isLastAttempt = setup.clock().nanos() - deadline >= 0;
            try {
                MirroredState state = observations.current();
                if (hasBegun(state)) {
                    return state;
                }
                if (setup.plan().lostSite() != null) {
                    requireSurvivor(state);
                }
                var risks = new MirroredRisks(setup, state);
                refuseIfAny(approval.findExcesses(risks.findLosses(), risks.findLostPositions()));
                List<ConsumerLoss> leaderless = risks.findConsumersWithoutLeader().stream()
                        .filter(hasNeverHadLeader)
                        .toList();
                List<String> excesses = approval.findExcesses(List.of(), leaderless);
                if (excesses.isEmpty()) {
                    return state;
                }
                if (isLastAttempt) {
                    refuseIfAny(excesses);
                }
                hasNeverHadLeader = Set.copyOf(leaderless)::contains;
            } catch (QueryFault e) {
                if (isLastAttempt || e.reason() != QueryFault.Reason.LOST) {
                    throw e;
                }
            }
            StageRun.pause(setup.clock(), POLL_INTERVAL);
            observations.discard();
        }
    }

    /** No stage compares the mirrors with the plan, so a failover must not begin while they are unknown. */
    private void awaitSurvivor() throws ApplyFailure, QueryFault {
        long deadline = setup.clock().nanos() + SURVIVOR_PATIENCE.toNanos();
        while (setup.plan().lostSite() != null) {
            try {
                requireSurvivor(observations.current());
                return;
            } catch (QueryFault e) {
                if (setup.clock().nanos() - deadline >= 0 || e.reason() != QueryFault.Reason.LOST) {
                    throw e;
                }
                setup.listener().waits(Messages.toOneLine(e.getMessage()));
            }
            StageRun.pause(setup.clock(), POLL_INTERVAL);
            observations.discard();
        }
    }

    private void requireSurvivor(MirroredState state) throws QueryFault {
        List<SiteName> survivors = setup.plan().stages().stream()
                .filter(stage -> stage.kind() == Stage.Kind.PROMOTE)
                .map(Stage::site)
                .toList();
        List<String> obstacles = Observations.findUnavailable(state, survivors);
        if (!obstacles.isEmpty()) {
            throw QueryFault.lost("cannot compare the mirrors with the plan: " + obstacles.get(0));
        }
    }

    private static void refuseIfAny(List<String> differences) throws ApplyFailure {
        if (!differences.isEmpty()) {
            throw ApplyFailure.stale(ApplyFailure.Reason.PLAN_STALE, differences);
        }
    }

    private boolean hasBegun(MirroredState state) {
        SiteRoles planned = setup.plan().roles();
        if (planned == null || !state.roles().equals(Optional.of(planned))) {
            return true; // Before the first deployment, nothing can be lost.
        }
        return setup.plan().lostSite() == null
                && new StageContext(setup.topology(), SiteView.of(planned.primary(), planned), state)
                        .hasParkedStreams();
    }
}

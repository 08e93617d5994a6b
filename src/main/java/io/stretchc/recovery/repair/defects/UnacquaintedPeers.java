package io.stretchc.recovery.repair.defects;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.RepairAction.ResendConfig;
import io.stretchc.recovery.steps.Step;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The leader of a moving stream has handed over before the new peers knew each other. They then count only the votes of
 * former peers, and for minutes keep the one that could win from standing for election. Or one wins, and ignores the other
 * new peers because it has replayed the former ones from the Raft log (2.12.15). That also happens after a scale-up.
 */
final class UnacquaintedPeers extends Defect {
    UnacquaintedPeers() {
        super("resend_stream_config", Treatments.RESEND, Duration.ofSeconds(10));
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.isWait(plan, step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return snapshot -> site.stream().in(snapshot).stream()
                .flatMap(state -> findCause(MovingStream.of(state, site.step(), snapshot)).stream())
                .map(cause -> Repair.of(cause, ResendConfig.of(site.stream())))
                .toList();
    }

    private static Optional<String> findCause(MovingStream move) {
        if (move.state().live().leader() != null) {
            return move.ignoresNewPeers() ? Optional.of("its leader ignores a replica") : Optional.empty();
        }
        return Quorum.isReachedAmong(move.state().members(), move::isReachable)
                ? Optional.of("it has a quorum, but no leader")
                : Optional.empty();
    }
}

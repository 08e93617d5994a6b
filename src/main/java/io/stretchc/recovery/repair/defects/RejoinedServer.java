package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A removed server that keeps running rejoins the meta group after 53 to 301 s (2.15.1). No step may run until it is
 * removed again: a stream that gets a replica on such a server accepts no more changes once the server stops.
 */
final class RejoinedServer extends Defect {
    RejoinedServer() {
        super("repeat_removal", "remove a server again", Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> removesForGood(plan, step);
    }

    private static boolean removesForGood(Plan plan, Step step) {
        Peer peer = step.action().removedMetaPeer();
        return peer != null
                && plan.steps().stream()
                        .dropWhile(other -> !other.id().equals(step.id()))
                        .map(Step::action)
                        .flatMap(action -> Stream.concat(
                                Stream.ofNullable(action.startedServer()), action.awaitedMembers().stream()))
                        .noneMatch(readmitted -> readmitted.peerId().equals(peer.id()));
    }

    @Override
    public Occasion occasion() {
        return Occasion.BEFORE_LATER_STEPS;
    }

    @Override
    public Detector watch(RepairSite site) {
        Action removal = site.step().action();
        Peer peer = Objects.requireNonNull(removal.removedMetaPeer());
        String cause = Messages.format("server `%s` has rejoined it after its removal", peer.label());
        return new Detector() {
            private boolean hasRejoined;

            @Override
            public boolean isSettling(ClusterSnapshot snapshot) {
                hasRejoined |= peer.isListedByMetaLeader(snapshot);
                return hasRejoined && !site.postconditionsHold(snapshot);
            }

            @Override
            public List<Repair> detect(ClusterSnapshot snapshot) {
                return isSettling(snapshot) && site.unmetPreconditions(snapshot).isEmpty()
                        ? List.of(Repair.of(cause, removal))
                        : List.of();
            }
        };
    }
}

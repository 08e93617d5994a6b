package io.stretchc.recovery.repair.defects;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Treatment;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * A server that stops skips the purges that it has received and not applied, and saves a Raft snapshot past them (2.11.17
 * to 2.15.4). Its replica then keeps those messages, and serves them once it leads. Before the next server restarts, the
 * run repeats the requests of clients that it has overheard, or else removes what the leader has removed.
 */
final class MissedDeletions extends Defect {
    MissedDeletions() {
        super(
                "repeat_deletions",
                Treatment.of(
                        "repeat the purges and deletions that a restarted server has missed",
                        "repeat missed purges and deletions"),
                Duration.ofSeconds(2));
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        boolean isFailover = plan.isFailover();
        return step -> !isFailover && !step.action().restartedServers().isEmpty();
    }

    @Override
    public boolean sharesDelay() {
        return true;
    }

    @Override
    public Detector watch(RepairSite site) {
        return new MissedDeletionsWatch(site);
    }
}

package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.BlockedPeers;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A server is reachable, but does not join the meta group, as with {@link ServerFact#START_CAN_BLOCK_RAFT_MESSAGES}. The
 * fault can recur after a restart (2.10.27), so that is repeated if the meta leader has still not heard from the server.
 * One that it has heard from may only be slow to catch up.
 */
public final class UnjoinedServer extends Defect {
    /** How long a server may take to join. */
    public static final Duration DELAY = Duration.ofSeconds(30);

    private static final int MAX_RESTARTS = 5;

    /** With the delay, this must fit into the timeout of a step that waits for several servers. */
    private static final Duration PAUSE_AFTER_RESTART = Duration.ofSeconds(10);

    UnjoinedServer() {
        super("restart_server", "restart a server", DELAY);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> !findServersToJoin(plan, step).isEmpty()
                || !findAwaitedStarts(plan, step).isEmpty();
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Watch(site);
    }

    /**
     * Finds the servers that must join the meta group for this step: its own, or the arbiters that are to bring a
     * leader. Each arbiter that joins raises the quorum, so any one that does not join blocks the others.
     */
    private static List<RestartServer> findServersToJoin(Plan plan, Step step) {
        Action action = step.action();
        if (awaitsFirstMetaLeader(step)) {
            return plan.steps().stream()
                    .map(Step::action)
                    .filter(other -> other.role() == Role.ARBITER)
                    .flatMap(other -> Stream.ofNullable(other.startedServer()))
                    .map(arbiter -> new RestartServer(arbiter, Role.ARBITER))
                    .toList();
        }
        return Stream.ofNullable(action.startedServer() != null ? action.startedServer() : action.restartedServer())
                .map(server -> restartOf(server, action))
                .toList();
    }

    /**
     * Finds the servers that other steps of the plan start, and for whose joining this one waits. Streams may need their
     * votes by now, so only those that cannot send any may be restarted.
     */
    private static List<RestartServer> findAwaitedStarts(Plan plan, Step step) {
        List<ServerName> awaited = step.action().awaitedMembers();
        if (awaited.isEmpty()) {
            return List.of();
        }
        return plan.steps().stream()
                .map(Step::action)
                .flatMap(action -> Stream.ofNullable(action.startedServer())
                        .filter(awaited::contains)
                        .map(server -> restartOf(server, action)))
                .distinct()
                .toList();
    }

    private static RestartServer restartOf(ServerName server, Action start) {
        return new RestartServer(server, Objects.requireNonNullElse(start.role(), Role.SERVER));
    }

    private static boolean awaitsFirstMetaLeader(Step step) {
        return step.action().is(Trait.CONFIRMS_META_LEADER)
                && step.action().awaitedMembers().isEmpty();
    }

    private final class Watch implements Detector {
        private final RepairSite site;
        private final List<RestartServer> toJoin;
        private final List<RestartServer> awaited;
        private final boolean wasBegunByEarlierRun;
        private final Map<Action, Integer> restarts = new HashMap<>();

        Watch(RepairSite site) {
            this.site = site;
            this.toJoin = findServersToJoin(site.plan(), site.step());
            this.awaited = findAwaitedStarts(site.plan(), site.step());
            this.wasBegunByEarlierRun = site.progress().hasRepair(site.step().id(), kind());
        }

        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            String cause = awaitsFirstMetaLeader(site.step())
                    ? "it is up, but the meta group has not elected a leader"
                    : "it is up, but is not becoming a current peer";
            return Stream.concat(
                            toJoin.stream().filter(restart -> hasNotJoined(restart.server(), snapshot)),
                            awaited.stream().filter(restart -> BlockedPeers.mayInclude(restart.server(), snapshot)))
                    .filter(restart -> snapshot.server(restart.server()).isPresent() && mayRestart(restart, snapshot))
                    .map(restart -> Repair.of(cause, restart).withEffectTime(PAUSE_AFTER_RESTART))
                    .toList();
        }

        private boolean hasNotJoined(ServerName server, ClusterSnapshot snapshot) {
            var leaderElected = new MetaLeaderElected();
            if (awaitsFirstMetaLeader(site.step())) {
                return leaderElected.isViolated(snapshot);
            }
            return site.hasStepCalled()
                    && leaderElected.holds(snapshot)
                    && new MetaCurrent(List.of(server)).isViolated(snapshot);
        }

        private boolean mayRestart(RestartServer restart, ClusterSnapshot snapshot) {
            int count = restarts.getOrDefault(restart, 0);
            return count == 0
                    || (count < MAX_RESTARTS && BlockedPeers.isUnheardByMetaLeader(restart.server(), snapshot));
        }

        /** A run that was killed during the restart leaves the server down. The driver then only starts it. */
        @Override
        public Optional<Repair> findCompletion(ClusterSnapshot snapshot) {
            return Stream.concat(toJoin.stream(), awaited.stream())
                    .filter(restart -> wasBegunByEarlierRun && !site.hasStepCalled() && !restarts.containsKey(restart))
                    .filter(restart -> snapshot.server(restart.server()).isEmpty())
                    .findFirst()
                    .map(restart -> Repair.of("it is down after an interrupted restart", restart)
                            .withEffectTime(PAUSE_AFTER_RESTART));
        }

        /** Several servers may need a restart, one after the other. */
        @Override
        public void beforeRemedy(Repair remedy) {
            restarts.merge(remedy.actions().get(0), 1, Integer::sum);
            site.restartTimeout();
        }
    }
}

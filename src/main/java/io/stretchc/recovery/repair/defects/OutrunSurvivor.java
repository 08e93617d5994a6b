package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Treatment;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import io.stretchc.recovery.steps.MetaCondition.QuorumWithout;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.StandInCondition.BannedGroupsLed;
import io.stretchc.recovery.steps.StandInCondition.MayCampaign;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A stand-in that may not campaign still raises its term at each election timeout. If the survivor has been stalled, it keeps
 * campaigning with a term that is already outdated (2.12.15). It wins at once if it hears the stand-ins, so their ban must
 * end. That is safe once each has restarted from a Raft snapshot of the meta group, because it then takes no group for new.
 */
final class OutrunSurvivor extends Defect {

    /** Longer than an election timeout. */
    private static final Duration TIME_TO_WIN = Duration.ofSeconds(10);

    /** The first calls may only move leaders off the server. */
    private static final int MAX_CALLS_PER_SERVER = 6;

    private static final Duration EFFECT_TIME = Duration.ofMillis(500);
    private static final String CAUSE = "a stream or consumer in which the stand-ins may not campaign has no leader";

    OutrunSurvivor() {
        super(
                "end_campaign_ban",
                Treatment.of("restart the stand-ins, and let them campaign early", "restart a server"),
                Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> step.action().liftsBan();
    }

    @Override
    public Occasion occasion() {
        return Occasion.IN_BACKGROUND;
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Watch(site);
    }

    private static ServerName serverOf(Step lifting) {
        return Objects.requireNonNull(lifting.action().server());
    }

    /**
     * A restart saves only the entries that the server's own log shows as committed, which the last one never is. The
     * groups with a ban were assigned before the election of the meta leader, which has added an entry since.
     */
    private static Condition savedAssignments(ServerName standIn, ClusterSnapshot snapshot) {
        return new MetaSnapshotSaved(List.of(standIn)).startingAt(snapshot).withoutLastEntry();
    }

    private final class Watch implements Detector {
        private final RepairSite site;
        private final List<Step> liftings;
        private final List<ServerName> calls = new ArrayList<>();
        private final Map<ServerName, String> idsBeforeRestart = new HashMap<>();

        /** What each stand-in must have in its Raft snapshot when it is first seen with another ID. */
        private final Map<ServerName, Condition> savedLogs = new HashMap<>();

        private final Set<ServerName> recovered = new HashSet<>();

        Watch(RepairSite site) {
            this.site = site;
            this.liftings =
                    site.plan().steps().stream().filter(scopeIn(site.plan())).toList();
        }

        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            List<ServerName> standIns =
                    liftings.stream().map(OutrunSurvivor::serverOf).toList();
            standIns.forEach(standIn -> recordRestart(standIn, snapshot));
            boolean isStuck = new MetaCurrent(standIns).holds(snapshot)
                    && standIns.stream().anyMatch(standIn -> new BannedGroupsLed(standIn).isViolated(snapshot));
            boolean isDue = site.hasLasted(kind(), isStuck, TIME_TO_WIN) || (isStuck && !calls.isEmpty());

            if (!isDue) {
                return List.of();
            }
            standIns.forEach(standIn -> savedLogs.putIfAbsent(standIn, savedAssignments(standIn, snapshot)));
            return (recovered.containsAll(standIns) ? findLifting(snapshot) : findRestart(snapshot))
                    .stream().toList();
        }

        private void recordRestart(ServerName standIn, ClusterSnapshot snapshot) {
            String formerId = idsBeforeRestart.get(standIn);
            if (formerId != null
                    && new MetaCurrent(List.of(standIn)).holds(snapshot)
                    && !idOf(standIn, snapshot).equals(formerId)) {
                idsBeforeRestart.remove(standIn);
                if (Objects.requireNonNull(savedLogs.get(standIn)).holds(snapshot)) {
                    recovered.add(standIn);
                }
            }
        }

        private static String idOf(ServerName server, ClusterSnapshot snapshot) {
            return snapshot.server(server).orElseThrow().live().id();
        }

        private Optional<Repair> findRestart(ClusterSnapshot snapshot) {
            Optional<Step> next = liftings.stream()
                    .filter(step -> !recovered.contains(serverOf(step)))
                    .filter(step -> Collections.frequency(calls, serverOf(step)) < MAX_CALLS_PER_SERVER)
                    .filter(step -> new QuorumWithout(serverOf(step)).holds(snapshot))
                    .findFirst();
            next.map(OutrunSurvivor::serverOf)
                    .ifPresent(standIn -> idsBeforeRestart.putIfAbsent(standIn, idOf(standIn, snapshot)));
            return next.map(this::restart);
        }

        private Repair restart(Step lifting) {
            return Repair.of(CAUSE, new RestartServer(serverOf(lifting), Role.STAND_IN))
                    .withEffectTime(EFFECT_TIME)
                    .onBehalfOf(lifting);
        }

        private Optional<Repair> findLifting(ClusterSnapshot snapshot) {
            return Repair.ofAny(
                    CAUSE,
                    liftings.stream()
                            .filter(step -> new MayCampaign(serverOf(step)).isViolated(snapshot))
                            .map(Step::action)
                            .toList());
        }

        /** A run that was killed during a restart leaves the stand-in down. */
        @Override
        public Optional<Repair> findCompletion(ClusterSnapshot snapshot) {
            return liftings.stream()
                    .filter(step -> site.progress().hasRepair(step.id(), kind()) && !calls.contains(serverOf(step)))
                    .filter(step -> !site.progress().isDone(step.id())
                            && snapshot.server(serverOf(step)).isEmpty())
                    .findFirst()
                    .map(this::restart);
        }

        @Override
        public void beforeRemedy(Repair remedy) {
            ServerName server = remedy.actions().get(0).restartedServer();
            if (server != null) {
                calls.add(server);
                site.restartAllTimeouts();
            }
        }
    }
}

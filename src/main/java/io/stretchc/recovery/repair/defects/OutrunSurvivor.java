package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ReplicaGroup;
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
import io.stretchc.recovery.steps.Trait;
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
import org.jspecify.annotations.Nullable;

/**
 * A stand-in that may not campaign still raises its term at each election timeout. If the survivor has been stalled, it keeps
 * campaigning with a term that is already outdated (2.12.15). It wins at once if it hears the stand-ins, so their ban must
 * end. That is safe once each has restarted from a Raft snapshot of the meta group, because it then takes no group for new.
 */
final class OutrunSurvivor extends Defect {

    /** Longer than an election timeout. */
    private static final Duration TIME_TO_WIN = Duration.ofSeconds(10);

    private static final int MAX_RESTARTS = 2;
    private static final String CAUSE = "a stream or consumer in which the stand-ins may not campaign has no leader";

    OutrunSurvivor() {
        super(
                "end_campaign_ban",
                Treatment.of("restart the stand-ins, and let them campaign early", "restart a server"),
                Duration.ZERO);
    }

    @Override
    public boolean appliesTo(Plan plan, Step step) {
        return step.action().campaignBan().filter(List::isEmpty).isPresent()
                && step.action().is(Trait.RETAGS_SERVER);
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

    private final class Watch implements Detector {
        private final RepairSite site;
        private final List<Step> liftings;
        private final List<ServerName> restarts = new ArrayList<>();
        private final Set<ServerName> recovered = new HashSet<>();

        /** What each stand-in must have in its Raft snapshot when it returns from its restart. */
        private final Map<ServerName, Condition> savedLogs = new HashMap<>();

        private @Nullable ServerName restarting;

        Watch(RepairSite site) {
            this.site = site;
            this.liftings = site.plan().steps().stream()
                    .filter(step -> appliesTo(site.plan(), step))
                    .toList();
        }

        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            List<ServerName> standIns =
                    liftings.stream().map(OutrunSurvivor::serverOf).toList();
            if (restarting != null && new MetaCurrent(List.of(restarting)).holds(snapshot)) {
                if (Objects.requireNonNull(savedLogs.get(restarting)).holds(snapshot)) {
                    recovered.add(restarting);
                }
                restarting = null;
            }
            boolean isStuck = new MetaCurrent(standIns).holds(snapshot)
                    && standIns.stream().anyMatch(standIn -> new BannedGroupsLed(standIn).isViolated(snapshot));
            boolean isDue = site.hasLasted(kind(), isStuck, TIME_TO_WIN) || (isStuck && !restarts.isEmpty());

            if (!isDue || restarting != null) {
                return List.of();
            }
            return (recovered.containsAll(standIns) ? findLifting(snapshot) : findRestart(snapshot))
                    .stream().toList();
        }

        private Optional<Repair> findRestart(ClusterSnapshot snapshot) {
            // The streams without a leader have no quorum that a restart could cost.
            ClusterSnapshot working = snapshot.with(
                    snapshot.servers(),
                    snapshot.meta(),
                    snapshot.streams().stream()
                            .filter(stream -> ReplicaGroup.allOf(stream).allMatch(ReplicaGroup::hasLeader))
                            .toList());
            Optional<Step> next = liftings.stream()
                    .filter(step -> !recovered.contains(serverOf(step)))
                    .filter(step -> Collections.frequency(restarts, serverOf(step)) < MAX_RESTARTS)
                    .filter(step -> new QuorumWithout(serverOf(step)).holds(working))
                    .findFirst();
            next.map(OutrunSurvivor::serverOf)
                    .ifPresent(standIn -> savedLogs.computeIfAbsent(
                            standIn, unused -> new MetaSnapshotSaved(List.of(standIn)).startingAt(snapshot)));
            return next.map(this::restart);
        }

        private Repair restart(Step lifting) {
            return Repair.of(CAUSE, new RestartServer(serverOf(lifting), Role.STAND_IN))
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
                    .filter(step -> site.progress().hasRepair(step.id(), kind()) && !restarts.contains(serverOf(step)))
                    .filter(step -> !site.progress().isDone(step.id())
                            && snapshot.server(serverOf(step)).isEmpty())
                    .findFirst()
                    .map(this::restart);
        }

        @Override
        public void beforeRemedy(Repair remedy) {
            ServerName server = remedy.actions().get(0).restartedServer();
            if (server != null) {
                restarts.add(server);
                site.restartAllTimeouts();
                restarting = savedLogs.containsKey(server) ? server : null;
            }
        }
    }
}

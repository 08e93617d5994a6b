package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.plan.builder.RollingRestart;
import io.stretchc.recovery.plan.context.InactiveStreams;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StoppedReplicas;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.maintenance.RepairPlanner;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.PlannedRepair;
import io.stretchc.recovery.repair.PlannedRepair.Urgency;
import java.util.List;
import java.util.Optional;

/**
 * A replica has stopped after a write error, or is not subscribed to its subjects. It stays so until its server restarts.
 * Such a replica cannot be compared yet, so damaged replicas are left to the next plan.
 */
final class UnwritableReplica extends Defect {
    UnwritableReplica() {
        super("unwritable_replica");
    }

    @Override
    public Optional<PlannedRepair> findPlannedRepair(PlanningContext context) {
        List<ServerName> stopped = new StoppedReplicas(context).serversToRestart();
        List<ServerName> inactive = InactiveStreams.findServersToRestart(context);
        List<ServerName> servers =
                context.findRunning(server -> stopped.contains(server.name()) || inactive.contains(server.name()));
        if (servers.isEmpty()) {
            return Optional.empty();
        }
        String cause = stopped.isEmpty()
                ? Messages.format("Streams reject writes until a restart of %s.", inactive)
                : Messages.format(
                        "Replicas have stopped after a write error. When its cause is removed, restart %s.", stopped);
        return Optional.of(new PlannedRepair(Urgency.BEFORE_CHANGES, cause, () -> new Restarts(context, servers)));
    }

    private static final class Restarts extends RepairPlanner {
        private final List<ServerName> serversToRestart;
        private final StoppedReplicas stopped;

        Restarts(PlanningContext context, List<ServerName> serversToRestart) {
            super(context);
            this.serversToRestart = serversToRestart;
            stopped = new StoppedReplicas(context);
        }

        @Override
        protected String describeStrategy() {
            return stopped.serversToRestart().isEmpty()
                    ? "A stream that is not subscribed to its subjects accepts writes again when its servers have restarted."
                    : "A replica that has stopped after a write error continues only when its server restarts.";
        }

        @Override
        protected List<StreamAssessment> findDeferredDamage() {
            return List.copyOf(DamagedReplica.findIn(context).keySet());
        }

        @Override
        protected void addRepair() {
            new RollingRestart(context, steps, context.reachableMembers())
                    .restart(
                            serversToRestart,
                            (server, others) -> steps.servers()
                                    .restartBeforeOthersRecover(server, others)
                                    .addWithReason(describeStoppedReplicas(server)));
            awaitStreams(
                    context.streams(stream -> !stream.isDegraded()
                            && !context.snapshot()
                                    .serversWithStoppedReplicaOf(stream.state())
                                    .isEmpty()),
                    "The replicas that had stopped must catch up.");
        }

        private String describeStoppedReplicas(ServerName server) {
            if (stopped.serversToRestart().contains(server)) {
                return stopped.explainRestart(server);
            }
            return Messages.format(
                    "%s [accepts|accept] writes only after a restart of this server.",
                    ServerHealth.inactiveStreamsOn(server, context.snapshot()).stream()
                            .map(stream -> StreamPath.of(stream.account(), stream.name()))
                            .toList());
        }
    }
}

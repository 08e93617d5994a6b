package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.StreamCondition;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Plans how the replicas and leaders of a healthy cluster are spread. No configuration changes, and streams that lack
 * replicas are left alone.
 *
 * <ol>
 *   <li>Check that all servers are reachable and current.
 *   <li>Move replicas through the system account (see {@link ReplicaBalance}).
 *   <li>Move stream leaders (see {@link LeaderBalance}), within the preferred site of a stream that has one.
 *   <li>Move the leaders of its consumers to that site, and verify the cluster.
 * </ol>
 */
public final class RebalancePlanner extends AbstractScenarioPlanner {
    public RebalancePlanner(PlanningContext context, Scenario.Rebalance scenario) {
        super(context, scenario, context.hostTags());
    }

    @Override
    protected PlanResult buildSteps() {
        List<StreamAssessment> settled = context.streams(this::isSettled).toList();
        List<StreamAssessment> movable = settled.stream()
                .filter(stream -> !context.isMoveUnreliable(stream.replicas()))
                .toList();
        var replicas = new ReplicaBalance(context, placements, movable);

        steps.cluster().addPreflightCheck(context.reachableServers().keySet());
        if (!replicas.moves().isEmpty()) {
            steps.cluster()
                    .awaitCurrentMembers(finalHosts())
                    .addWithReason("All servers must be current peers before replicas move.");
        }
        replicas.moves().forEach(this::moveReplicas);
        List<StreamAssessment> replicated = settled.stream()
                .filter(stream -> stream.replicas() > 1 && context.hasCredentialsFor(stream.id()))
                .toList();
        moveStreamLeaders(replicated, replicas);
        replicated.forEach(stream -> moveConsumerLeaders(stream, replicas));
        steps.cluster().verify(null).addWithReason("Runs the checks of `stretchc verify`.");

        List<PlanWarning> remarks = describeLimits(settled, replicas);
        remarks.forEach(findings::warn);
        return finishIfNeeded(
                "Each replica is copied to its new server before the old one is dropped.",
                appendWarnings("No replica or leader can move to improve the balance.", remarks));
    }

    private boolean isSettled(StreamAssessment stream) {
        return stream.leader() != null
                && !stream.isDegraded()
                && !stream.isMoving()
                && !stream.hasStuckConsumer(context)
                && finalHosts().containsAll(stream.peers());
    }

    private void moveReplicas(StreamAssessment stream, List<ReplicaBalance.Move> replicaMoves) {
        for (ReplicaBalance.Move move : replicaMoves) {
            String cause = switch (move.purpose()) {
                case SPAN_SITES -> "All replicas of the stream are in one site, and would be lost with it.";
                case SPREAD_QUORUM -> "The stream would reject writes without the site that has most of its replicas.";
                case EVEN_LOAD -> "The server has more replicas than others.";
            };
            moves.moveReplica(
                    stream,
                    new MoveReplica(stream.id(), List.of(move.source()), 0, move.tags()),
                    cause + " The replica moves to " + Messages.quote(move.destination()) + ".");
        }
        steps.projected().recordSitesKept(stream);
    }

    private void moveStreamLeaders(List<StreamAssessment> streams, ReplicaBalance replicas) {
        var candidates = new LinkedHashMap<StreamAssessment, List<ServerName>>();
        for (StreamAssessment stream : streams) {
            candidates.put(stream, placements.preferredLeaders(stream, replicas.peersOf(stream)));
        }
        List<ServerName> fixedLeaders = context.streams(
                        stream -> stream.replicas() > 1 && !candidates.containsKey(stream))
                .flatMap(stream -> Stream.ofNullable(stream.leader()))
                .toList();
        new LeaderBalance(candidates, fixedLeaders).leaders().forEach((stream, leader) -> {
            if (!leader.equals(stream.leader())) {
                steps.streams()
                        .moveLeader(stream.id(), List.of(leader))
                        .addWithReason(
                                "This peer leads the fewest streams, in the stream's preferred site if it has one.");
            }
        });
    }

    private void moveConsumerLeaders(StreamAssessment stream, ReplicaBalance replicas) {
        List<ServerName> peers = replicas.peersOf(stream);
        List<ServerName> preferred = placements.inPreferredSite(stream.state(), peers);
        if (preferred.isEmpty() || preferred.size() == peers.size()) {
            return;
        }
        boolean mayElect = replicas.moves().containsKey(stream)
                && stream.state().consumers().stream().anyMatch(ConsumerState::durable);
        if (mayElect || !new StreamCondition.ConsumerLeadersAmong(stream.id(), preferred).holds(context.snapshot())) {
            steps.streams()
                    .moveConsumerLeaders(stream.id(), preferred)
                    .addWithReason(
                            "Consumer leaders deliver the messages, so they belong in the stream's preferred site.");
        }
    }

    /** Returns sentences about what the plan cannot balance. */
    private List<PlanWarning> describeLimits(List<StreamAssessment> settled, ReplicaBalance replicas) {
        var remarks = new ArrayList<PlanWarning>();
        List<StreamId> unsettled = context.streamIds(stream -> !isSettled(stream));
        if (!unsettled.isEmpty()) {
            remarks.add(new PlacementWarning.UnsettledStreamsNotRebalanced(unsettled));
        }
        List<StreamId> confined = settled.stream()
                .filter(replicas::isConfined)
                .map(StreamAssessment::id)
                .toList();
        if (!confined.isEmpty()) {
            remarks.add(new PlacementWarning.ConfinedStreamsNotRebalanced(confined));
        }
        long withoutCredentials = settled.stream()
                .filter(stream -> stream.replicas() > 1 && !context.hasCredentialsFor(stream.id()))
                .count();
        if (withoutCredentials > 0) {
            remarks.add(new PlacementWarning.LeadersNotRebalanced(withoutCredentials));
        }
        return remarks;
    }
}

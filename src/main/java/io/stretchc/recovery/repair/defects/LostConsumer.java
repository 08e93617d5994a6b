package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Treatment;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RepairAction.DeleteEphemeralConsumers;
import io.stretchc.recovery.steps.RepairAction.RecreateConsumers;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The only replica of a consumer was on a permanently lost server. It has lost its position and never gets a leader again,
 * and the move of its stream waits for it (2.10.27).
 */
final class LostConsumer extends Defect {
    private static final String CAUSE = "the only replica of a consumer was on a permanently lost server";

    LostConsumer() {
        super(
                "recreate_consumer",
                Treatment.of("recreate a consumer whose only replica is lost", "delete and recreate lost consumers"),
                Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.isWait(plan, step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Detector() {
            @Override
            public List<Repair> detect(ClusterSnapshot snapshot) {
                List<ConsumerState> lost = find(site.stream(), snapshot, site.permanentlyLostServers());
                return lost.isEmpty() || !site.unmetPreconditions(snapshot).isEmpty()
                        ? List.of()
                        : List.of(Repair.of(CAUSE, replace(site.stream(), lost)));
            }

            @Override
            public Optional<Repair> findCompletion(ClusterSnapshot snapshot) {
                return UnrestoredConsumer.finishRecreation(site, site.stream(), snapshot);
            }
        };
    }

    private static Action replace(StreamId stream, List<ConsumerState> lost) {
        List<ConsumerState> ephemeral =
                lost.stream().filter(consumer -> !consumer.durable()).toList();
        return ephemeral.isEmpty()
                ? new RecreateConsumers(stream, Groups.names(lost), CAUSE)
                : new DeleteEphemeralConsumers(stream, Groups.names(ephemeral));
    }

    /** While the stream moves, such a consumer has a second, empty peer, and no quorum. */
    static List<ConsumerState> find(StreamId stream, ClusterSnapshot snapshot, Set<ServerName> lostServers) {
        return stream.in(snapshot).stream()
                .flatMap(state -> state.consumers().stream())
                .filter(consumer -> (consumer.replicas() == 1 || !consumer.durable())
                        && consumer.members().size() > 1)
                .filter(consumer -> consumer.members().stream()
                        .anyMatch(peer -> peer.name() != null && lostServers.contains(peer.name())))
                .filter(consumer -> consumer.hasLostQuorum(peer -> Groups.isReachable(peer, snapshot)))
                .toList();
    }
}

package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.RepairAction.StepDown;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A Raft group of a moved stream keeps its old peers. Over a long distance, while clients write, the leader never reports
 * the new peers as current although they keep up. nats-server 2.15 removes no peer until most of the others are current,
 * so the move would never end (2.15.3). A new peer that leads sees the others as current.
 */
final class LingeringOldPeers extends Defect {
    LingeringOldPeers() {
        super("transfer_to_new_peer", Treatments.ELECT, Duration.ofSeconds(5));
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> ServerFact.STEP_DOWN_NAMES_SUCCESSOR.isTrueFor(plan.version()) && Scopes.isWait(plan, step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return snapshot -> site.stream().in(snapshot).flatMap(state -> find(state, snapshot)).stream()
                .toList();
    }

    private static Optional<Repair> find(StreamState stream, ClusterSnapshot snapshot) {
        StreamId id = StreamId.of(stream);
        int replicas = stream.config().replicas();
        var elections = new ArrayList<StepDown>();
        for (ConsumerState consumer : stream.consumers()) {
            int own = consumer.replicas() == 0 ? replicas : consumer.replicas();
            elections.add(new StepDown(id, consumer.name(), findNewPeers(consumer.members(), own, snapshot)));
        }
        elections.add(new StepDown(id, "", findNewPeers(stream.members(), replicas, snapshot)));
        elections.removeIf(election -> election.successors().isEmpty());
        return Repair.ofAny(
                "it, or one of its consumers, keeps its former peers although the new ones keep up", elections);
    }

    /** Finds none while a peer is still catching up: another leader would only disturb that. */
    private static List<ServerName> findNewPeers(List<Member> peers, int replicas, ClusterSnapshot snapshot) {
        if (peers.size() <= replicas || !peers.stream().allMatch(Member::keepsUp)) {
            return List.of();
        }
        return peers.stream()
                .filter(peer -> !peer.live().current())
                .flatMap(peer -> Stream.ofNullable(peer.name()))
                .filter(server -> snapshot.server(server).isPresent())
                .toList();
    }
}

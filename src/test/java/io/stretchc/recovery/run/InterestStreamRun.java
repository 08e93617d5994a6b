package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** A simulated rebalancing, paused before its verification, in which one stream has interest retention. */
final class InterestStreamRun {
    final SimulatedRun run;
    private final StreamId id;

    /** Selects the servers whose replica has discarded all messages. */
    Predicate<ServerName> hasDiscarded = server -> false;

    InterestStreamRun(StreamId id) throws Exception {
        this.id = id;
        PlannedScenario scenario = PlannedScenario.of("rebalance", "2.15.3");
        Plan plan = withMessagesAtRisk(scenario.plan());
        run = new SimulatedRun(new PlannedScenario(scenario.word(), scenario.start(), scenario.topology(), plan));
        run.runUntil(plan.steps().get(plan.steps().size() - 2).id().text());
        run.cluster().snapshotFilter = this::withInterestRetention;
    }

    StreamState stream() {
        return id.in(run.cluster().look()).orElseThrow();
    }

    List<ServerName> peers() {
        return stream().live().replicas().stream().map(Replica::server).toList();
    }

    ServerName peerInUs() {
        return peers().stream().filter(InterestStreamRun::isInUs).findFirst().orElseThrow();
    }

    static boolean isInUs(ServerName server) {
        return server.text().startsWith("us_");
    }

    List<Entry.RepairCall> repairs() {
        return run.cluster().journal.stream()
                .filter(Entry.RepairCall.class::isInstance)
                .map(Entry.RepairCall.class::cast)
                .toList();
    }

    private Plan withMessagesAtRisk(Plan plan) {
        var atRisk = new ConsumerLoss(id.account(), id.name(), List.of("dur"), ConsumerLoss.Outcome.MAY_SKIP, "Why.");
        return new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                plan.losses(),
                List.of(atRisk),
                plan.pointOfNoReturn(),
                plan.warnings(),
                plan.steps(),
                plan.accounts());
    }

    private ClusterSnapshot withInterestRetention(ClusterSnapshot snapshot) {
        List<StreamState> streams = snapshot.streams().stream()
                .map(stream -> StreamId.of(stream).equals(id) ? withInterestRetention(stream) : stream)
                .toList();
        return snapshot.with(snapshot.servers(), snapshot.meta(), streams);
    }

    private StreamState withInterestRetention(StreamState stream) {
        StreamConfig old = stream.config();
        var config = new StreamConfig(
                old.replicas(),
                old.placementCluster(),
                old.placementTags(),
                old.subjects(),
                old.storage(),
                "interest",
                old.json());
        ServerName leader = Objects.requireNonNull(stream.live().leader());
        var consumer = new ConsumerState(
                "dur", true, 0, "{}", stream.members(), new ConsumerState.Live(leader, 0, 0, 0, 0, 5, 0));
        List<Replica> replicas = stream.live().replicas().stream()
                .map(replica -> hasDiscarded.test(replica.server())
                        ? new Replica(replica.server(), 0, 0, replica.lastSequence() + 1, replica.lastSequence())
                        : replica)
                .toList();
        return new StreamState(
                id.account(),
                id.name(),
                config,
                stream.members(),
                List.of(consumer),
                new StreamState.Live(leader, replicas));
    }
}

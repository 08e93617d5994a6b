package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.served.ClientDeletion;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Stopwatch;
import io.stretchc.recovery.repair.Treatment;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RepairAction.RepeatDeletions;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A server that stops skips the purges that it has received and not applied, and saves a Raft snapshot past them (2.11.17
 * to 2.15.4). Its replica then keeps those messages, and serves them once it leads. The run overhears the requests of
 * clients, and repeats them before the next server restarts.
 *
 * <p>A few surplus messages do not show in a stream that keeps removing others. The requests of a step are therefore
 * repeated unless all replicas have removed equally many messages, and that number stands still for a moment.
 */
final class MissedDeletions extends Defect {
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration EFFECT_TIME = Duration.ofMillis(500);

    /** After this time, the verification reports what still differs. */
    private static final Duration VERIFICATION_TIME = Duration.ofSeconds(30);

    MissedDeletions() {
        super(
                "repeat_deletions",
                Treatment.of(
                        "repeat the purges and deletions that a restarted server has missed",
                        "repeat missed purges and deletions"),
                Duration.ofSeconds(2));
    }

    @Override
    public boolean appliesTo(Plan plan, Step step) {
        boolean isRestartOrItsVerification = isRestart(step)
                || (Scopes.isVerification(step) && plan.steps().stream().anyMatch(MissedDeletions::isRestart));
        return isRestartOrItsVerification && !plan.isFailover();
    }

    private static boolean isRestart(Step step) {
        return !step.action().restartedServers().isEmpty();
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Watch(site);
    }

    @Override
    public Optional<String> explainTimeout(Plan plan, Progress progress, Step step, ClusterSnapshot snapshot) {
        return snapshot.streams().stream()
                .filter(stream -> isRestart(step))
                .flatMap(stream -> findStale(snapshot, stream).stream())
                .filter(damage -> step.action().restartedServers().stream().anyMatch(damage.staleServers()::contains))
                .findFirst()
                .map(damage -> Messages.format("""
                        Clients could read deleted messages of stream `%s` if a further server restarts. %s
                        Create a new plan, which repairs the stream first.""", StreamId.of(damage.stream()), damage.describe()));
    }

    private static Optional<ReplicaDamage> findStale(ClusterSnapshot snapshot, StreamState stream) {
        return ReplicaDamage.find(snapshot, stream)
                .filter(damage -> !damage.staleServers().isEmpty());
    }

    private static final class Watch implements Detector {
        private final RepairSite site;
        private final List<ServerName> restarted;
        private final Stopwatch sinceStart;
        private final Map<StreamId, List<ClientDeletion>> beforeStep;
        private final Map<StreamId, Integer> attempts = new HashMap<>();
        private final Set<StreamId> seenEqual = new HashSet<>();

        Watch(RepairSite site) {
            this.site = site;
            restarted = site.step().action().restartedServers();
            sinceStart = site.startStopwatch();
            beforeStep = site.probes().clientDeletions();
        }

        @Override
        public boolean isSettling(ClusterSnapshot snapshot) {
            if (Scopes.isVerification(site.step()) && sinceStart.exceeds(VERIFICATION_TIME)) {
                return false;
            }
            return findWatched(snapshot).stream()
                    .anyMatch(watched -> isUnconfirmed(watched)
                            || findStale(snapshot, watched.stream()).isPresent()
                            || (attempts.containsKey(watched.id())
                                    && ComparedReplicas.of(snapshot, watched.stream())
                                            .isEmpty()));
        }

        /** All streams share one call, so that they wait for the delay only once. */
        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            var actions = new ArrayList<Action>();
            for (Watched watched : findWatched(snapshot)) {
                if (watched.stream().live().leader() != null
                        && attempts.getOrDefault(watched.id(), 0) < MAX_ATTEMPTS
                        && site.probes().hasCredentialsFor(watched.id())) {
                    findAction(watched, snapshot).ifPresent(actions::add);
                }
            }
            return Repair.ofAny("clients have removed messages during a restart, and the replicas differ", actions)
                    .map(repair -> repair.withEffectTime(EFFECT_TIME))
                    .stream()
                    .toList();
        }

        /** The leader decides what each request removes, so it must not be the one that missed them. */
        private Optional<Action> findAction(Watched watched, ClusterSnapshot snapshot) {
            Optional<ReplicaDamage> stale = findStale(snapshot, watched.stream());
            if (stale.isEmpty() && !isUnconfirmed(watched)) {
                return Optional.empty();
            }
            List<ServerName> trusted = stale.map(ReplicaDamage::completeServers)
                    .orElseGet(() -> replicasOf(watched.stream())
                            .map(Replica::server)
                            .filter(server -> !restarted.contains(server))
                            .toList());
            if (!trusted.isEmpty() && !trusted.contains(watched.stream().live().leader())) {
                return Optional.of(new MoveStreamLeader(watched.id(), trusted));
            }
            List<ClientDeletion> deletions =
                    stale.isPresent() ? watched.findRepeatableFrom(0) : findDuringStep(watched);
            return deletions.isEmpty() ? Optional.empty() : Optional.of(new RepeatDeletions(watched.id(), deletions));
        }

        @Override
        public void beforeRemedy(Repair remedy) {
            remedy.actions().stream()
                    .filter(action -> !action.is(Trait.MOVES_LEADER))
                    .flatMap(action -> Stream.ofNullable(action.stream()))
                    .forEach(stream -> attempts.merge(stream, 1, Integer::sum));
        }

        /** Returns whether the restarted server may have missed a request of this step, and they can be repeated. */
        private boolean isUnconfirmed(Watched watched) {
            StreamState stream = watched.stream();
            List<Long> removed =
                    replicasOf(stream).map(Replica::countRemoved).distinct().toList();
            boolean areEqual = replicasOf(stream).count() == stream.members().size() && removed.size() == 1;
            if (areEqual
                    && site.hasLasted(List.of(watched.id(), removed), /* isTrue= */ true, ReplicaReadings.INTERVAL)) {
                seenEqual.add(watched.id());
            }
            return !seenEqual.contains(watched.id())
                    && !attempts.containsKey(watched.id())
                    && restarted.stream().anyMatch(stream::hasMember)
                    && !findDuringStep(watched).isEmpty()
                    && site.probes().hasCredentialsFor(watched.id());
        }

        private List<ClientDeletion> findDuringStep(Watched watched) {
            return watched.findRepeatableFrom(
                    beforeStep.getOrDefault(watched.id(), List.of()).size());
        }

        private static Stream<Replica> replicasOf(StreamState stream) {
            return stream.live().replicas().stream().filter(replica -> stream.hasMember(replica.server()));
        }

        /** Returns the replicated streams from which clients have removed messages; none until the server is back. */
        private List<Watched> findWatched(ClusterSnapshot snapshot) {
            if (!restarted.isEmpty() && !(site.hasStepCalled() && site.postconditionsHold(snapshot))) {
                return List.of();
            }
            var watched = new ArrayList<Watched>();
            site.probes()
                    .clientDeletions()
                    .forEach((id, deletions) -> id.in(snapshot)
                            .filter(stream -> stream.members().size() > 1)
                            .ifPresent(stream -> watched.add(new Watched(id, stream, deletions))));
            return watched;
        }
    }

    private record Watched(StreamId id, StreamState stream, List<ClientDeletion> deletions) {
        List<ClientDeletion> findRepeatableFrom(int index) {
            return deletions.subList(index, deletions.size()).stream()
                    .distinct()
                    .filter(deletion -> stream.consumers().stream()
                            .noneMatch(consumer -> deletion.mayAdvance(consumer.parsedConfig())))
                    .toList();
        }
    }
}

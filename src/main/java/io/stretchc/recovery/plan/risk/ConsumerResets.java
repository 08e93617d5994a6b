package io.stretchc.recovery.plan.risk;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ScaleCommands;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.ScaleUp;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the healthy consumers that the steps of a plan can reset, because they have one replica and the peers of their
 * stream change. If a peer is removed, or a joining server fills a gap, the meta leader assigns such a consumer to all
 * peers, and an empty one can win the election (2.10.27, 2.12.15).
 */
public final class ConsumerResets {

    private final ServerVersion version;
    private final Map<StreamId, StepId> firstPeerChanges = new HashMap<>();
    private final Map<StreamId, List<Peer>> removedPeers = new HashMap<>();
    private final Set<StreamId> scaledStreams = new HashSet<>();
    private final Set<StreamId> streamsMovedUnscaled = new HashSet<>();
    private final Set<ServerName> removedServers = new HashSet<>();
    private final Set<Map.Entry<StreamId, String>> consumersScaledFirst = new HashSet<>();
    private boolean addsServers;

    public ConsumerResets(ServerVersion version, List<Step> steps) {
        this.version = version;
        steps.forEach(this::recordEffects);
    }

    private void recordEffects(Step step) {
        Action action = step.action();
        Optional.ofNullable(action.removedMetaPeer()).map(Peer::name).ifPresent(removedServers::add);
        addsServers |= action.startedServer() != null;
        StreamId stream = action.stream();
        if (stream == null) {
            return;
        }
        action.consumerAction()
                .filter(edit -> !changesPeersOf(stream))
                .filter(edit -> Stream.of(1, ScaleUp.INTERIM_REPLICAS)
                        .anyMatch(before ->
                                edit.changes().contains(ConsumerEdit.scaling(before, ConsumerEdit.AS_MANY_AS_STREAM))))
                .ifPresent(edit -> consumersScaledFirst.add(Map.entry(stream, edit.consumer())));
        Peer removedPeer = action.removedStreamPeer();
        if (changesPeers(action)) {
            firstPeerChanges.putIfAbsent(stream, step.id());
        }
        if (action.configuredReplicas().isPresent()) {
            scaledStreams.add(stream);
        } else if (action.is(Trait.CHANGES_REPLICAS) && !scaledStreams.contains(stream)) {
            streamsMovedUnscaled.add(stream);
        }
        if (removedPeer != null) {
            removedPeers.computeIfAbsent(stream, id -> new ArrayList<>()).add(removedPeer);
        }
    }

    /** Returns whether an action moves or scales its stream, or replaces one of its peers. */
    public static boolean changesPeers(Action action) {
        return action.is(Trait.CHANGES_REPLICAS) || action.removedStreamPeer() != null;
    }

    public boolean changesPeersOf(StreamId stream) {
        return firstPeerChanges.containsKey(stream);
    }

    public boolean removes(ServerName server) {
        return removedServers.contains(server);
    }

    /** Returns the consumers that are at risk from this step on: it begins to change their stream, or removes a server. */
    public List<ConsumerLoss> findAt(Step step, ClusterSnapshot snapshot) {
        StreamId changed = step.action().stream();
        Peer removed = step.action().removedMetaPeer();
        if (changed != null && step.id().equals(firstPeerChanges.get(changed))) {
            return changed.in(snapshot).stream()
                    .flatMap(stream -> Stream.concat(find(stream, snapshot).stream(), findSkipRisk(stream).stream()))
                    .toList();
        }
        if (removed == null) {
            return List.of();
        }
        return snapshot.streams().stream()
                .filter(stream ->
                        stream.members().stream().anyMatch(peer -> peer.peer().equals(removed.id())))
                .flatMap(stream -> find(stream, snapshot).stream())
                .toList();
    }

    private static Optional<ConsumerLoss> findSkipRisk(StreamState stream) {
        boolean hasUnconsumedMessages = stream.config().hasInterestRetention()
                && !stream.consumers().isEmpty()
                && stream.maxOverReplicas(StreamState.Replica::messages) > 0;
        return hasUnconsumedMessages ? Optional.of(ConsumerLoss.ofNewInterestReplica(stream)) : Optional.empty();
    }

    /** Returns the consumers of a stream that any of the steps puts at risk. */
    public List<ConsumerLoss> find(StreamState stream, ClusterSnapshot snapshot) {
        return Stream.concat(
                        findReassignedConsumers(stream, snapshot).stream(), findConsumersAtRiskInMove(stream).stream())
                .toList();
    }

    /** Finds the healthy single-replica consumers that are at risk because the peers of their stream change. */
    private Optional<ConsumerLoss> findReassignedConsumers(StreamState stream, ClusterSnapshot snapshot) {
        Predicate<Member> isReachable = peer -> runs(peer.peer(), snapshot);
        int replicas = stream.config().replicas();
        if (replicas < 2 || !reassignsConsumers(stream, snapshot)) {
            return Optional.empty();
        }
        List<ConsumerState> consumers = stream.consumers().stream()
                .filter(consumer ->
                        consumer.durable() && consumer.replicas() == 1 && !consumer.hasLostQuorum(isReachable))
                .filter(consumer -> !consumersScaledFirst.contains(Map.entry(StreamId.of(stream), consumer.name())))
                .toList();
        if (consumers.isEmpty()) {
            return Optional.empty();
        }
        String reason =
                "Acknowledged messages may be redelivered: a consumer with one replica can be reset when a server"
                        + " leaves or joins its stream.";
        if (snapshot.meta().live().leader() != null
                && stream.members().stream().allMatch(isReachable)
                && stream.members().size() >= replicas) {
            var commands = ScaleCommands.of(snapshot, stream);
            reason += Messages.format(
                    " To keep its position, first give it %s replicas, beginning with `%s`.%s",
                    replicas, commands.nextConsumerEdit(consumers.get(0).name(), replicas), commands.describeStages());
        }
        return Optional.of(ConsumerLoss.of(stream, consumers, ConsumerLoss.Outcome.LOST, reason));
    }

    private boolean reassignsConsumers(StreamState stream, ClusterSnapshot snapshot) {
        StreamId id = StreamId.of(stream);
        if (removedPeers.getOrDefault(id, List.of()).stream().anyMatch(peer -> runs(peer.id(), snapshot))) {
            return true;
        }
        if (changesPeersOf(id)) {
            return !ServerFact.SINGLE_REPLICA_MOVES_RELIABLY.isTrueFor(version);
        }
        boolean losesPeer = stream.members().stream().anyMatch(peer -> peer.isAnyOf(removedServers));
        boolean gainsPeer =
                addsServers && stream.members().size() < stream.config().replicas();
        return (losesPeer || gainsPeer) && !ServerFact.GROUP_CHANGES_DESIRED.isTrueFor(version);
    }

    private Optional<ConsumerLoss> findConsumersAtRiskInMove(StreamState stream) {
        List<ConsumerState> durable =
                stream.consumers().stream().filter(ConsumerState::durable).toList();
        if (durable.isEmpty()
                || !streamsMovedUnscaled.contains(StreamId.of(stream))
                || stream.config().replicas() != 1
                || ServerFact.SINGLE_REPLICA_MOVES_RELIABLY.isTrueFor(version)) {
            return Optional.empty();
        }
        String reason = Messages.format("""
                Acknowledged messages may be redelivered: nats-server %s can reset consumers when it moves a stream
                with one replica. To keep their positions, first scale the stream to three replicas.%s""", version, new ScaleCommands(version, stream).describeStages());
        return Optional.of(ConsumerLoss.of(stream, durable, ConsumerLoss.Outcome.LOST, reason));
    }

    private static boolean runs(String peerId, ClusterSnapshot snapshot) {
        return snapshot.ownClusterServers().stream()
                .anyMatch(
                        server -> server.peer().equals(peerId) && server.jetstream() != ServerState.JetStream.DISABLED);
    }
}

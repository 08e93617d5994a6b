package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.steps.Step;
import io.stretchc.release.Quorum;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A stream during a move, with its peers divided into those that it is to leave and those that stay.
 *
 * @param leaving the peers that a step waits to lose and, while the others are more than the stream will keep, those that
 *     the placement excludes. A drain of several servers excludes them all, but moves one replica at a time.
 */
record MovingStream(StreamState state, List<Member> leaving, List<Member> staying, ClusterSnapshot snapshot) {

    static MovingStream of(StreamState state, Step step, ClusterSnapshot snapshot) {
        int awaited = step.action().awaitedReplicas();
        List<ServerName> named = step.after().stream()
                .flatMap(condition -> condition.serversToLeave(state).stream())
                .toList();
        long others =
                state.members().stream().filter(peer -> !peer.isAnyOf(named)).count();
        boolean hasPeersToLose = others > state.config().replicas() || (awaited > 0 && others > awaited);
        Predicate<Member> leaves =
                peer -> peer.isAnyOf(named) || (hasPeersToLose && !matchesPlacement(peer, state, snapshot));
        return new MovingStream(
                state,
                state.members().stream().filter(leaves).toList(),
                state.members().stream().filter(leaves.negate()).toList(),
                snapshot);
    }

    /** Nothing is known about an unreachable server, so it leaves only if a step names it. */
    private static boolean matchesPlacement(Member peer, StreamState state, ClusterSnapshot snapshot) {
        return findServer(peer, snapshot)
                .map(server -> matchesPlacement(server, state, snapshot))
                .orElse(true);
    }

    private static boolean matchesPlacement(ServerState server, StreamState state, ClusterSnapshot snapshot) {
        return snapshot.isInClusterOf(state, server) && matchesTags(server, state);
    }

    private static boolean matchesTags(ServerState server, StreamState state) {
        return Tag.matches(server.tags(), state.config().placementTags())
                && !server.tags().contains(Tag.NO_STREAMS);
    }

    private static Optional<ServerState> findServer(Member peer, ClusterSnapshot snapshot) {
        return snapshot.ownClusterServers().stream()
                .filter(server -> server.peer().equals(peer.peer()))
                .findFirst();
    }

    /** Returns whether the leader still counts old peers, but not all the servers that have a replica. */
    boolean ignoresNewPeers() {
        return !leaving.isEmpty() && state.hasReplicaOutsideGroup();
    }

    boolean isReachable(Member peer) {
        return findServer(peer, snapshot).isPresent();
    }

    boolean hasExtraPeers() {
        return state.members().size() > state.config().replicas();
    }

    /** Returns whether the stream has a leader, and every staying peer has its messages. */
    boolean isCopied() {
        return state.live().leader() != null
                && !staying.isEmpty()
                && !ignoresNewPeers()
                && state.findReplicaAheadOfLeader().isEmpty()
                && staying.stream()
                        .allMatch(peer -> isReachable(peer)
                                && peer.keepsUp()
                                && state.replicaOn(peer.name()).isPresent());
    }

    /** Returns whether nats-server would end the move now, were it not for consumers. */
    boolean awaitsOnlyConsumers() {
        return hasExtraPeers() && isCopied() && staying.size() >= state.config().replicas() && isLedByStayingPeer();
    }

    boolean isLedByStayingPeer() {
        return staying.stream().anyMatch(this::isLeader);
    }

    /** Returns the consumers that have a leaving peer, and no extra peers that would take its place. */
    List<ConsumerState> findBlockingConsumers() {
        return state.consumers().stream()
                .filter(consumer -> consumer.members().size() <= configuredReplicas(consumer))
                .filter(consumer -> consumer.members().stream().anyMatch(this::isLeaving))
                .toList();
    }

    /** Returns whether the stream has a leader, and no more or fewer peers than replicas. */
    boolean isSettled() {
        return state.live().leader() != null
                && state.members().size() == state.config().replicas();
    }

    boolean hasStrayReplica(ConsumerState consumer) {
        return state.findConsumersWithStrayReplica(snapshot).contains(consumer);
    }

    List<ServerName> stayingServers() {
        return staying.stream().flatMap(peer -> Stream.ofNullable(peer.name())).toList();
    }

    /** Returns whether a server outside the stream matches its placement. */
    boolean hasSpareServer() {
        return serversWithoutReplica().stream().anyMatch(server -> matchesPlacement(server, state, snapshot));
    }

    List<ServerState> serversWithoutReplica() {
        return snapshot.ownClusterServers().stream()
                .filter(server -> server.jetstream() != ServerState.JetStream.DISABLED)
                .filter(server -> !state.hasMember(server.name()))
                .toList();
    }

    /** Returns the cluster that the stream leaves; empty if it moves within one. */
    Optional<String> formerCluster() {
        return leaving.stream()
                .flatMap(peer -> findServer(peer, snapshot).stream())
                .filter(server -> !snapshot.isInClusterOf(state, server))
                .map(ServerState::cluster)
                .findFirst();
    }

    /** Until a move ends, nats-server looks for the replacement of a peer in the former cluster. */
    boolean hasSpareServerIn(String cluster) {
        return serversWithoutReplica().stream()
                .anyMatch(server -> server.cluster().equals(cluster) && matchesTags(server, state));
    }

    private boolean isLeader(Member peer) {
        ServerName leader = state.live().leader();
        return leader != null && peer.is(leader);
    }

    /**
     * Returns whether a consumer is on its way to the staying peers. A removal would delete an ephemeral one that still
     * has its old peer, and could leave a durable one without a current replica.
     */
    boolean isReplicating(ConsumerState consumer) {
        if (!consumer.durable()) {
            return consumer.members().size() > configuredReplicas(consumer)
                    && !consumer.hasLostQuorum(this::isReachable);
        }
        return consumer.isCatchingUp(peer -> isReachable(peer)
                        && state.members().stream()
                                .anyMatch(member -> member.peer().equals(peer.peer())))
                || consumer.isLeaderless(this::isReachable);
    }

    /** Returns whether a durable consumer has its leader on a staying peer, or so many replicas that no empty one can lead. */
    boolean keepsPosition(ConsumerState consumer) {
        ConsumerState.Live live = consumer.live();
        boolean keepsLeader = live != null && stayingServers().contains(live.leader());
        return !consumer.durable()
                || keepsLeader
                || Quorum.isReached(
                        consumer.members().stream()
                                .filter(peer -> !isLeaving(peer))
                                .count(),
                        staying.size());
    }

    boolean isLeaving(Member peer) {
        return leaving.stream().anyMatch(other -> other.peer().equals(peer.peer()));
    }

    /** An ephemeral consumer has one replica by default, except in interest and work-queue streams. */
    private int configuredReplicas(ConsumerState consumer) {
        if (consumer.replicas() > 0) {
            return consumer.replicas();
        }
        return consumer.durable() || !state.config().hasLimitsRetention()
                ? state.config().replicas()
                : 1;
    }
}

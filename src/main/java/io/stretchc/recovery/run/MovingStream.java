package io.stretchc.recovery.run;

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
 * @param leaving the peers that a step waits to lose and, while there are extra peers, those that the placement excludes
 */
record MovingStream(StreamState state, List<Member> leaving, List<Member> staying, ClusterSnapshot snapshot) {

    static MovingStream of(StreamState state, Step step, ClusterSnapshot snapshot) {
        boolean hasExtraPeers = state.members().size() > state.config().replicas();
        List<ServerName> named = step.after().stream()
                .flatMap(condition -> condition.serversToLeave(state).stream())
                .toList();
        Predicate<Member> leaves =
                peer -> peer.isAnyOf(named) || (hasExtraPeers && !matchesPlacement(peer, state, snapshot));
        return new MovingStream(
                state,
                state.members().stream().filter(leaves).toList(),
                state.members().stream().filter(leaves.negate()).toList(),
                snapshot);
    }

    /** Nothing is known about an unreachable server, so it leaves only if a step names it. */
    private static boolean matchesPlacement(Member peer, StreamState state, ClusterSnapshot snapshot) {
        return findServer(peer, snapshot)
                .map(server -> Tag.matches(server.tags(), state.config().placementTags())
                        && !server.tags().contains(Tag.NO_STREAMS))
                .orElse(true);
    }

    private static Optional<ServerState> findServer(Member peer, ClusterSnapshot snapshot) {
        return snapshot.ownClusterServers().stream()
                .filter(server -> server.peer().equals(peer.peer()))
                .findFirst();
    }

    /** Returns whether the leader still counts old peers, but not all the servers that have a replica. */
    boolean ignoresNewPeers() {
        return !leaving.isEmpty()
                && state.now().replicas().stream().anyMatch(replica -> !state.hasMember(replica.server()));
    }

    boolean isReachable(Member peer) {
        return findServer(peer, snapshot).isPresent();
    }

    boolean hasExtraPeers() {
        return state.members().size() > state.config().replicas();
    }

    /** Returns whether the stream has a leader, and every staying peer has its messages. */
    boolean isCopied() {
        return state.now().leader() != null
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
        ServerName leader = state.now().leader();
        return leader != null && staying.stream().anyMatch(peer -> peer.is(leader));
    }

    /** Returns the consumers that have a leaving peer, and no extra peers that would take its place. */
    List<ConsumerState> findBlockingConsumers() {
        return state.consumers().stream()
                .filter(consumer -> consumer.members().size() <= configuredReplicas(consumer))
                .filter(consumer -> consumer.members().stream().anyMatch(this::isLeaving))
                .toList();
    }

    List<ServerName> stayingServers() {
        return staying.stream().flatMap(peer -> Stream.ofNullable(peer.name())).toList();
    }

    /** Returns whether so many staying peers have a replica of the consumer that the others cannot elect a leader. */
    boolean keepsQuorumOfReplicas(ConsumerState consumer) {
        return consumer.members().stream().filter(peer -> !isLeaving(peer)).count() >= Quorum.of(staying.size());
    }

    private boolean isLeaving(Member peer) {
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

package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Detects a move whose leader hands over before the new peers have its messages (2.12.15). It only checks that they have
 * its Raft log. They then cannot lead, and ask for the messages every 5 s, while each old peer that is elected steps down
 * again after 0.5 s. The stream accepts almost no writes until a request happens to meet a leader.
 */
final class StalledHandover {
    /** Longer than the interval at which a new peer asks for messages, so that a handover that only stumbled can end. */
    private static final Duration STALL_TIME = Duration.ofSeconds(8);

    /** No leader that is handing over stays for this long. */
    private static final Duration STABLE_LEADER_TIME = Duration.ofSeconds(3);

    private static final String FAILURE = """
            The stream rejects writes: it has no leader, and its new peers lack messages that its former peers still \
            have. nats-server 2.12.15 can hand over the leadership too early, and then needs up to several minutes to \
            finish the move.

            Do not cancel the move or stop a former peer: that can lose consumer positions or messages. Run this \
            command again to keep waiting.""";

    private enum Symptom {
        LEADER,
        STALL
    }

    private final RepairSite site;

    StalledHandover(RepairSite site) {
        this.site = site;
    }

    /** Observes the stream in the next snapshot, and returns its move if that has stalled. */
    Optional<MovingStream> observe(StreamState state, ClusterSnapshot snapshot) {
        Step step = site.step();
        MovingStream move = MovingStream.of(withAllPeers(state), step, snapshot);
        boolean hasStableLeader = site.hasLasted(Symptom.LEADER, state.live().leader() != null, STABLE_LEADER_TIME);
        boolean isStalled = !hasStableLeader && awaitsMessages(step, move);
        return site.hasLasted(Symptom.STALL, isStalled, STALL_TIME) ? Optional.of(move) : Optional.empty();
    }

    /** Returns the impact, the cause and the remedy for a step that has timed out between two such leaders. */
    static Optional<String> describeFailure(Step step, ClusterSnapshot snapshot) {
        return Optional.ofNullable(step.action().stream())
                .flatMap(stream -> stream.in(snapshot))
                .filter(state -> state.live().leader() == null)
                .filter(state -> awaitsMessages(step, MovingStream.of(withAllPeers(state), step, snapshot)))
                .map(state -> FAILURE);
    }

    /** A leader that hands over takes the old peers out of the Raft group, although the stream is still assigned to them. */
    private static StreamState withAllPeers(StreamState state) {
        Stream<Member> unlisted = state.live().replicas().stream()
                .map(StreamState.Replica::server)
                .filter(server -> !state.hasMember(server))
                .map(server -> new Member(server, server.peerId(), Member.Live.withoutLag(/* current= */ false)));
        return state.with(Stream.concat(state.members().stream(), unlisted).toList(), state.consumers(), state.live());
    }

    private static boolean awaitsMessages(Step step, MovingStream move) {
        StreamState state = move.state();
        long onOldPeers = lastSequences(state, move.leaving()).max().orElse(0);
        return move.hasExtraPeers()
                && state.config().replicas() == step.action().awaitedReplicas()
                && state.members().stream().allMatch(move::isReachable)
                && !move.isLedByStayingPeer()
                && lastSequences(state, move.staying()).anyMatch(sequence -> sequence < onOldPeers);
    }

    private static LongStream lastSequences(StreamState state, List<Member> peers) {
        return peers.stream()
                .flatMap(peer -> state.replicaOn(peer.name()).stream())
                .mapToLong(StreamState.Replica::lastSequence);
    }
}

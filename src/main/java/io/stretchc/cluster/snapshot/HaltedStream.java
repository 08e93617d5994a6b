package io.stretchc.cluster.snapshot;

import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Quorum;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A stream whose replicas have stopped at a message in its Raft log that they reject, and that none has got past. A
 * restart applies that entry again. Scaling, moving and backing up the stream need a leader, so no request revives it
 * (2.14.11, 2.15.4).
 *
 * @param stopped the servers that report the error
 * @param source the fullest of their replicas. It has applied every entry before the rejected one, and so has every
 *     acknowledged message
 */
public record HaltedStream(StreamState stream, List<ServerName> stopped, Replica source) {

    private static final Comparator<Replica> FULLEST_FIRST = Comparator.comparingLong(Replica::lastSequence)
            .thenComparingLong(Replica::messages)
            .reversed()
            .thenComparing(Replica::server);

    public static Optional<HaltedStream> find(ClusterSnapshot snapshot, StreamState stream) {
        Predicate<ServerState> hasStopped =
                server -> server.healthErrors().stream().anyMatch(error -> error.rejected() && error.isAbout(stream));
        return stream.live().replicas().stream()
                .filter(replica ->
                        snapshot.serversNamed(replica.server()).stream().anyMatch(hasStopped))
                .min(FULLEST_FIRST)
                .filter(source -> source.lastSequence() == stream.maxOverReplicas(Replica::lastSequence))
                .map(source -> new HaltedStream(
                        stream,
                        snapshot.servers().stream()
                                .filter(hasStopped)
                                .map(ServerState::name)
                                .toList(),
                        source));
    }

    public static List<HaltedStream> in(ClusterSnapshot snapshot) {
        return snapshot.streams().stream()
                .flatMap(stream -> find(snapshot, stream).stream())
                .toList();
    }

    /** Returns the errors of a server's stopped replicas, without those of halted streams, which no restart helps. */
    public static List<ServerHealth.Failure> findRestartable(ClusterSnapshot snapshot, ServerState server) {
        return server.stoppedReplicas().stream()
                .filter(error -> !error.rejected()
                        || snapshot.stream(error.account(), error.stream())
                                .flatMap(stream -> find(snapshot, stream))
                                .isEmpty())
                .toList();
    }

    /** Returns the servers that have as many messages as the source, up to the same sequence. */
    public List<ServerName> completeServers() {
        return stream.live().replicas().stream()
                .filter(replica ->
                        replica.lastSequence() == source.lastSequence() && replica.messages() == source.messages())
                .map(Replica::server)
                .toList();
    }

    /** Returns whether the peers that report a replica are too few for a quorum. */
    public boolean hasOnlyMinorityLeft() {
        int groupSize = stream.members().size();
        return !Quorum.isReached(groupSize - unseenPeers().size(), groupSize);
    }

    /** Returns the peers that report no replica. They may have messages that all others lack. */
    public List<Member> unseenPeers() {
        return stream.members().stream()
                .filter(member -> stream.replicaOn(member.name()).isEmpty())
                .toList();
    }
}

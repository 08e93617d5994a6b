package io.stretchc.cluster.status.partition;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Quorum;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Servers of a cluster that reach each other. A cluster whose network is intact has one partition.
 *
 * @param snapshot the cluster as observed through one of these servers
 */
public record Partition(ClusterSnapshot snapshot) {
    /** The servers of this partition. The snapshot may also list servers that only accept connections. */
    public List<ServerState> servers() {
        return snapshot.ownClusterServers().stream()
                .filter(s -> !s.isGreetingOnly())
                .toList();
    }

    /** Returns whether the process with this server id is in this partition. */
    public boolean contains(String serverId) {
        return servers().stream().anyMatch(s -> s.live().id().equals(serverId));
    }

    /** Returns whether both have a process in common, as when only a single route is missing. */
    public boolean overlaps(Partition other) {
        return other.servers().stream().anyMatch(s -> contains(s.live().id()));
    }

    /**
     * Returns the meta leader if it has a quorum in this partition. Without one, it still claims to lead for a while.
     */
    Optional<ServerName> metaLeader() {
        return Optional.ofNullable(snapshot.meta().live().leader())
                .filter(leader -> countRunning(snapshot.meta().members()) >= snapshot.quorum());
    }

    /** Returns whether a stream has a leader and a quorum in this partition. */
    boolean acceptsWrites(StreamState stream) {
        return stream.live().leader() != null
                && Quorum.isReached(
                        countRunning(stream.members()), stream.members().size());
    }

    List<StreamState> writableStreams() {
        return snapshot.streams().stream().filter(this::acceptsWrites).toList();
    }

    boolean isRescueActive() {
        return servers().stream()
                .anyMatch(s -> s.live().meta() != null && s.live().meta().rescue());
    }

    boolean holdsReplicas(ServerState server) {
        return snapshot.streams().stream()
                .anyMatch(s -> s.replicaOn(server.name()).isPresent());
    }

    private long countRunning(List<Member> members) {
        List<ServerName> running = snapshot.voters().stream()
                .filter(s -> !s.isGreetingOnly() && s.jetstream() != ServerState.JetStream.DISABLED)
                .map(ServerState::name)
                .toList();
        return members.stream().filter(m -> m.isAnyOf(running)).count();
    }

    /**
     * Adds a process of an overlapping partition as partitioned, if it has the name of another one here. Servers accept
     * routes from only one process of a name, so each may see a different one.
     */
    public Partition withDuplicate(Partition other, String serverId) {
        if (snapshot.servers().stream().anyMatch(known -> known.live().id().equals(serverId))) {
            return this;
        }
        List<ServerState> duplicate = other.servers().stream()
                .filter(server -> server.live().id().equals(serverId)
                        && snapshot.server(server.name()).isPresent())
                .map(Survey::asGreetingOnly)
                .toList();
        return new Partition(snapshot.with(
                Stream.concat(snapshot.servers().stream(), duplicate.stream()).toList(),
                snapshot.meta(),
                snapshot.streams()));
    }
}

package io.stretchc.cluster.safety;

import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.StreamPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The restart-safety check: which Raft groups keep a quorum of current peers while some servers are stopped.
 *
 * <p>The {@code impactOn} methods assess one group each. {@code ok-to-stop} reports every group that does not keep its
 * quorum. {@code apply} asks {@link #allowsRestart}, which accepts the outages that no amount of waiting avoids.
 *
 * <p>A peer counts only if its server is reachable: after a SIGKILL, leaders report it as current for 20 s to 150 s
 * (nats-server 2.10 to 2.15). The health endpoint is not used, because it returns 200 before a server has caught up,
 * and can return 503 afterwards.
 */
public final class RestartSafety {
    private final ClusterSnapshot snapshot;
    private final List<ServerName> stopping;
    private final Set<String> reachablePeerIds;

    public RestartSafety(ClusterSnapshot snapshot, Collection<ServerName> stopping) {
        this.snapshot = snapshot;
        this.stopping = List.copyOf(stopping);
        this.reachablePeerIds = snapshot.voters().stream()
                .filter(server -> !server.isGreetingOnly() && server.jetstream() != ServerState.JetStream.DISABLED)
                .map(ServerState::peer)
                .collect(Collectors.toSet());
    }

    public QuorumImpact impactOnMetaGroup() {
        MetaGroup meta = snapshot.meta();
        return assess(meta.members(), meta.size(), meta.live().leader() != null);
    }

    public QuorumImpact impactOn(StreamState stream) {
        return assess(stream.members(), stream.members().size(), stream.live().leader() != null);
    }

    public QuorumImpact impactOn(ConsumerState consumer) {
        return assess(consumer.members(), consumer.members().size(), consumer.live() != null);
    }

    /**
     * Returns whether {@code apply} may restart the servers now: the meta group keeps its quorum, and no stream or
     * durable consumer has to be waited for.
     */
    public CheckResult evaluate() {
        return evidence()
                .then(() -> impactOnMetaGroup().outcome() == QuorumImpact.Outcome.KEEPS_QUORUM
                        && snapshot.streams().stream().noneMatch(this::mustWaitFor)
                        && findBlockingConsumers().isEmpty());
    }

    /** Returns whether the result of {@link #evaluate} is yes. */
    public boolean allowsRestart() {
        return evaluate().isYes();
    }

    /**
     * Returns whether the snapshot suffices for an answer. The groups that a server leads seem to have no leader while
     * its report is missing, and only that report shows whether its own replicas have their messages.
     */
    public CheckResult evidence() {
        var evidence = new Evidence(snapshot);
        return evidence.ofConnectedServers().and(evidence.ofMetaGroup());
    }

    /**
     * Returns whether a restart has to wait for the replicas of a stream. A stream without a leader is unavailable
     * already, and does not delay it.
     */
    public boolean mustWaitFor(StreamState stream) {
        return stream.live().leader() != null
                && isOnStoppingServer(stream.members())
                && !hasEnoughCurrentReplicas(stream)
                && !awaitsAnotherRepair(stream);
    }

    /** If replicas have stopped on several servers, one of these must restart first, and waiting helps neither. */
    private boolean awaitsAnotherRepair(StreamState stream) {
        boolean isRepair = stopping.stream()
                .flatMap(server -> snapshot.server(server).stream())
                .anyMatch(server -> !server.stoppedReplicas().isEmpty());
        return isRepair && !stopping.containsAll(snapshot.serversWithStoppedReplicaOf(stream));
    }

    /**
     * Returns whether a quorum of the stream's other replicas is current. A stream with one or two replicas pauses
     * during any restart, so it only needs its other replica to be current, if it has one.
     */
    public boolean hasEnoughCurrentReplicas(StreamState stream) {
        QuorumImpact impact = impactOn(stream);
        return impact.remainingCurrentPeers() >= Math.min(impact.quorum(), impact.size() - 1);
    }

    /** Returns the consumers that a restart has to wait for, as {@code ACCOUNT/STREAM/CONSUMER}. */
    public List<String> findBlockingConsumers() {
        var paths = new ArrayList<String>();
        for (StreamState stream : snapshot.streams()) {
            for (ConsumerState consumer : stream.consumers()) {
                if (consumer.durable() && mustWaitFor(consumer) && !awaitsAnotherRepair(stream)) {
                    paths.add(StreamPath.of(stream.account(), stream.name()) + "/" + consumer.name());
                }
            }
        }
        return paths;
    }

    /**
     * A consumer delays a restart only while waiting can help it. It cannot if the consumer has no quorum even now, and
     * it cannot bring back a stale peer, which the meta group has removed.
     */
    private boolean mustWaitFor(ConsumerState consumer) {
        QuorumImpact impact = impactOn(consumer);
        if (!impact.losesPeer() || !impact.hasLeaderAndQuorum()) {
            return false;
        }
        long peersThatCanCatchUp = consumer.members().stream()
                .filter(peer -> !peer.isAnyOf(stopping) && snapshot.meta().hasMember(peer.peer()))
                .count();
        return impact.remainingCurrentPeers() < Math.min(impact.quorum(), peersThatCanCatchUp);
    }

    private boolean isOnStoppingServer(List<Member> peers) {
        return peers.stream().anyMatch(peer -> peer.isAnyOf(stopping));
    }

    private QuorumImpact assess(List<Member> peers, int size, boolean hasLeader) {
        List<Member> reachable = peers.stream()
                .filter(peer -> reachablePeerIds.contains(peer.peer()))
                .toList();
        long remainingCurrent = reachable.stream()
                .filter(peer -> peer.keepsUp() && !peer.isAnyOf(stopping))
                .count();
        List<Member> lagging =
                reachable.stream().filter(peer -> !peer.keepsUp()).toList();
        return new QuorumImpact(
                size, hasLeader, isOnStoppingServer(reachable), reachable.size(), (int) remainingCurrent, lagging);
    }
}

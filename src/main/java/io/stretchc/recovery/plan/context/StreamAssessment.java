package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamSource;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is left of an observed stream. A <i>peer</i> is a server in the stream's Raft group, reachable or not; a
 * <i>holder</i> is a reachable peer that has a replica.
 *
 * @param replicas the number of replicas that it should have: the configured number; if no reachable server has the
 *     configuration, the declared number or that of its backup; otherwise the number of its known peers
 * @param groupSize the number of peers from which its quorum is computed
 * @param holders the reachable peers that have a replica, the one with the highest sequence first
 * @param messages the number of messages of the first holder
 * @param lastSequence the last sequence of the first holder
 * @param requiredBytes the file storage that each replica needs: its {@code max_bytes}, or its size if that is more
 * @param isDegraded whether a peer is unreachable or has no replica, or there are fewer peers than replicas
 * @param cluster in a super-cluster, the cluster in which it is or to which it is moving; otherwise null
 * @param targetCluster the cluster in which the plan leaves it; see {@link StreamClusters}
 */
public record StreamAssessment(
        StreamId id,
        StreamState state,
        int replicas,
        int groupSize,
        List<ServerName> holders,
        long messages,
        long lastSequence,
        long requiredBytes,
        boolean isDegraded,
        @Nullable String cluster,
        @Nullable String targetCluster) {
    private static final Comparator<Replica> HIGHEST_SEQUENCE_FIRST =
            Comparator.comparing(Replica::lastSequence).reversed().thenComparing(Replica::server);

    static StreamAssessment of(StreamState state, PlanningContext context) {
        List<Member> peers = state.members();
        List<Replica> held = state.live().replicas().stream()
                .filter(replica -> context.isReachable(replica.server()) && state.hasMember(replica.server()))
                .sorted(HIGHEST_SEQUENCE_FIRST)
                .toList();
        StreamConfig config = state.config();
        int replicas = config.replicas() > 0 ? config.replicas() : inferReplicas(state, context);
        boolean fullyReplicated = !peers.isEmpty() && peers.size() >= replicas && held.size() == peers.size();
        long messages = held.isEmpty() ? 0 : held.get(0).messages();
        long lastSequence = held.isEmpty() ? 0 : held.get(0).lastSequence();
        long requiredBytes =
                config.isFileStorage() ? Math.max(state.bytes(), config.parsed().maxBytes()) : 0;
        Optional<StreamSpec> declared = context.declaredStreams().find(state);
        return new StreamAssessment(
                StreamId.of(state),
                state,
                replicas,
                Math.max(peers.size(), replicas),
                held.stream().map(Replica::server).toList(),
                messages,
                lastSequence,
                requiredBytes,
                !fullyReplicated,
                context.streamClusters().current(state, declared),
                context.streamClusters().target(state, declared));
    }

    private static int inferReplicas(StreamState state, PlanningContext context) {
        Optional<Backup> backup = Optional.ofNullable(context.input().backups().get(StreamId.of(state)));
        return context.declaredStreams()
                .find(state)
                .map(StreamSpec::replicas)
                .or(() -> backup.map(Backup::replicas))
                .orElse(state.members().size());
    }

    public String account() {
        return state.account();
    }

    public String name() {
        return state.name();
    }

    /** Returns {@code ACCOUNT/STREAM}, as messages name the stream. */
    public String path() {
        return id.path();
    }

    /** Returns the placement tags of the observed configuration. */
    public List<String> tags() {
        return state.config().placementTags();
    }

    /** Returns whether the plan moves the stream to another cluster of a super-cluster. */
    public boolean changesCluster() {
        return !Objects.equals(cluster, targetCluster);
    }

    /** Returns whether a server is in the cluster of the stream, as every server is outside super-clusters. */
    public boolean isInCluster(ServerName server, PlanningContext context) {
        return context.streamClusters().isIn(server, cluster);
    }

    public @Nullable ServerName leader() {
        return state.live().leader();
    }

    /** Returns the size of the largest replica. */
    public long bytes() {
        return state.bytes();
    }

    /** Returns the peers whose names are known, sorted. */
    public List<ServerName> peers() {
        return state.members().stream()
                .flatMap(peer -> Stream.ofNullable(peer.name()))
                .sorted()
                .toList();
    }

    /** Returns whether the group has a peer of which only the id is known. */
    public boolean hasUnnamedPeer() {
        return state.members().stream().anyMatch(peer -> peer.name() == null);
    }

    public LossEntry.Impact impact() {
        return LossEntry.Impact.of(holders.size(), groupSize);
    }

    /** Returns whether some replicas are left, but too few to elect a leader. False if {@link #hasNoSurvivor}. */
    public boolean hasOnlyMinorityLeft() {
        return impact() == LossEntry.Impact.ONE_COPY_ALIVE || impact() == LossEntry.Impact.MINORITY_ALIVE;
    }

    /** Returns whether no reachable server has a replica. */
    public boolean hasNoSurvivor() {
        return impact().hasNoSurvivor();
    }

    /** Returns whether a majority of the group has a replica and is reachable. */
    public boolean hasQuorum() {
        return !hasNoSurvivor() && !hasOnlyMinorityLeft();
    }

    /** Returns whether the stream has more peers than replicas, which means that a move has not finished. */
    public boolean isMoving() {
        return state.members().size() > replicas;
    }

    /** Returns whether the stream is moving, and has everything that it needs to finish: a leader and all its peers. */
    public boolean isMoveUnderWay(PlanningContext context) {
        return isMoving()
                && leader() != null
                && !hasUnnamedPeer()
                && context.filterUnreachable(peers()).isEmpty();
    }

    /** Returns the peers, without those that a move under way leaves because they do not match the placement. */
    public List<ServerName> peersAfterMove(PlanningContext context) {
        return isMoveUnderWay(context)
                ? peers().stream()
                        .filter(peer -> isInCluster(peer, context))
                        .filter(peer ->
                                Tag.matches(Lists.without(context.tagsOf(peer), List.of(Tag.NO_STREAMS)), tags()))
                        .toList()
                : peers();
    }

    /** Returns whether the stream lacks replicas since servers were removed, and only its owner can change that. */
    public boolean isLeftUnrecovered(PlanningContext context) {
        return isDegraded
                && (hasNoSurvivor() || !context.hasCredentialsFor(id))
                && !hasEmptyPeer(context)
                && !context.absentServers().isEmpty();
    }

    /**
     * Returns the unreachable peers that were not declared lost. A peer that an earlier failover has removed from the
     * meta group was, although the stream may still list it.
     */
    public List<ServerName> peersThatMayReturn(PlanningContext context) {
        return context.unreachableOutsideSite(peersInMetaGroup(context));
    }

    /** Returns the peers that are in the meta group, reachable or not. */
    public List<ServerName> peersInMetaGroup(PlanningContext context) {
        return peers().stream().filter(context::isMetaMember).toList();
    }

    /** Returns whether an earlier removal has left the stream a peer short, which no later removal makes up for. */
    public boolean lacksPeerSinceRemoval(PlanningContext context) {
        return !hasNoSurvivor()
                && !hasUnnamedPeer()
                && peersInMetaGroup(context).size() < replicas;
    }

    public boolean hasStandInPeer(PlanningContext context) {
        return peers().stream().anyMatch(context::isRunningStandIn);
    }

    /** Returns whether a replica is missing or not current. */
    public boolean isBehind() {
        return isDegraded || hasLaggingPeer();
    }

    public boolean hasLaggingPeer() {
        return state.members().stream().anyMatch(peer -> !peer.keepsUp());
    }

    /** Returns whether a reachable peer has no replica, such as a server that came back with an empty store. */
    public boolean hasEmptyPeer(PlanningContext context) {
        return state.members().stream()
                .anyMatch(peer -> peer.isAnyOf(context.reachableServers().keySet()) && !peer.isAnyOf(holders));
    }

    /**
     * Returns whether a move has begun to a placement that too few survivors match. The peers need not show it yet, but
     * such a stream gets peers in the lost site as soon as there is a meta leader (2.15.1).
     */
    public boolean isMovingToUnfillablePlacement(PlanningContext context) {
        boolean hasPeerOutsidePlacement = peers().stream().anyMatch(peer -> !mayMatchPlacement(peer, context));
        return hasPeerOutsidePlacement
                && context.survivors().stream()
                                .filter(server ->
                                        isInCluster(server, context) && Tag.matches(context.tagsOf(server), tags()))
                                .count()
                        < replicas;
    }

    /** The tags of an unreachable server are unknown, so it may match. So may the server that a stand-in replaces. */
    private boolean mayMatchPlacement(ServerName server, PlanningContext context) {
        return !context.isReachable(server)
                || context.runningStandIns().contains(server)
                || (isInCluster(server, context) && Tag.matches(context.tagsOf(server), tags()));
    }

    /**
     * Returns whether a durable consumer lacks replicas, has a stray one, or has no leader although enough of its peers are reachable.
     */
    public boolean hasStuckConsumer(PlanningContext context) {
        Predicate<Member> isReachable = peer -> peer.name() != null && context.isReachable(peer.name());
        return !state.findConsumersWithStrayReplica(context.snapshot()).isEmpty()
                || state.consumers().stream()
                        .anyMatch(
                                consumer -> consumer.isLeaderless(isReachable) || consumer.isUnderReplicated(replicas));
    }

    /**
     * Returns the replica of a former peer if the stream has no leader and that replica has messages that all peers
     * lack.
     */
    public Optional<Replica> orphanedReplica() {
        if (leader() != null) {
            return Optional.empty();
        }
        return state.live().replicas().stream()
                .filter(replica -> replica.lastSequence() > lastSequence && !state.hasMember(replica.server()))
                .min(HIGHEST_SEQUENCE_FIRST);
    }

    /** Returns whether a follower has messages that the leader lacks, as after the election of an empty peer. */
    public boolean isLeaderBehind() {
        return state.findReplicaAheadOfLeader().isPresent();
    }

    /** Returns the server that has more messages than the leader. Call it only if {@link #isLeaderBehind}. */
    public ServerName serverAheadOfLeader() {
        return state.findReplicaAheadOfLeader().orElseThrow().server();
    }

    /** Hashes only the id, because assessments are map keys and the state with all its consumers is large. */
    @Override
    public int hashCode() {
        return id.hashCode();
    }

    /** Returns the stream of its own account and domain of which this is a mirror. */
    Optional<StreamId> findMirroredStream() {
        ParsedStreamConfig config = state.config().parsed();
        return config.mirror()
                .map(StreamSource::name)
                .filter(name -> !config.isExternalOrigin(name))
                .map(name -> new StreamId(account(), name));
    }
}

package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.release.Quorum;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A condition on one stream. Unless it says otherwise, it does not hold if the snapshot lacks the stream. */
public sealed interface StreamCondition extends Condition
        permits StreamCondition.ReplicaHasSequence,
                StreamCondition.StreamNeverWritten,
                StreamCondition.StreamTagged,
                StreamCondition.StreamScaled,
                StreamCondition.StreamFullyReplicated,
                StreamCondition.StreamCurrent,
                StreamCondition.NewPeersFilled,
                StreamCondition.StreamNotOnServers,
                StreamCondition.ReplicasLeaving,
                StreamCondition.ConsumerLeadersAmong,
                StreamCondition.StreamLeaderAmong,
                StreamCondition.StreamWithoutPeer,
                StreamAbsent,
                StreamParked,
                ConsumerCondition {
    @Override
    StreamId stream();

    /** Returns the kind of the condition together with its components other than the stream. */
    @Override
    Object equivalenceKey(LongUnaryOperator rank);

    /** Returns whether the given state of its stream satisfies the condition, assuming that no report is missing. */
    boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state);

    /** Evaluates the condition for the given state of its stream. Each of its servers that runs must have reported. */
    default CheckResult evaluate(ClusterSnapshot snapshot, StreamState state) {
        return new Evidence(snapshot).ofStream(state).then(() -> isSatisfiedBy(snapshot, state));
    }

    @Override
    default CheckResult evaluate(ClusterSnapshot snapshot) {
        return stream()
                .in(snapshot)
                .map(state -> evaluate(snapshot, state))
                .orElseGet(() -> new Evidence(snapshot).ofConnectedServers().then(() -> false));
    }

    default boolean holds(ClusterSnapshot snapshot, StreamState state) {
        return evaluate(snapshot, state).isYes();
    }

    /**
     * The server is reachable, and its replica has reached the sequence. A quorum must not be forced without that
     * replica.
     */
    @JsonTypeName("copy_held")
    record ReplicaHasSequence(
            StreamId stream,
            @JsonProperty("server") ServerName server,
            @JsonProperty("last_sequence") long lastSequence)
            implements StreamCondition {
        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            return new JetStreamEnabled(List.of(server)).holds(snapshot)
                    && hasReachedSequence(state, server, lastSequence);
        }

        /** The report of the one server decides. */
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot, StreamState state) {
            return new Evidence(snapshot).ofServer(server).then(() -> isSatisfiedBy(snapshot, state));
        }

        /**
         * Waiting is pointless if the server is up without the messages, and the stream has no leader that could send
         * them.
         */
        @Override
        public boolean isUnsatisfiable(ClusterSnapshot snapshot) {
            boolean isUp = snapshot.server(server)
                    .filter(state -> state.jetstream() == JetStream.ENABLED)
                    .isPresent();
            boolean isLeaderless = stream.in(snapshot)
                    .map(state -> state.live().leader() == null)
                    .orElse(true);
            return isUp
                    && isLeaderless
                    && new Evidence(snapshot).ofConnectedServers().isYes()
                    && isViolated(snapshot);
        }

        @Override
        public String describe() {
            return Messages.format("`%s` has a replica of `%s` up to sequence %s", server, stream.path(), lastSequence);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.replicaHasSequence(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(ReplicaHasSequence.class, server, rank.applyAsLong(lastSequence));
        }
    }

    /**
     * No reachable server has a message of the stream, or ever had one. All of them must have reported their streams.
     */
    @JsonTypeName("nothing_held")
    record StreamNeverWritten(StreamId stream) implements StreamCondition {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            boolean isEmpty = stream.in(snapshot).stream().allMatch(state -> isSatisfiedBy(snapshot, state));
            return CheckResult.of(isEmpty).and(new Evidence(snapshot).ofRunningServers());
        }

        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            return state.live().replicas().stream()
                    .allMatch(replica -> replica.messages() == 0 && replica.lastSequence() == 0);
        }

        @Override
        public String describe() {
            return Messages.format("no server has messages of stream `%s`", stream.path());
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamNeverWritten(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(StreamNeverWritten.class);
        }

        @Override
        public boolean protectsMessages() {
            return true;
        }
    }

    /** The stream is configured with exactly these placement tags. */
    @JsonTypeName("stream_tagged")
    record StreamTagged(
            StreamId stream,
            @JsonProperty("tags") @Stored(mayBeEmpty = true) List<String> tags,

            @JsonProperty("cluster") @Stored(optional = true) @Nullable
            String cluster)
            implements StreamCondition {
        /** Creates the condition for any cluster. */
        public StreamTagged(StreamId stream, List<String> tags) {
            this(stream, tags, null);
        }

        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            return Tag.areEquivalent(state.config().placementTags(), tags)
                    && (cluster == null || snapshot.clusterOf(state).equals(Optional.of(cluster)));
        }

        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot, StreamState state) {
            return state.members().isEmpty()
                    ? CheckResult.unknown("no reachable server has a replica")
                    : StreamCondition.super.evaluate(snapshot, state);
        }

        @Override
        public String describe() {
            return Messages.format("stream `%s` has the placement tags %s", stream.path(), tags)
                    + (cluster == null ? "" : " in cluster " + Messages.quote(cluster));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamTagged(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(StreamTagged.class, tags, Optional.ofNullable(cluster));
        }
    }

    /** The stream is configured with this number of replicas. */
    @JsonTypeName("stream_scaled")
    record StreamScaled(
            StreamId stream, @JsonProperty("replicas") int replicas) implements StreamCondition {
        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            return state.config().replicas() == replicas;
        }

        @Override
        public String describe() {
            return Messages.format("stream `%s` is configured with %s [replica|replicas]", stream.path(), replicas);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamScaled(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(StreamScaled.class, replicas);
        }
    }

    /**
     * The stream has a leader and exactly this number of replicas, all of which are reachable, current and have reached
     * the sequence. Sequences are compared, not message counts, because limits and work queues remove messages
     * legitimately.
     *
     * <p>Every durable consumer must also have a leader, all its replicas, and none that lags. A lagging replica would
     * reset the consumer when the others leave.
     */
    @JsonTypeName("stream_whole")
    record StreamFullyReplicated(
            StreamId stream,
            @JsonProperty("replicas") int replicas,
            @JsonProperty("last_sequence") long lastSequence) implements StreamCondition {
        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            return state.live().leader() != null
                    && state.members().size() == replicas
                    && state.members().stream().allMatch(member -> isCaughtUp(snapshot, state, member, lastSequence))
                    && areConsumersCurrent(snapshot, state)
                    && state.consumers().stream().noneMatch(consumer -> consumer.isUnderReplicated(replicas));
        }

        @Override
        public String describe() {
            return Messages.format("""
                stream `%s` has a leader and %s current [replica|replicas]%s, and its
                durable consumers are fully replicated""", stream.path(), replicas, describeSequence(lastSequence));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamFullyReplicated(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(StreamFullyReplicated.class, replicas, rank.applyAsLong(lastSequence));
        }

        @Override
        public boolean isAboutHealth() {
            return true;
        }
    }

    /**
     * The stream has a leader and at least this number of reachable replicas, all of which are current and have reached
     * the sequence. Plans use it instead of {@link StreamFullyReplicated} while the stream has a dead replica that is replaced
     * next.
     */
    @JsonTypeName("stream_current")
    record StreamCurrent(
            StreamId stream,
            @JsonProperty("members") int reachableReplicas,
            @JsonProperty("last_sequence") long lastSequence)
            implements StreamCondition {
        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            List<Member> reachable = state.members().stream()
                    .filter(member -> mayRunJetStream(snapshot, member))
                    .toList();
            return state.live().leader() != null
                    && reachable.size() >= reachableReplicas
                    && reachable.stream().allMatch(member -> isCaughtUp(snapshot, state, member, lastSequence));
        }

        @Override
        public String describe() {
            return Messages.format("""
                stream `%s` has a leader and at least %s reachable [replica|replicas], all current%s""", stream.path(), reachableReplicas, describeSequence(lastSequence));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamCurrent(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(StreamCurrent.class, reachableReplicas, rank.applyAsLong(lastSequence));
        }

        @Override
        public boolean isAboutHealth() {
            return true;
        }
    }

    /**
     * No reachable peer of the stream lacks messages up to the sequence, or too few are reachable to elect a leader.
     * One more empty peer then cannot give empty peers a quorum of their own. The same holds for its durable consumers,
     * whose elections can take seconds longer.
     */
    @JsonTypeName("new_peers_filled")
    record NewPeersFilled(
            StreamId stream, @JsonProperty("last_sequence") long lastSequence) implements StreamCondition {
        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            long reachable = state.members().stream()
                    .filter(member -> mayRunJetStream(snapshot, member))
                    .count();
            return !Quorum.isReached(reachable, state.config().replicas())
                    || (new StreamCurrent(stream, 1, lastSequence).isSatisfiedBy(snapshot, state)
                            && areConsumersCurrent(snapshot, state));
        }

        /** The system account cannot repair a consumer, which must not keep other streams from accepting writes. */
        @Override
        public Optional<Condition> essentialPart() {
            return Optional.of(new StreamCurrent(stream, 1, lastSequence));
        }

        @Override
        public String describe() {
            return Messages.format(
                    "the reachable replicas of stream `%s` are current%s, as are its durable consumers, or have no quorum yet",
                    stream.path(), describeSequence(lastSequence));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.newPeersFilled(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(NewPeersFilled.class, rank.applyAsLong(lastSequence));
        }

        @Override
        public boolean isAboutHealth() {
            return true;
        }
    }

    /** The peers of the stream are known, and none of the servers is among them. */
    @JsonTypeName("stream_off")
    record StreamNotOnServers(
            StreamId stream, @JsonProperty("servers") List<ServerName> servers) implements StreamCondition {
        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            return !state.members().isEmpty()
                    && state.members().stream()
                            .noneMatch(member -> servers.stream().anyMatch(member::is));
        }

        @Override
        public List<ServerName> serversToLeave(StreamState state) {
            return servers;
        }

        @Override
        public String describe() {
            return Messages.format("stream `%s` has no replica on %s", stream.path(), servers);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamNotOnServers(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(StreamNotOnServers.class, servers);
        }

        @Override
        public boolean isEmpty() {
            return servers.isEmpty();
        }
    }

    /**
     * At most this many peers of the stream are on the servers, or the stream has an extra peer because it is moving.
     * Together with {@link StreamFullyReplicated}, which rules out the extra peer, it shows that a move has ended.
     *
     * @param unless the state of the destination that satisfies the condition too; null if there is none
     */
    @JsonTypeName("replicas_leaving")
    record ReplicasLeaving(
            StreamId stream,
            @JsonProperty("servers") List<ServerName> servers,

            @JsonProperty("remaining") @Stored(optional = true)
            int remaining,

            @JsonProperty("unless") @Stored(optional = true) @Nullable
            DestinationLimit unless)
            implements StreamCondition {

        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            boolean isMoving = state.members().size() > state.config().replicas();
            return isMoving
                    || (unless != null && unless.isReached(state::hasMember))
                    || (!state.members().isEmpty()
                            && servers.stream().filter(state::hasMember).count() <= remaining);
        }

        /** The replicas leave in the order of the servers. */
        @Override
        public List<ServerName> serversToLeave(StreamState state) {
            List<ServerName> peers = servers.stream().filter(state::hasMember).toList();
            int excess = Math.max(0, peers.size() - remaining);
            if (unless == null) {
                return peers.subList(0, excess);
            }
            // Other steps move the rest of the excess, to other destinations.
            int extraPeers = Math.max(0, state.members().size() - state.config().replicas());
            return peers.subList(0, Math.min(excess, extraPeers));
        }

        @Override
        public String describe() {
            String count = remaining == 0 ? "no replica" : "at most " + Messages.formatCount(remaining, "replica");
            String alternative = unless == null ? "" : " or " + unless.describe();
            return Messages.format(
                    "stream `%s` has %s on %s%s, or is being moved", stream.path(), count, servers, alternative);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.replicasLeaving(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(ReplicasLeaving.class, servers, remaining, Optional.ofNullable(unless));
        }
    }

    /** One of the servers leads each durable consumer of the stream that has a replica on one of them. */
    @JsonTypeName("consumers_led")
    record ConsumerLeadersAmong(
            StreamId stream, @JsonProperty("servers") List<ServerName> servers) implements StreamCondition {
        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            return findLedElsewhere(state).isEmpty();
        }

        /** Returns the consumers that violate the condition, including those that are electing a leader. */
        public List<ConsumerState> findLedElsewhere(StreamState state) {
            return state.consumers().stream()
                    .filter(consumer ->
                            consumer.durable() && consumer.members().stream().anyMatch(peer -> peer.isAnyOf(servers)))
                    .filter(consumer -> consumer.live() == null
                            || !servers.contains(consumer.live().leader()))
                    .toList();
        }

        @Override
        public String describe() {
            return Messages.format("the consumers of stream `%s` have their leaders on %s", stream.path(), servers);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.consumerLeadersAmong(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(ConsumerLeadersAmong.class, servers);
        }

        @Override
        public boolean isAboutHealth() {
            return true;
        }
    }

    /** One of the servers leads the stream. */
    @JsonTypeName("stream_led")
    record StreamLeaderAmong(
            StreamId stream, @JsonProperty("servers") List<ServerName> servers) implements StreamCondition {
        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            ServerName leader = state.live().leader();
            return leader != null && servers.contains(leader);
        }

        @Override
        public String describe() {
            return "the leader of stream " + Messages.quote(stream.path()) + " is "
                    + (servers.size() == 1 ? "" : "one of ") + Messages.quoteAll(servers);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamLeaderAmong(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(StreamLeaderAmong.class, servers);
        }
    }

    /** The peers of the stream are known, and the peer id is neither among them nor among those of a consumer. */
    @JsonTypeName("stream_off_peer")
    record StreamWithoutPeer(
            StreamId stream, @JsonProperty("peer") String peerId) implements StreamCondition {
        @Override
        public boolean isSatisfiedBy(ClusterSnapshot snapshot, StreamState state) {
            Stream<Member> consumerMembers =
                    state.consumers().stream().flatMap(consumer -> consumer.members().stream());
            return !state.members().isEmpty()
                    && Stream.concat(state.members().stream(), consumerMembers)
                            .noneMatch(member -> member.peer().equals(peerId));
        }

        @Override
        public String describe() {
            return Messages.format("stream `%s` and its consumers no longer have peer `%s`", stream.path(), peerId);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamWithoutPeer(this);
        }

        @Override
        public Object equivalenceKey(LongUnaryOperator rank) {
            return List.of(StreamWithoutPeer.class, peerId);
        }
    }

    /** Returns whether each durable consumer that has a quorum also has a leader, and no reachable replica that lags. */
    private static boolean areConsumersCurrent(ClusterSnapshot snapshot, StreamState state) {
        return state.consumers().stream()
                .noneMatch(consumer -> consumer.isCatchingUp(member -> isReachable(snapshot, member))
                        || consumer.isLeaderless(member -> isReachable(snapshot, member)));
    }

    private static boolean isReachable(ClusterSnapshot snapshot, Member member) {
        return member.name() != null && snapshot.server(member.name()).isPresent();
    }

    /** Returns whether the replica is current, reachable, and has reached the sequence. */
    private static boolean isCaughtUp(ClusterSnapshot snapshot, StreamState state, Member member, long sequence) {
        ServerName server = member.name();
        return server != null
                && member.keepsUp()
                && isReachable(snapshot, member)
                && hasReachedSequence(state, server, sequence);
    }

    private static boolean hasReachedSequence(StreamState state, ServerName server, long sequence) {
        return state.live().replicas().stream()
                .anyMatch(replica -> replica.server().equals(server) && replica.lastSequence() >= sequence);
    }

    /** Every replica has reached sequence 0, so that goes without saying. */
    private static String describeSequence(long lastSequence) {
        return lastSequence == 0 ? "" : " at sequence " + lastSequence + " or later";
    }

    private static boolean mayRunJetStream(ClusterSnapshot snapshot, Member member) {
        return snapshot.ownClusterServers().stream()
                .anyMatch(server -> server.peer().equals(member.peer()) && server.jetstream() != JetStream.DISABLED);
    }
}

package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.safety.RestartSafety;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A condition on the meta group. */
public sealed interface MetaCondition extends Condition {
    /**
     * One server claims to be the meta leader, and a quorum of peers is reachable. Neither report is enough alone:
     * followers name a dead leader for more than 20 s (2.10 to 2.14), and a leader that has lost its followers still
     * claims to lead for 10 to 20 s (2.10.27, 2.15.1).
     */
    @JsonTypeName("meta_led")
    record MetaLeaderElected() implements MetaCondition {
        @Override
        public boolean holds(ClusterSnapshot snapshot) {
            return snapshot.hasNoMetaGroup()
                    || (hasMetaLeader(snapshot) && countReachablePeers(snapshot) >= snapshot.quorum());
        }

        private static long countReachablePeers(ClusterSnapshot snapshot) {
            return snapshot.voters().stream()
                    .filter(server -> server.jetstream() != ServerState.JetStream.DISABLED)
                    .filter(server -> snapshot.meta().members().stream()
                            .anyMatch(member -> member.peer().equals(server.peer())))
                    .count();
        }

        @Override
        public String describe() {
            return "the meta group has one leader and a quorum";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.metaLeaderElected(this);
        }
    }

    /**
     * No reachable server claims to be the meta leader. A leader that has lost its quorum keeps the claim for up to 20
     * s (2.10.27, 2.15.1).
     */
    @JsonTypeName("nobody_leads")
    record NoMetaLeaderClaim() implements MetaCondition {
        @Override
        public boolean holds(ClusterSnapshot snapshot) {
            return snapshot.meta().live().claims().isEmpty();
        }

        @Override
        public String describe() {
            return "no server claims to be the meta leader";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.noMetaLeaderClaim(this);
        }

        @Override
        public boolean forbidsLeader() {
            return true;
        }
    }

    /**
     * The servers have written all entries of the meta log to a Raft snapshot, which each does once a minute.
     *
     * <p>An empty server that gets a stream assignment from the log, and not from a snapshot, treats the stream as new.
     * If the server that has the messages stalls for some seconds, the empty servers then elect a stream leader without
     * it (2.12.15).
     *
     * @param throughIndex the last entry that must be in the snapshot; 0 for all entries
     */
    @JsonTypeName("meta_saved")
    record MetaSnapshotSaved(
            @JsonProperty("servers") List<ServerName> servers,

            @JsonProperty("through") @Stored(optional = true)
            long throughIndex)
            implements MetaCondition, Condition.OfServers {
        /** Requires all entries, which takes at most a minute only if the log has stopped growing. */
        public MetaSnapshotSaved(List<ServerName> servers) {
            this(servers, 0);
        }

        /** Requires the entries that exist now. While there is a meta leader, applications keep adding others. */
        public static MetaSnapshotSaved ofPresentEntries(List<ServerName> servers, ClusterSnapshot snapshot) {
            long lastIndex = servers.stream()
                    .flatMap(server -> findLog(snapshot, server).stream())
                    .mapToLong(ServerState.MetaLog::lastIndex)
                    .reduce(0, Math::max);
            return new MetaSnapshotSaved(servers, lastIndex);
        }

        @Override
        public boolean holds(ClusterSnapshot snapshot, ServerName server) {
            return findLog(snapshot, server)
                    .filter(log -> log.entriesSinceSnapshot() > 0)
                    .map(log -> throughIndex > 0 && log.lastIndex() - log.entriesSinceSnapshot() >= throughIndex)
                    .orElse(true);
        }

        private static Optional<ServerState.MetaLog> findLog(ClusterSnapshot snapshot, ServerName server) {
            return snapshot.server(server).map(state -> state.live().meta()).map(ServerState.MetaView::log);
        }

        @Override
        public String describeFor(List<ServerName> subset) {
            return Messages.format(
                    "%s [has|have] persisted the Raft log of the meta group (takes up to a minute)", subset);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.metaSnapshotSaved(this);
        }
    }

    /**
     * No server claims to be the meta leader or names another one as leader. A server that names one refuses a rescue
     * with {@code raft: leader is known} (2.15).
     */
    @JsonTypeName("no_meta_leader")
    record NoMetaLeaderKnown() implements MetaCondition {
        @Override
        public boolean holds(ClusterSnapshot snapshot) {
            return snapshot.meta().live().claims().isEmpty()
                    && snapshot.voters().stream()
                            .map(server -> server.live().meta())
                            .allMatch(view -> view == null || view.leader() == null);
        }

        @Override
        public String describe() {
            return "no server reports a meta leader";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.noMetaLeaderKnown(this);
        }

        @Override
        public boolean forbidsLeader() {
            return true;
        }
    }

    /** The meta leader lists the server as a peer. No planner uses this condition, but the plan format includes it. */
    @JsonTypeName("meta_member")
    record MetaMember(@JsonProperty("server") ServerName server) implements MetaCondition {
        @Override
        public boolean holds(ClusterSnapshot snapshot) {
            return hasMetaLeader(snapshot) && snapshot.meta().hasMember(server);
        }

        @Override
        public String describe() {
            return Messages.format("`%s` is a peer of the meta group", server);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.metaMember(this);
        }
    }

    /** The meta leader lists all the servers as peers, and they are current. */
    @JsonTypeName("meta_current")
    record MetaCurrent(@JsonProperty("servers") List<ServerName> servers)
            implements MetaCondition, Condition.OfServers {
        @Override
        public boolean holds(ClusterSnapshot snapshot, ServerName server) {
            if (snapshot.hasNoMetaGroup()) {
                return true;
            }
            return new MetaLeaderElected().holds(snapshot)
                    && snapshot.meta().members().stream().anyMatch(member -> member.keepsUp() && member.is(server));
        }

        @Override
        public String describeFor(List<ServerName> subset) {
            return Messages.format("%s [is a current peer|are current peers] of the meta group", subset);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.metaCurrent(this);
        }

        @Override
        public boolean isAboutHealth() {
            return true;
        }
    }

    /**
     * No reachable server has a quorum that a rescue has lowered. With a lowered quorum, both halves of a partitioned
     * cluster could elect a leader (2.15).
     */
    @JsonTypeName("natural_quorum")
    record NaturalQuorum() implements MetaCondition {
        @Override
        public boolean holds(ClusterSnapshot snapshot) {
            return snapshot.voters().stream()
                    .map(server -> server.live().meta())
                    .noneMatch(view -> view != null && view.rescue());
        }

        @Override
        public String describe() {
            return "no server has a lowered quorum";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.naturalQuorum(this);
        }
    }

    /** There is a meta leader, and it does not list the server as a peer. */
    @JsonTypeName("not_meta_member")
    record NotMetaMember(@JsonProperty("server") ServerName server) implements MetaCondition {
        @Override
        public boolean holds(ClusterSnapshot snapshot) {
            return snapshot.hasNoMetaGroup()
                    || (hasMetaLeader(snapshot) && !snapshot.meta().hasMember(server));
        }

        @Override
        public String describe() {
            return Messages.format("`%s` is not a peer of the meta group", server);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.notMetaMember(this);
        }
    }

    /** There is a meta leader, and it does not list the peer id. */
    @JsonTypeName("not_meta_peer")
    record NotMetaPeer(@JsonProperty("peer") String peerId) implements MetaCondition {
        @Override
        public boolean holds(ClusterSnapshot snapshot) {
            return hasMetaLeader(snapshot) && !snapshot.meta().hasMember(peerId);
        }

        @Override
        public String describe() {
            return Messages.format("peer id `%s` is not in the meta group", peerId);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.notMetaPeer(this);
        }
    }

    /**
     * The meta leader reports the servers as offline, or does not list them. After a SIGKILL it considers a server
     * online for 150 to 240 s, and would keep the dead replica of a stream that is scaled down (2.10.27).
     */
    @JsonTypeName("known_dead")
    record ReportedOffline(@JsonProperty("servers") List<ServerName> servers)
            implements MetaCondition, Condition.OfServers {
        @Override
        public boolean holds(ClusterSnapshot snapshot, ServerName server) {
            return new MetaLeaderElected().holds(snapshot)
                    && snapshot.meta().members().stream()
                            .filter(member -> member.is(server))
                            .allMatch(member -> member.live().offline());
        }

        @Override
        public String describeFor(List<ServerName> subset) {
            return Messages.format(
                    "the meta leader reports %s as offline (takes up to four minutes after a crash)", subset);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.reportedOffline(this);
        }

        @Override
        public List<ServerName> unreachableServers() {
            return servers;
        }
    }

    /** One of the servers claims to be the meta leader, and no other server does. */
    @JsonTypeName("meta_leader_among")
    record MetaLeaderAmong(@JsonProperty("servers") List<ServerName> servers) implements MetaCondition {
        @Override
        public boolean holds(ClusterSnapshot snapshot) {
            ServerName leader = snapshot.meta().live().leader();
            return leader != null && servers.contains(leader);
        }

        @Override
        public List<ServerName> acceptedMetaLeaders() {
            return servers;
        }

        @Override
        public String describe() {
            return "the meta leader is " + (servers.size() == 1 ? "" : "one of ") + Messages.quoteAll(servers);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.metaLeaderAmong(this);
        }
    }

    /**
     * The server can restart without costing the meta group, a stream or a durable consumer its quorum; see {@link
     * RestartSafety#allowsRestart}.
     *
     * @param others the servers that restart at the same time, because they share its host
     */
    @JsonTypeName("majority_without")
    record QuorumWithout(
            @JsonProperty("server") ServerName server,
            @JsonProperty("others") @Stored(optional = true) List<ServerName> others)
            implements MetaCondition {
        public QuorumWithout(ServerName server) {
            this(server, List.of());
        }

        public static QuorumWithout all(List<ServerName> servers) {
            return new QuorumWithout(servers.get(0), servers.subList(1, servers.size()));
        }

        public List<ServerName> servers() {
            return Stream.concat(Stream.of(server), others.stream()).toList();
        }

        @Override
        public boolean holds(ClusterSnapshot snapshot) {
            return new RestartSafety(snapshot, servers()).allowsRestart();
        }

        @Override
        public String describeUnmet(ClusterSnapshot snapshot) {
            List<String> consumers = new RestartSafety(snapshot, servers()).findBlockingConsumers();
            return consumers.isEmpty()
                    ? describe()
                    : describe() + ", and so does consumer " + Messages.quote(consumers.get(0));
        }

        /**
         * Returns whether the stream keeps a quorum of reachable, current replicas without the server. Where it cannot,
         * all its other replicas must be reachable and current.
         */
        public boolean hasEnoughCurrentReplicas(ClusterSnapshot snapshot, StreamState stream) {
            return new RestartSafety(snapshot, servers()).hasEnoughCurrentReplicas(stream);
        }

        @Override
        public String describe() {
            return Messages.format(
                    "the meta group and every stream with three or more replicas keep their quorum without %s",
                    servers());
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.quorumWithout(this);
        }

        @Override
        public boolean isAboutHealth() {
            return true;
        }

        @Override
        public boolean concerns(StreamId other) {
            return true;
        }
    }

    private static boolean hasMetaLeader(ClusterSnapshot snapshot) {
        return snapshot.meta().live().leader() != null;
    }
}

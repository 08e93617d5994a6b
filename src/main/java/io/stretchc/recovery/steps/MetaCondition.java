package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.safety.RestartSafety;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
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
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return new Evidence(snapshot)
                    .ofMetaGroup()
                    .then(() -> snapshot.hasNoMetaGroup()
                            || (hasMetaLeader(snapshot) && countReachablePeers(snapshot) >= snapshot.quorum()));
        }

        private static long countReachablePeers(ClusterSnapshot snapshot) {
            return snapshot.voters().stream()
                    .filter(server -> !server.isGreetingOnly() && server.jetstream() != ServerState.JetStream.DISABLED)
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
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return onAllServers(snapshot, snapshot.meta().live().claims().isEmpty());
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
        public boolean excludesMetaLeader() {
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
     * @param throughIndex the last entry that must be in the snapshot; 0 if the plan names none
     * @param assumptions the servers that did not report their log to the planner, for example because the credentials
     *     may not request RAFTZ. That must not make a failover impossible
     */
    @JsonTypeName("meta_saved")
    record MetaSnapshotSaved(
            @JsonProperty("servers") List<ServerName> servers,

            @JsonProperty("through") @Stored(optional = true)
            long throughIndex,

            @JsonProperty("assumed") @Stored(optional = true)
            List<Assumption> assumptions)
            implements MetaCondition, Condition.OfServers {
        /** The interval between two Raft snapshots, and time to write one. */
        public static final Duration TIME_TO_SAVE = Duration.ofSeconds(75);

        /**
         * Stands in for the log of a server that still does not report it. The server counts as having saved it once it
         * reports a Raft snapshot that is newer than the assumption.
         *
         * @param afterSecond the Unix time after which it also counts as saved without that, by its own clock
         * @param needsSnapshot whether time alone never suffices, because the server may postpone its snapshots
         */
        public record Assumption(
                @JsonProperty("server") ServerName server,
                @JsonProperty("after") long afterSecond,

                @JsonProperty("needs_snapshot") @Stored(optional = true)
                boolean needsSnapshot) {
            private boolean isMetBy(ServerState state) {
                long madeAtSecond = afterSecond - TIME_TO_SAVE.toSeconds();
                boolean hasSaved = findLastSave(state)
                        .filter(second -> second > madeAtSecond)
                        .isPresent();
                boolean hasHadTime = state.time()
                        .filter(now -> now.getEpochSecond() > afterSecond)
                        .isPresent();
                return server.equals(state.name()) && (hasSaved || (hasHadTime && !needsSnapshot));
            }
        }

        /** Requires all entries, and a report of every server. */
        public MetaSnapshotSaved(List<ServerName> servers) {
            this(servers, 0);
        }

        /** Requires a report of every server. */
        public MetaSnapshotSaved(List<ServerName> servers, long throughIndex) {
            this(servers, throughIndex, List.of());
        }

        /**
         * Requires the entries that exist now. While there is a meta leader, applications keep adding others. If all are
         * saved, the servers may not have been asked for an index.
         */
        public static MetaSnapshotSaved ofPresentEntries(
                List<ServerName> servers, ClusterSnapshot snapshot, List<ServerName> postponing) {
            return new MetaSnapshotSaved(
                    servers,
                    findLastIndex(servers, snapshot),
                    findAssumptions(servers, snapshot, MetaSnapshotSaved::lacksReportOfLog, postponing));
        }

        /** A step awaits only the entries that exist when it begins, but it does so on every version. */
        @Override
        public MetaSnapshotSaved startingAt(ClusterSnapshot snapshot) {
            List<ServerName> unsaved = servers.stream()
                    .filter(server -> snapshot.server(server)
                                    .filter(MetaSnapshotSaved::reportsLog)
                                    .isEmpty()
                            || !holds(snapshot, server))
                    .toList();
            var assumed = new ArrayList<>(findAssumptions(unsaved, snapshot, state -> !reportsLog(state), List.of()));
            assumed.addAll(findAssumptionsOfUnreachable(unsaved, snapshot));
            return new MetaSnapshotSaved(unsaved, findLastIndex(unsaved, snapshot), assumed);
        }

        /** Returns this condition without the last of the entries that it names. */
        public MetaSnapshotSaved withoutLastEntry() {
            return new MetaSnapshotSaved(servers, Math.max(0, throughIndex - 1), assumptions);
        }

        /** Otherwise a server that never reports its log would count as having saved it as soon as it responds. */
        private static List<Assumption> findAssumptionsOfUnreachable(
                List<ServerName> servers, ClusterSnapshot snapshot) {
            return servers.stream()
                    .filter(server ->
                            snapshot.server(server).flatMap(ServerState::time).isEmpty())
                    .flatMap(server -> snapshot.latestServerTime().stream()
                            .map(now -> new Assumption(
                                    server, now.plus(TIME_TO_SAVE).getEpochSecond(), /* needsSnapshot= */ false)))
                    .toList();
        }

        /** With a meta leader, the log keeps growing, and the servers may never have saved all of it at the same time. */
        @Override
        public Condition asPreconditionAt(ClusterSnapshot snapshot) {
            if (throughIndex > 0 || snapshot.meta().live().leader() == null) {
                return this;
            }
            List<ServerName> unsaved =
                    servers.stream().filter(server -> !holds(snapshot, server)).toList();
            return new MetaSnapshotSaved(unsaved, findLastIndex(unsaved, snapshot), assumptions);
        }

        private static long findLastIndex(List<ServerName> servers, ClusterSnapshot snapshot) {
            return servers.stream()
                    .flatMap(server -> findLog(snapshot, server).stream())
                    .mapToLong(ServerState.MetaLog::lastIndex)
                    .reduce(0, Math::max);
        }

        /**
         * With a meta leader, all entries are applied, so a server with unsaved ones writes a snapshot unless it postpones
         * that. Without one, it may have only uncommitted entries left, and then writes none.
         */
        private static List<Assumption> findAssumptions(
                List<ServerName> servers,
                ClusterSnapshot snapshot,
                Predicate<ServerState> isAssumed,
                List<ServerName> postponing) {
            Predicate<ServerState> needsSnapshot = state -> postponing.contains(state.name())
                    || (hasMetaLeader(snapshot) && findLastSave(state).isPresent());
            return servers.stream()
                    .flatMap(server -> snapshot.server(server).stream())
                    .filter(isAssumed)
                    .flatMap(state -> state.time().stream()
                            .map(now -> new Assumption(
                                    state.name(), now.plus(TIME_TO_SAVE).getEpochSecond(), needsSnapshot.test(state))))
                    .toList();
        }

        private static Optional<Long> findLastSave(ServerState state) {
            return Optional.ofNullable(state.live().meta()).map(ServerState.MetaView::lastSavedSecond);
        }

        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot, ServerName server) {
            ServerState state = snapshot.server(server).orElse(null);
            if (state == null) {
                return CheckResult.unknown(Messages.format("`%s` is unreachable", server));
            }
            if (lacksReportOfLog(state)) {
                return isAssumedSaved(state)
                        ? CheckResult.YES
                        : CheckResult.unknown(Messages.format("`%s` did not respond to the RAFTZ request", server));
            }
            if (!reportsLog(state)
                    && assumptions.stream()
                            .anyMatch(assumption -> assumption.server().equals(server))) {
                return CheckResult.of(isAssumedSaved(state));
            }
            return CheckResult.of(findLog(snapshot, server).stream().allMatch(this::isSaved));
        }

        private static boolean reportsLog(ServerState state) {
            ServerState.MetaView view = state.live().meta();
            return view != null && (view.log() != null || view.isLogSaved());
        }

        /** Up to 2.11, only the servers of super-clusters are asked for their log. */
        private static boolean lacksReportOfLog(ServerState state) {
            return ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(state.version())
                    && state.jetstream() != ServerState.JetStream.DISABLED
                    && !reportsLog(state);
        }

        private boolean isSaved(ServerState.MetaLog log) {
            return log.entriesSinceSnapshot() == 0
                    || (throughIndex > 0 && log.lastIndex() - log.entriesSinceSnapshot() >= throughIndex);
        }

        private boolean isAssumedSaved(ServerState state) {
            return state.jetstream() == ServerState.JetStream.ENABLED
                    && assumptions.stream().anyMatch(assumption -> assumption.isMetBy(state));
        }

        @Override
        public Optional<String> describeAssumption() {
            List<ServerName> names = assumptions.stream()
                    .filter(assumption -> !assumption.needsSnapshot())
                    .map(Assumption::server)
                    .toList();
            return names.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Messages.format("""
                        %s did not respond to the RAFTZ request, which shows whether the Raft log of the meta group is
                        persisted. Without a response, `apply` assumes that it is %s s after this plan was created. If
                        it is not, servers that start empty can elect a stream leader and discard its messages. To have
                        this verified, allow the system user to publish to `$SYS.REQ.SERVER.*.RAFTZ`, and create a new
                        plan.""", names, TIME_TO_SAVE.toSeconds()));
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
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            boolean isNamed = snapshot.voters().stream()
                    .map(server -> server.live().meta())
                    .anyMatch(view -> view != null && view.leader() != null);
            return onAllServers(snapshot, snapshot.meta().live().claims().isEmpty() && !isNamed);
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
        public boolean excludesMetaLeader() {
            return true;
        }
    }

    /** The meta leader lists the server as a peer. No planner uses this condition, but the plan format includes it. */
    @JsonTypeName("meta_member")
    record MetaMember(@JsonProperty("server") ServerName server) implements MetaCondition {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return accordingToLeader(snapshot, () -> snapshot.meta().hasMember(server));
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
        public CheckResult evaluate(ClusterSnapshot snapshot, ServerName server) {
            if (snapshot.hasNoMetaGroup()) {
                return CheckResult.YES;
            }
            return new MetaLeaderElected()
                    .evaluate(snapshot)
                    .then(() -> snapshot.meta().members().stream()
                            .anyMatch(member -> member.keepsUp() && member.is(server)));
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
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            boolean isLowered = snapshot.voters().stream()
                    .map(server -> server.live().meta())
                    .anyMatch(view -> view != null && view.rescue());
            return onAllServers(snapshot, !isLowered);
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
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return snapshot.hasNoMetaGroup()
                    ? CheckResult.YES
                    : accordingToLeader(snapshot, () -> !snapshot.meta().hasMember(server));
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
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return accordingToLeader(snapshot, () -> !snapshot.meta().hasMember(peerId));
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
        public CheckResult evaluate(ClusterSnapshot snapshot, ServerName server) {
            return new MetaLeaderElected()
                    .evaluate(snapshot)
                    .then(() -> snapshot.meta().members().stream()
                            .filter(member -> member.is(server))
                            .allMatch(member -> member.live().offline()));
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
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return accordingToLeader(
                    snapshot, () -> servers.contains(snapshot.meta().live().leader()));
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
     * RestartSafety#evaluate}.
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
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return new RestartSafety(snapshot, servers()).evaluate();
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

    /** Evaluates a claim about the report of the only meta leader. A server that has not reported could be another. */
    private static CheckResult accordingToLeader(ClusterSnapshot snapshot, BooleanSupplier claim) {
        return new Evidence(snapshot).ofMetaGroup().then(() -> hasMetaLeader(snapshot) && claim.getAsBoolean());
    }

    /** Extends what is true of the servers that have reported to all that run. One counterexample refutes it. */
    private static CheckResult onAllServers(ClusterSnapshot snapshot, boolean isTrueOfReports) {
        return CheckResult.of(isTrueOfReports).and(new Evidence(snapshot).ofAllMetaViews());
    }

    private static boolean hasMetaLeader(ClusterSnapshot snapshot) {
        return snapshot.meta().live().leader() != null;
    }
}

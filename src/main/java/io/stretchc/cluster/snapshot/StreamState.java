package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A stream with its Raft group, replicas and consumers.
 *
 * @param members the members that the leader reports, including itself; without a leader, the longest list that a
 *     replica reports; empty if no reachable server has a replica
 */
public record StreamState(
        @JsonProperty("account") String account,
        @JsonProperty("name") String name,
        StreamConfig config,
        @JsonProperty("members") List<Member> members,
        @JsonProperty("consumers") List<ConsumerState> consumers,
        @JsonProperty("now") @Stored(isVolatile = true) Live live) {
    public StreamState {
        members = members.stream().sorted(Member.BY_PEER).toList();
        consumers = consumers.stream()
                .sorted(Comparator.comparing(ConsumerState::name))
                .toList();
    }

    /** Returns this stream without the values that look like secrets in its and its consumers' configurations. */
    public StreamState redacted() {
        List<ConsumerState> redactedConsumers =
                consumers.stream().map(ConsumerState::redacted).toList();
        return new StreamState(account, name, config.redacted(), members, redactedConsumers, live);
    }

    public StreamState with(List<Member> newMembers, List<ConsumerState> newConsumers, Live newLive) {
        return new StreamState(account, name, config, newMembers, newConsumers, newLive);
    }

    /**
     * Returns the member's replica that is furthest ahead of the leader's, if any is ahead. A leader never takes
     * messages from a follower. This happens when empty members elect a leader while the only server with the messages
     * is down or stalled (seen from 2.10.27 to 2.15.1); once that server is back, its replica is overwritten or never
     * synchronised. The observer queries a leader again if it seems behind, so this is not an effect of timing.
     */
    public Optional<Replica> findReplicaAheadOfLeader() {
        Optional<Replica> leaderReplica = replicaOn(live.leader());
        return leaderReplica.flatMap(l -> live.replicas().stream()
                .filter(c -> c.lastSequence() > l.lastSequence())
                .filter(c -> members.stream().anyMatch(m -> m.is(c.server())))
                .max(Comparator.comparing(Replica::lastSequence)
                        .thenComparing(c -> c.server().text(), Comparator.reverseOrder())));
    }

    public StreamState withComparison(ComparedReplicas result) {
        return with(members, consumers, live.withComparison(result));
    }

    /** Says what each reachable replica has, in clauses that are separated by semicolons. */
    public String describeReplicas() {
        return live.replicas().stream().map(Replica::describe).collect(Collectors.joining("; "));
    }

    /**
     * Returns the servers that have all Raft entries, but stay behind because they give messages lower sequences than the
     * leader. The timestamp alone does not prove that: with a coarse clock, consecutive messages can have the same one.
     * Nor does a lack of progress: a replica that waits for its turn to fetch messages has no Raft lag either.
     */
    public List<ServerName> findRenumberedServers() {
        return live.replicas().stream()
                .filter(Replica::renumbered)
                .map(Replica::server)
                .filter(server -> members.stream()
                        .anyMatch(member -> member.is(server) && member.hasNoLag() && !member.keepsUp()))
                .toList();
    }

    /** Returns the only replica with messages of a memory stream. They are lost when its server stops or restarts. */
    public Optional<Replica> findSoleMemoryReplica() {
        List<Replica> nonEmpty =
                live.replicas().stream().filter(c -> c.messages() > 0).toList();
        return config.isMemoryStorage() && nonEmpty.size() == 1 ? Optional.of(nonEmpty.get(0)) : Optional.empty();
    }

    /** Describes the messages that the stream has lost since an earlier observation; empty if it has lost none. */
    public Optional<String> describeLossSince(StreamState before) {
        Replica earlier = before.authoritativeReplica().orElse(null);
        Replica current = authoritativeReplica().orElse(null);
        if (earlier == null) {
            return Optional.empty();
        }
        if (current == null) {
            return Optional.of(
                    "The stream had messages up to sequence " + earlier.lastSequence() + ", but no replica is left.");
        }
        // Deletion and expiry never lower the last sequence.
        if (current.lastSequence() < earlier.lastSequence()) {
            return Optional.of("Acknowledged messages may be lost: the last sequence has decreased from "
                    + earlier.lastSequence() + " to " + current.lastSequence() + ".");
        }
        // They do lower the message count: limits advance the first sequence, and other settings leave holes.
        if (current.messages() < earlier.messages()
                && current.firstSequence() == earlier.firstSequence()
                && before.config().hasLimitsRetention()
                && !before.config().parsed().canExpireInteriorMessages()) {
            return Optional.of("Acknowledged messages may be lost: the message count has decreased from "
                    + earlier.messages() + " to " + current.messages() + ", although the first sequence is unchanged.");
        }
        return Optional.empty();
    }

    /** Returns the leader's replica; without a leader, the replica with the highest last sequence. */
    private Optional<Replica> authoritativeReplica() {
        return live.replicas().stream()
                .max(Comparator.comparing((Replica c) -> c.server().equals(live.leader()))
                        .thenComparing(Replica::lastSequence)
                        .thenComparing(Replica::messages)
                        .thenComparing(c -> c.server().text()));
    }

    /** Returns the size of the largest replica. */
    public long bytes() {
        return maxOverReplicas(Replica::bytes);
    }

    /** Returns the maximum of a value over all replicas; 0 if there are none. */
    public long maxOverReplicas(ToLongFunction<Replica> value) {
        return live.replicas().stream().mapToLong(value).reduce(0, Math::max);
    }

    public Optional<ConsumerState> consumer(String consumerName) {
        return consumers.stream()
                .filter(consumer -> consumer.name().equals(consumerName))
                .findFirst();
    }

    /** Returns the number of peers from which the stream computes its quorum. It can exceed that of its members. */
    public int raftGroupSize() {
        return live.enlargedGroups().stream()
                .filter(EnlargedGroup::isOfStream)
                .mapToInt(EnlargedGroup::size)
                .findFirst()
                .orElse(members.size());
    }

    public boolean hasMember(ServerName server) {
        return members.stream().anyMatch(m -> m.is(server));
    }

    /**
     * Returns the durable consumers with a peer on which their replica can never start, because the stream has left it. An
     * unreachable peer counts only once it has left the meta group too: until then, the stream may still be assigned to it.
     */
    public List<ConsumerState> findConsumersWithStrayReplica(ClusterSnapshot snapshot) {
        return consumers.stream()
                .filter(consumer -> consumer.durable()
                        && consumer.live() != null
                        && hasMember(consumer.live().leader()))
                .filter(consumer -> consumer.members().stream().anyMatch(peer -> hasLeft(peer, snapshot)))
                .toList();
    }

    private boolean hasLeft(Member peer, ClusterSnapshot snapshot) {
        if (members.stream().anyMatch(member -> member.peer().equals(peer.peer()))) {
            return false;
        }
        MetaGroup meta = snapshot.meta();
        return snapshot.ownClusterServers().stream()
                .filter(server -> peer.is(server.name()))
                .findFirst()
                .map(server -> replicaOn(server.name()).isEmpty())
                .orElseGet(() ->
                        meta.live().leader() != null && !meta.members().isEmpty() && !meta.hasMember(peer.peer()));
    }

    /** Returns whether a server that is not among the members has a replica. */
    public boolean hasReplicaOutsideGroup() {
        return live.replicas().stream().anyMatch(replica -> !hasMember(replica.server()));
    }

    public Optional<Replica> replicaOn(@Nullable ServerName server) {
        return live.replicas().stream().filter(c -> c.server().equals(server)).findFirst();
    }

    /**
     * The state of a stream that changes by itself.
     *
     * @param listed whether the meta leader lists the stream; null if unknown, as without credentials for the account
     * @param leader the server that claims to be the leader; null if none does, or more than one
     * @param replicas the replicas on the servers that responded
     * @param offlineReason why servers do not serve the stream although they have it; null if they serve it
     * @param origins the streams that it mirrors or sources, as its leader sees them
     * @param pendingChange what a membership change is waiting for (from 2.15 on); null if none is in progress
     * @param unassigned whether no reachable server knows the stream's peers, so that its members are only the servers
     *     with a replica. A server that is killed forgets that the last entry of its meta log was committed, unless it
     *     had written a Raft snapshot since. If that entry created the stream, the server applies it again only when
     *     there is a meta leader (2.10.27, 2.12.15, 2.14.11)
     * @param latestCreation the latest time of creation that a replica reports; null if none does. The replica
     *     that received a backup has the time from that backup, and the others that of the restore (2.10.27, 2.12.15)
     * @param raftGroup the name of its Raft group, which is random for each new stream, even with one replica. Restarts
     *     and repeated requests keep it, and only a change of the replicas can replace it; null if none is reported
     * @param flow null if it was not observed, or if the stream has no origin and is no work queue
     * @param comparison the result of further readings of the replicas; null if one was enough, or if there is no result
     * @param enlargedGroups the Raft groups of the stream and its consumers that are known to count a former peer
     */
    public record Live(
            @JsonProperty("listed") @Nullable Boolean listed,
            @JsonProperty("leader") @Nullable ServerName leader,
            @JsonProperty("copies") List<Replica> replicas,
            @JsonProperty("refused") @Nullable String offlineReason,

            @JsonProperty("origins") @Stored(optional = true)
            List<Origin> origins,

            @JsonProperty("changing") @Nullable String pendingChange,

            @JsonProperty("unassigned") @Stored(optional = true)
            boolean unassigned,

            @JsonProperty("latest_creation") @Nullable Instant latestCreation,
            @JsonProperty("raft_group") @Nullable String raftGroup,
            @JsonProperty("flow") @Nullable MessageFlow flow,
            @JsonProperty("comparison") @Nullable ComparedReplicas comparison,

            @JsonProperty("enlarged_groups") @Stored(optional = true)
            List<EnlargedGroup> enlargedGroups) {
        public Live {
            replicas = replicas.stream()
                    .sorted(Comparator.comparing(replica -> replica.server().text()))
                    .toList();
            origins =
                    origins.stream().sorted(Comparator.comparing(Origin::name)).toList();
        }

        /** Creates the state of a stream without a Raft group that is known to be enlarged. */
        public Live(
                @Nullable Boolean listed,
                @Nullable ServerName leader,
                List<Replica> replicas,
                @Nullable String offlineReason,
                List<Origin> origins,
                @Nullable String pendingChange,
                boolean unassigned,
                @Nullable Instant latestCreation,
                @Nullable String raftGroup,
                @Nullable MessageFlow flow,
                @Nullable ComparedReplicas comparison) {
            this(
                    listed,
                    leader,
                    replicas,
                    offlineReason,
                    origins,
                    pendingChange,
                    unassigned,
                    latestCreation,
                    raftGroup,
                    flow,
                    comparison,
                    List.of());
        }

        /** Creates the state of a stream that is listed and served, and has no origins. */
        public Live(@Nullable ServerName leader, List<Replica> copies) {
            this(true, leader, copies, null, List.of());
        }

        /** Creates the state of a stream without a membership change in progress. */
        public Live(
                @Nullable Boolean listed,
                @Nullable ServerName leader,
                List<Replica> copies,
                @Nullable String refused,
                List<Origin> origins) {
            this(listed, leader, copies, refused, origins, null);
        }

        /** Creates the state of a stream whose peers are known. */
        public Live(
                @Nullable Boolean listed,
                @Nullable ServerName leader,
                List<Replica> copies,
                @Nullable String refused,
                List<Origin> origins,
                @Nullable String pendingChange) {
            this(listed, leader, copies, refused, origins, pendingChange, /* unassigned= */ false);
        }

        /** Creates the state of a stream whose message flow was not observed. */
        public Live(
                @Nullable Boolean listed,
                @Nullable ServerName leader,
                List<Replica> copies,
                @Nullable String refused,
                List<Origin> origins,
                @Nullable String pendingChange,
                boolean unassigned) {
            this(listed, leader, copies, refused, origins, pendingChange, unassigned, null, null, null, null);
        }

        public Live withFlow(MessageFlow observed) {
            return new Live(
                    listed,
                    leader,
                    replicas,
                    offlineReason,
                    origins,
                    pendingChange,
                    unassigned,
                    latestCreation,
                    raftGroup,
                    observed,
                    comparison,
                    enlargedGroups);
        }

        public Live withEnlargedGroups(List<EnlargedGroup> groups) {
            return new Live(
                    listed,
                    leader,
                    replicas,
                    offlineReason,
                    origins,
                    pendingChange,
                    unassigned,
                    latestCreation,
                    raftGroup,
                    flow,
                    comparison,
                    groups);
        }

        Live withComparison(ComparedReplicas result) {
            return new Live(
                    listed,
                    leader,
                    replicas,
                    offlineReason,
                    origins,
                    pendingChange,
                    unassigned,
                    latestCreation,
                    raftGroup,
                    flow,
                    result,
                    enlargedGroups);
        }

        Live withoutOrigins() {
            return new Live(
                    listed,
                    leader,
                    replicas,
                    offlineReason,
                    List.of(),
                    pendingChange,
                    unassigned,
                    latestCreation,
                    raftGroup,
                    null,
                    comparison,
                    enlargedGroups);
        }

        /** Returns the progress of the mirror or of each source; empty if it was not observed. */
        public List<OriginProgress> originProgress() {
            return flow == null ? List.of() : flow.copies();
        }
    }

    /**
     * A stream that another stream mirrors or sources.
     *
     * @param lag the number of its messages that were not copied at the last contact
     * @param sinceContact the time since the last contact; null if the present leader never had any
     * @param error the error of the last attempt to copy, or null
     */
    public record Origin(
            @JsonProperty("name") String name,
            @JsonProperty("lag") long lag,
            @JsonProperty("heard_ns") @Nullable Duration sinceContact,
            @JsonProperty("error") @Nullable String error) {
        /** A leader hears from an origin every few seconds, and reconnects by itself after 10 s without contact. */
        private static final Duration CONTACT_TIMEOUT = Duration.ofSeconds(15);

        /** An origin sends a heartbeat every second. */
        public static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(3);

        /** A smaller lag is normal while messages arrive. */
        public static final long NORMAL_LAG_LIMIT = 1000;

        /** Returns whether the stream has lost contact with this origin. */
        public boolean isDisconnected() {
            return sinceContact == null || sinceContact.compareTo(CONTACT_TIMEOUT) > 0;
        }

        /** Returns whether not even heartbeats arrive from this origin. */
        public boolean missesHeartbeats() {
            return sinceContact == null || sinceContact.compareTo(HEARTBEAT_TIMEOUT) >= 0;
        }

        /** Returns whether the lag is larger than ordinary load explains. */
        public boolean isLagging() {
            return lag >= NORMAL_LAG_LIMIT;
        }

        /** Describes the problem, from the point of view of the stream that copies from this origin. */
        public String describe() {
            String answer = error == null ? "" : " Last error: " + Messages.quote(error) + ".";
            if (!isDisconnected()) {
                return Messages.format("The stream is %s messages behind its origin `%s`.%s", lag, name, answer);
            }
            String since = sinceContact == null ? "yet" : "for " + sinceContact.toSeconds() + " s";
            return Messages.format(
                    "The stream leader has had no contact with its origin `%s` %s.%s", name, since, answer);
        }
    }

    /**
     * One server's replica of a stream, as that server reports it.
     *
     * @param renumbered whether its last message has the timestamp of the leader's last message, but a lower sequence.
     *     A server that counts a failed write as a rejected message numbers all later ones too low (2.10.27). A replica
     *     that is catching up has the leader's sequences
     * @param firstTime the timestamp of its first message; null if it has none, or if the snapshot lacks it
     */
    public record Replica(
            @JsonProperty("server") ServerName server,
            @JsonProperty("messages") long messages,
            @JsonProperty("bytes") long bytes,
            @JsonProperty("first_sequence") long firstSequence,
            @JsonProperty("last_sequence") long lastSequence,

            @JsonProperty("renumbered") @Stored(optional = true)
            boolean renumbered,

            @JsonProperty("first_time") @Nullable Instant firstTime) {
        /** Creates a replica that numbers its messages as the leader does. */
        public Replica(ServerName server, long messages, long bytes, long firstSequence, long lastSequence) {
            this(server, messages, bytes, firstSequence, lastSequence, /* renumbered= */ false, null);
        }

        public Replica asRenumbered() {
            return new Replica(server, messages, bytes, firstSequence, lastSequence, /* renumbered= */ true, firstTime);
        }

        /** Returns the first sequence, or that of the next message if there is none. Versions differ in what they report. */
        public long startSequence() {
            return messages == 0 ? lastSequence + 1 : firstSequence;
        }

        /** Returns how many sequences between the first and the last have no message. */
        public long countGaps() {
            return Math.max(0, lastSequence - startSequence() + 1 - messages);
        }

        /** Returns how many of all sequences so far have no message. The number never decreases. */
        public long countRemoved() {
            return lastSequence - messages;
        }

        boolean hasSameCounts(Replica other) {
            return messages == other.messages
                    && lastSequence == other.lastSequence
                    && startSequence() == other.startSequence();
        }

        /** Describes the messages in a clause that starts with the server. */
        public String describe() {
            return messages == 0
                    ? Messages.format("`%s` has no messages, last sequence %s", server, lastSequence)
                    : Messages.format(
                            "`%s` has %s [message|messages], sequences %s to %s",
                            server, messages, firstSequence, lastSequence);
        }
    }
}

package io.stretchc.cluster.observe.monitoring;

import io.stretchc.cluster.observe.monitoring.StreamReport.ConsumerReport;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ConsumerState.ReplicaPosition;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamSource;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.language.topology.ServerName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assembles streams from the reports of all servers about their replicas. Where reports differ, the leader's wins;
 * without a leader, the one with the most members, then the first by server name. The order in which replies arrive
 * therefore has no effect. Thread-safe.
 */
public final class StreamCollector {
    private static final BinaryOperator<StreamReport> PICK_STREAM_REPORT =
            moreAuthoritative(StreamReport::isLeader, StreamReport::members, StreamReport::server);
    private static final BinaryOperator<ConsumerReport> PICK_CONSUMER_REPORT = moreAuthoritative(
            c -> c.state().live() != null,
            c -> c.state().members(),
            c -> c.position().leader());

    private final Map<Key, Entry> entries = new HashMap<>();

    private record Key(String account, String stream) {}

    /** Adds a server's report. Adding it twice, as when paging restarts, is harmless. */
    public synchronized void add(StreamReport report) {
        entries.computeIfAbsent(new Key(report.account(), report.name()), k -> new Entry(report))
                .add(report);
    }

    public synchronized SortedSet<String> accounts() {
        var accounts = new TreeSet<String>();
        entries.keySet().forEach(k -> accounts.add(k.account()));
        return accounts;
    }

    /** Returns the names of an account's streams for which a replica was reported. */
    public synchronized SortedSet<String> streamNames(String account) {
        var names = new TreeSet<String>();
        entries.keySet().stream().filter(k -> k.account().equals(account)).forEach(k -> names.add(k.stream()));
        return names;
    }

    /** Returns the names of the reported consumers of an account, for each of its streams. */
    public synchronized SortedMap<String, Set<String>> consumerNames(String account) {
        var names = new TreeMap<String, Set<String>>();
        entries.forEach((key, entry) -> {
            if (key.account().equals(account)) {
                names.put(key.stream(), Set.copyOf(entry.consumers.keySet()));
            }
        });
        return names;
    }

    /** Returns the names of an account's streams that have a member other than the given peers. */
    public synchronized SortedSet<String> streamsWithOtherMembers(String account, Set<String> peers) {
        var names = new TreeSet<String>();
        entries.forEach((key, entry) -> {
            if (key.account().equals(account)
                    && entry.bestReport.members().stream().anyMatch(m -> !peers.contains(m.peer()))) {
                names.add(key.stream());
            }
        });
        return names;
    }

    /** Returns for each account the peers that are members of one of its streams, but have reported no replica of it. */
    public synchronized SortedMap<String, Set<String>> findMembersWithoutReplica() {
        var peers = new TreeMap<String, Set<String>>();
        entries.forEach((key, entry) -> entry.bestReport.members().stream()
                .filter(member -> entry.replicas.stream().noneMatch(replica -> member.is(replica.server())))
                .forEach(member -> peers.computeIfAbsent(key.account(), account -> new TreeSet<>())
                        .add(member.peer())));
        return peers;
    }

    /**
     * Returns the leaders whose replica ends before a follower's. Under load that is normal, because servers are
     * queried at different moments.
     */
    synchronized SortedSet<ServerName> findLeadersBehind() {
        var names = new TreeSet<ServerName>();
        entries.values().stream().filter(Entry::isLeaderBehind).forEach(e -> names.add(e.leaders.first()));
        return names;
    }

    /**
     * Replaces the replicas of those leaders with a later reading.
     */
    synchronized void updateLeaders(StreamCollector later) {
        later.entries.forEach((key, entry) -> Optional.ofNullable(entries.get(key))
                .filter(Entry::isLeaderBehind)
                .ifPresent(e -> e.updateLeader(entry)));
    }

    /**
     * Stops believing the servers that claim to lead a stream only because they lack its assignment. Call it if there is
     * no meta leader: that state then lasts. See {@link StreamState.Live#unassigned}.
     */
    public synchronized void discardClaimsWithoutAssignment() {
        entries.values().forEach(Entry::discardClaimsWithoutAssignment);
    }

    /** Returns all streams, including those that the meta leader lists although no server reports a replica. */
    public synchronized List<StreamState> toStates(StreamListing listed) {
        var states = new ArrayList<StreamState>();
        entries.forEach((key, entry) -> {
            List<StreamState.Origin> origins = entry.origins.stream()
                    .map(o -> correctLag(key.account(), entry, o))
                    .toList();
            states.add(entry.toState(key.account(), key.stream(), listed, origins));
        });
        listed.streams()
                .forEach((account, names) -> names.stream()
                        .filter(n -> !entries.containsKey(new Key(account, n)))
                        .map(n -> new StreamState(
                                account,
                                n,
                                StreamConfig.UNKNOWN,
                                List.of(),
                                List.of(),
                                listed.stateWithoutReplicas(account, n)))
                        .forEach(states::add));
        return states;
    }

    /**
     * Corrects the lag of an origin. On 2.10.27, a leader can report no lag although it copies nothing, so this method
     * also compares the two streams. It ignores differences below 1 %, because servers reply at different moments.
     */
    private StreamState.Origin correctLag(String account, Entry entry, StreamState.Origin origin) {
        Optional<StreamState.Replica> originReplica = Optional.ofNullable(entries.get(new Key(account, origin.name())))
                .flatMap(Entry::leaderReplica);
        Optional<StreamState.Replica> ownReplica = entry.leaderReplica();
        if (originReplica.isEmpty() || ownReplica.isEmpty()) {
            return origin;
        }
        long expected = expectedLastSequence(entry.bestReport.config().parsed(), origin.name(), originReplica.get());
        long lag = expected - ownReplica.get().lastSequence();
        if (lag <= expected / 100) {
            return origin;
        }
        return new StreamState.Origin(
                origin.name(), Math.max(origin.lag(), lag), origin.sinceContact(), origin.error());
    }

    /** Returns 0 unless the stream is a plain mirror of the origin, or has it as its only, unfiltered source. */
    private static long expectedLastSequence(
            ParsedStreamConfig config, String origin, StreamState.Replica originReplica) {
        Predicate<StreamSource> copiesEverything = source -> source.name().equals(origin) && !source.hasOptions();
        if (config.mirror().filter(copiesEverything).isPresent()) {
            return originReplica.lastSequence();
        }
        List<StreamSource> sources = config.sources();
        return sources.size() == 1 && copiesEverything.test(sources.get(0)) ? originReplica.messages() : 0;
    }

    /** Returns gaps for streams with several leaders, and for those whose configuration is redacted in output. */
    public synchronized List<Gap> gaps() {
        var gaps = new ArrayList<Gap>();
        entries.forEach((key, entry) -> {
            if (entry.leaders.size() > 1) {
                gaps.add(Gap.ofStream(
                        key.account(),
                        key.stream(),
                        "more than one server claims to be its leader: " + join(entry.leaders)));
            }
            if (entry.containsSecret()) {
                gaps.add(Gap.ofRedaction(key.account(), key.stream()));
            }
        });
        return gaps;
    }

    private static String join(SortedSet<ServerName> names) {
        return String.join(", ", names.stream().map(ServerName::text).toList());
    }

    /** The merged reports about one stream. */
    private static final class Entry {
        private final SortedSet<ServerName> leaders = new TreeSet<>();
        private final List<StreamState.Replica> replicas = new ArrayList<>();
        private final Map<StreamState.Replica, Instant> lastMessageTimes = new HashMap<>();
        private final TreeMap<String, ConsumerReport> consumers = new TreeMap<>();
        private final TreeMap<String, ConsumerReport> consumersWithAssignment = new TreeMap<>();
        private final SortedSet<ServerName> serversWithoutAssignment = new TreeSet<>();
        private final TreeSet<Instant> creationTimes = new TreeSet<>();
        private final Map<String, Instant> consumerCreationTimes = new HashMap<>();
        private final Map<String, Map<ServerName, ReplicaPosition>> followerPositions = new HashMap<>();
        private StreamReport bestReport;
        private @Nullable StreamReport bestReportWithAssignment;
        private boolean unassigned;
        private List<StreamState.Origin> origins = List.of();
        private @Nullable String pendingChange;

        Entry(StreamReport first) {
            bestReport = first;
        }

        void add(StreamReport report) {
            if (!replicas.contains(report.replica())) {
                replicas.add(report.replica());
            }
            Optional.ofNullable(report.lastMessageTime())
                    .ifPresent(time -> lastMessageTimes.put(report.replica(), time));
            Optional.ofNullable(report.created()).ifPresent(creationTimes::add);
            report.consumers().forEach(consumer -> addCreationTime(consumer.state()));
            report.consumers().forEach(consumer -> addFollowerPosition(report.server(), consumer));
            if (report.isLeader()) {
                leaders.add(report.server());
            }
            if (report.isLeader() && !(report.lacksAssignment() && hasLeaderWithAssignment())) {
                origins = report.origins();
                pendingChange = report.pendingChange();
            }
            bestReport = PICK_STREAM_REPORT.apply(bestReport, report);
            if (report.lacksAssignment()) {
                serversWithoutAssignment.add(report.server());
            } else {
                bestReportWithAssignment =
                        PICK_STREAM_REPORT.apply(Objects.requireNonNullElse(bestReportWithAssignment, report), report);
                addConsumers(report, consumersWithAssignment);
            }
            addConsumers(report, consumers);
            if (hasLeaderWithAssignment()) {
                discardClaimsWithoutAssignment();
            }
        }

        /** A replica can report a later time after a restart, so the leader's would change with each election. */
        private void addCreationTime(ConsumerState consumer) {
            Optional.ofNullable(consumer.created())
                    .ifPresent(time -> consumerCreationTimes.merge(
                            consumer.name(), time, BinaryOperator.minBy(Comparator.naturalOrder())));
        }

        private void addFollowerPosition(ServerName server, ConsumerReport report) {
            if (report.state().durable() && report.state().live() == null) {
                ConsumerState.Live stored = report.position();
                followerPositions
                        .computeIfAbsent(report.state().name(), name -> new HashMap<>())
                        .put(
                                server,
                                new ReplicaPosition(
                                        server, stored.delivered(), stored.ackFloor(), stored.ackPending()));
            }
        }

        private ConsumerState withPositionsIfLeaderless(ConsumerState consumer) {
            Map<ServerName, ReplicaPosition> positions = followerPositions.getOrDefault(consumer.name(), Map.of());
            return consumer.live() == null ? consumer.withReplicaPositions(List.copyOf(positions.values())) : consumer;
        }

        private static void addConsumers(StreamReport report, Map<String, ConsumerReport> merged) {
            report.consumers().forEach(c -> merged.merge(c.state().name(), c, PICK_CONSUMER_REPORT));
        }

        /** Such a leader disproves the claim of a server that has restarted, and is behind in the meta group's log. */
        private boolean hasLeaderWithAssignment() {
            return bestReportWithAssignment != null && bestReportWithAssignment.isLeader();
        }

        void discardClaimsWithoutAssignment() {
            leaders.removeAll(serversWithoutAssignment);
            unassigned = bestReportWithAssignment == null;
            bestReport = Objects.requireNonNullElse(bestReportWithAssignment, bestReport);
            consumers.putAll(consumersWithAssignment);
        }

        private List<Member> members() {
            if (!unassigned) {
                return bestReport.members();
            }
            return serversWithoutAssignment.stream()
                    .map(server -> new Member(server, server.peerId(), Member.Live.withoutLag(/* current= */ false)))
                    .toList();
        }

        /** Returns the leader's replica, if exactly one server claims to be the leader. */
        Optional<StreamState.Replica> leaderReplica() {
            return leaders.size() == 1
                    ? replicas.stream()
                            .filter(c -> c.server().equals(leaders.first()))
                            .findFirst()
                    : Optional.empty();
        }

        private @Nullable Instant findLatestCreation() {
            return creationTimes.isEmpty() ? null : creationTimes.last();
        }

        boolean containsSecret() {
            return JsonRedaction.containsSecret(bestReport.config().json())
                    || consumers.values().stream()
                            .anyMatch(
                                    c -> JsonRedaction.containsSecret(c.state().json()));
        }

        boolean isLeaderBehind() {
            return leaderReplica()
                    .filter(l -> replicas.stream().anyMatch(c -> c.lastSequence() > l.lastSequence()))
                    .isPresent();
        }

        /** Replicas store each message with the timestamp that the leader gave it, whatever their sequence for it. */
        private boolean isRenumbered(StreamState.Replica replica) {
            Instant time = lastMessageTimes.get(replica);
            return time != null
                    && leaderReplica()
                            .filter(leader -> replica.lastSequence() < leader.lastSequence())
                            .filter(leader -> time.equals(lastMessageTimes.get(leader)))
                            .isPresent();
        }

        void updateLeader(Entry later) {
            lastMessageTimes.putAll(later.lastMessageTimes);
            later.replicas.stream()
                    .filter(c -> c.server().equals(leaders.first()))
                    .forEach(c -> replicas.replaceAll(old -> old.server().equals(c.server()) ? c : old));
        }

        StreamState toState(
                String account, String name, StreamListing listed, List<StreamState.Origin> reportedOrigins) {
            ServerName leader = leaders.size() == 1 ? leaders.first() : null;
            Stream<ConsumerState> unobserved = listed.unobservedConsumers(account, name, consumers).stream();
            List<ConsumerState> all = Stream.concat(consumers.values().stream().map(ConsumerReport::state), unobserved)
                    .map(consumer -> consumer.createdAt(consumerCreationTimes.get(consumer.name())))
                    .map(this::withPositionsIfLeaderless)
                    .toList();
            List<StreamState.Origin> leaderOrigins = leader == null ? List.of() : reportedOrigins;
            var live = new StreamState.Live(
                    listed.isListed(account, name),
                    leader,
                    replicas.stream()
                            .map(replica -> isRenumbered(replica) ? replica.asRenumbered() : replica)
                            .toList(),
                    null,
                    leaderOrigins,
                    pendingChange,
                    unassigned,
                    findLatestCreation(),
                    bestReport.raftGroup(),
                    null,
                    null);
            return new StreamState(account, name, bestReport.config(), members(), all, live);
        }
    }

    /** Returns a function that picks the more authoritative of two reports about a Raft group. */
    private static <T> BinaryOperator<T> moreAuthoritative(
            Predicate<T> isLeader, Function<T, List<Member>> members, Function<T, ServerName> server) {
        return BinaryOperator.minBy(Comparator.comparing((T r) -> !isLeader.test(r))
                .thenComparing(r -> isLeader.test(r) ? 0 : -members.apply(r).size())
                .thenComparing(server));
    }
}

package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.Stored;
import io.stretchc.release.ServerFact;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A live cluster as its own servers describe it. Values that stay the same until somebody changes the cluster (names,
 * peer ids, versions, tags, memberships, configurations) are components of the records; values that change by
 * themselves are in their {@code live} components. A fingerprint covers only the former.
 *
 * <p>Servers are sorted by name and streams by account and name, so that equal clusters give equal snapshots.
 *
 * @param cluster the cluster name that its servers report, or the name of a super-cluster with {@code memberClusters}
 * @param servers the servers that responded; an unreachable server appears only as a member of Raft groups
 * @param streams the streams of all accounts that could be observed
 * @param gaps what could not be observed, and why
 * @param accounts in operator mode, the accounts that have JetStream or streams, sorted by id; otherwise empty. Their
 *     owners renew and change them at any time, so fingerprints leave them out
 * @param connectedStreams in a super-cluster, the streams that run in other clusters, and the streams without a
 *     reachable replica whose subjects the topology needs
 * @param memberClusters if the topology names the clusters of a super-cluster, those that the snapshot covers as one;
 *     otherwise empty
 */
public record ClusterSnapshot(
        @JsonProperty("cluster") String cluster,
        @JsonProperty("domain") @Nullable String domain,
        @JsonProperty("servers") List<ServerState> servers,
        @JsonProperty("meta") MetaGroup meta,
        @JsonProperty("streams") List<StreamState> streams,
        @JsonProperty("gaps") @Stored(isVolatile = true) List<Gap> gaps,

        @JsonProperty("accounts") @Stored(isVolatile = true, optional = true)
        List<AccountState> accounts,

        @JsonProperty("connected_streams") @Stored(isVolatile = true, optional = true)
        List<ConnectedStream> connectedStreams,

        @JsonProperty("member_clusters") @Stored(isVolatile = true, optional = true)
        List<String> memberClusters) {
    /** As many characters of an account's id as tell accounts with the same name apart. */
    private static final int SHORT_ID_LENGTH = 8;

    private static final Comparator<ConnectedStream> BY_ACCOUNT_AND_NAME =
            Comparator.comparing(ConnectedStream::account).thenComparing(ConnectedStream::name);

    public ClusterSnapshot {
        servers = servers.stream()
                .sorted(Comparator.comparing((ServerState s) -> s.name().text())
                        .thenComparing(s -> s.live().id()))
                .toList();
        streams = streams.stream()
                .sorted(Comparator.comparing(StreamState::account).thenComparing(StreamState::name))
                .toList();
        gaps = gaps.stream().sorted().distinct().toList();
        accounts =
                accounts.stream().sorted(Comparator.comparing(AccountState::id)).toList();
        connectedStreams = connectedStreams.stream().sorted(BY_ACCOUNT_AND_NAME).toList();
        memberClusters = memberClusters.stream().sorted().distinct().toList();
    }

    /** Creates a snapshot of one cluster. */
    public ClusterSnapshot(
            String cluster,
            @Nullable String domain,
            List<ServerState> servers,
            MetaGroup meta,
            List<StreamState> streams,
            List<Gap> gaps,
            List<AccountState> accounts,
            List<ConnectedStream> connectedStreams) {
        this(cluster, domain, servers, meta, streams, gaps, accounts, connectedStreams, List.of());
    }

    /** Creates a snapshot without streams of connected clusters. */
    public ClusterSnapshot(
            String cluster,
            @Nullable String domain,
            List<ServerState> servers,
            MetaGroup meta,
            List<StreamState> streams,
            List<Gap> gaps,
            List<AccountState> accounts) {
        this(cluster, domain, servers, meta, streams, gaps, accounts, List.of());
    }

    /** Creates a snapshot without accounts. */
    public ClusterSnapshot(
            String cluster,
            @Nullable String domain,
            List<ServerState> servers,
            MetaGroup meta,
            List<StreamState> streams,
            List<Gap> gaps) {
        this(cluster, domain, servers, meta, streams, gaps, List.of());
    }

    /** Finds an account by the id that its streams have. Empty outside operator mode, and if it was not observed. */
    public Optional<AccountState> account(String id) {
        return firstOf(findAll(accounts, account -> account.id().compareTo(id)));
    }

    /**
     * Returns the name under which an account is displayed, which is not sanitized: the name in its JWT, or else its
     * id. Names need not be unique, so a shared one is followed by the beginning of the id.
     */
    public String accountName(String id) {
        String name = account(id).map(AccountState::name).orElse("");
        if (name.isBlank()) {
            return id;
        }
        boolean isShared = accounts.stream()
                .anyMatch(other -> other.name().equals(name) && !other.id().equals(id));
        return isShared ? name + " (" + id.substring(0, Math.min(id.length(), SHORT_ID_LENGTH)) + ")" : name;
    }

    /** Returns the ids of the accounts with observed streams for which the observation had no usable credentials. */
    public SortedSet<String> accountsWithoutCredentials() {
        var ids = new TreeSet<String>();
        gaps.stream()
                .filter(Gap::isMissingCredentials)
                .forEach(gap -> gap.account().ifPresent(ids::add));
        return ids;
    }

    /** Returns a copy with the given accounts. */
    public ClusterSnapshot withAccounts(List<AccountState> newAccounts) {
        return new ClusterSnapshot(
                cluster, domain, servers, meta, streams, gaps, newAccounts, connectedStreams, memberClusters);
    }

    /** Returns a copy with the given gaps. */
    public ClusterSnapshot withGaps(List<Gap> newGaps) {
        return new ClusterSnapshot(
                cluster, domain, servers, meta, streams, newGaps, accounts, connectedStreams, memberClusters);
    }

    /** Returns a copy that also has the given gaps. */
    public ClusterSnapshot withFurtherGaps(List<Gap> further) {
        return withGaps(
                Stream.concat(gaps.stream(), further.stream()).distinct().toList());
    }

    /** Returns a copy with the given streams of connected clusters. */
    public ClusterSnapshot withConnectedStreams(List<ConnectedStream> others) {
        return new ClusterSnapshot(cluster, domain, servers, meta, streams, gaps, accounts, others, memberClusters);
    }

    /** Finds one of the {@link #connectedStreams}. */
    public Optional<ConnectedStream> connectedStream(String account, String name) {
        int index = Collections.binarySearch(
                connectedStreams, ConnectedStream.withoutReplica(account, name), BY_ACCOUNT_AND_NAME);
        return index < 0 ? Optional.empty() : Optional.of(connectedStreams.get(index));
    }

    /** Returns whether a stream is known to exist, in this cluster or in a connected one. */
    public boolean knowsStream(String account, String name) {
        return stream(account, name).isPresent()
                || connectedStream(account, name).isPresent();
    }

    /**
     * Returns a copy in which members that are known only by peer id have their names. A peer id is a hash of the
     * server name, so it can be matched against the given names and those of the responding servers.
     */
    public ClusterSnapshot withMemberNames(Collection<ServerName> names) {

        var byPeer = new HashMap<String, ServerName>();
        names.forEach(n -> byPeer.put(n.peerId(), n));
        servers.forEach(s -> byPeer.put(s.peer(), s.name()));
        return withMappedMembers(
                (group, m) -> m.name() == null ? new Member(byPeer.get(m.peer()), m.peer(), m.live()) : m);
    }

    /** Identifies a Raft group: that of a consumer, that of a stream (empty consumer), or {@link #META}. */
    public record Group(String account, String stream, String consumer) {
        public static final Group META = new Group("", "", "");
    }

    /** Returns a copy in which the function has been applied to every member of every Raft group. */
    public ClusterSnapshot withMappedMembers(BiFunction<Group, Member, Member> mapper) {
        var group = new MetaGroup(meta.size(), mapMembers(Group.META, meta.members(), mapper), meta.live());
        return with(
                servers, group, streams.stream().map(s -> mapMembers(s, mapper)).toList());
    }

    /** Returns whether every reachable server of the cluster has reported its streams. */
    public boolean hasAllStreamReports() {
        return ownClusterServers().stream().noneMatch(server -> server.jetstream() == ServerState.JetStream.UNKNOWN);
    }

    /** Returns a copy with the given servers, meta group and streams. */
    public ClusterSnapshot with(List<ServerState> newServers, MetaGroup newMeta, List<StreamState> newStreams) {
        return new ClusterSnapshot(
                cluster, domain, newServers, newMeta, newStreams, gaps, accounts, connectedStreams, memberClusters);
    }

    private static StreamState mapMembers(StreamState stream, BiFunction<Group, Member, Member> mapper) {
        List<ConsumerState> consumers = stream.consumers().stream()
                .map(c -> c.with(
                        mapMembers(new Group(stream.account(), stream.name(), c.name()), c.members(), mapper),
                        c.live()))
                .toList();
        return stream.with(
                mapMembers(new Group(stream.account(), stream.name(), ""), stream.members(), mapper),
                consumers,
                stream.live());
    }

    private static List<Member> mapMembers(
            Group group, List<Member> members, BiFunction<Group, Member, Member> mapper) {
        return members.stream().map(m -> mapper.apply(group, m)).toList();
    }

    /** Returns the quorum of the meta group: the majority, or the lower value of an active rescue (from 2.15 on). */
    public int quorum() {
        return voters().stream()
                .map(s -> s.live().meta())
                .filter(v -> v != null && v.rescue() && v.quorumNeeded() > 0)
                .mapToInt(v -> v.quorumNeeded())
                .min()
                .orElse(meta.majority());
    }

    /** Returns whether there is no meta group, because the server is standalone or JetStream is disabled. */
    public boolean hasNoMetaGroup() {
        List<ServerState> responding = ownClusterServers();
        return meta.size() == 0
                && !responding.isEmpty()
                && responding.stream()
                        .allMatch(s -> s.live().meta() == null
                                && (cluster.isEmpty() || s.jetstream() == ServerState.JetStream.DISABLED));
    }

    /**
     * Returns the names of the meta group's members, or empty if they cannot be determined. Without a leader, older
     * snapshots do not list the members. They are then taken to be the declared servers, plus the responding standby
     * servers if that explains the reported group size.
     */
    public Optional<SortedSet<ServerName>> metaMembers(Collection<ServerName> declared) {
        var responding = new TreeSet<ServerName>();
        ownClusterServers().stream()
                .filter(s -> s.jetstream() != ServerState.JetStream.DISABLED)
                .forEach(s -> responding.add(s.name()));
        if (hasNoMetaGroup()) {
            return Optional.of(responding);
        }
        var known = new TreeSet<ServerName>();
        if (!meta.members().isEmpty()) {
            meta.members().stream()
                    .flatMap(member -> findName(member, declared).stream())
                    .forEach(known::add);
            return known.size() == meta.members().size() ? Optional.of(known) : Optional.empty();
        }
        known.addAll(declared);
        connectedClusterVoters().forEach(s -> known.add(s.name()));
        if (known.size() != meta.size()) {
            known.addAll(responding);
        }
        return known.size() == meta.size() ? Optional.of(known) : Optional.empty();
    }

    /**
     * Returns whether the account of a stream is active, or unknown. Servers keep running the streams of an account
     * that has expired, but cannot load the account to start a replica.
     */
    public boolean isInActiveAccount(StreamState stream) {
        return account(stream.account()).map(AccountState::isActive).orElse(true);
    }

    /** Finds a stream by binary search. */
    public Optional<StreamState> stream(String account, String name) {
        return firstOf(findAll(streams, stream -> {
            int byAccount = stream.account().compareTo(account);
            return byAccount != 0 ? byAccount : stream.name().compareTo(name);
        }));
    }

    private static Optional<ServerName> findName(Member member, Collection<ServerName> candidates) {
        return Optional.ofNullable(member.name())
                .or(() -> candidates.stream().filter(member::is).findFirst());
    }

    /** Returns the fingerprints that a server has reported; none if it did not respond. */
    public Fingerprints loadedFilesOf(ServerName name) {
        return server(name).map(server -> server.live().loadedFiles()).orElse(Fingerprints.NONE);
    }

    /** Finds a server that responded. */
    public Optional<ServerState> server(ServerName name) {
        return firstOf(serversNamed(name));
    }

    /** Returns the servers that responded with this name. A leaf cluster or a stand-in can repeat one. */
    List<ServerState> serversNamed(ServerName name) {
        return findAll(servers, server -> server.name().compareTo(name));
    }

    /** Returns the elements of a sorted list that are neither before nor after the wanted one, by binary search. */
    private static <T> List<T> findAll(List<T> sorted, ToIntFunction<T> compareWithWanted) {
        int from = 0;
        int to = sorted.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (compareWithWanted.applyAsInt(sorted.get(middle)) < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        while (to < sorted.size() && compareWithWanted.applyAsInt(sorted.get(to)) == 0) {
            to++;
        }
        return sorted.subList(from, to);
    }

    private static <T> Optional<T> firstOf(List<T> elements) {
        return elements.isEmpty() ? Optional.empty() : Optional.of(elements.get(0));
    }

    /**
     * Returns the servers that are running but were only partially observed: they responded to the ping but not to the
     * JetStream request, or only the meta leader hears from them. Their replicas are unknown, not lost.
     */
    public List<ServerName> partiallyObservedServers() {
        Stream<ServerName> withoutJetStreamReply = ownClusterServers().stream()
                .filter(s -> s.jetstream() == ServerState.JetStream.UNKNOWN)
                .filter(s -> !s.isGreetingOnly() || (meta.hasRecentHeartbeat(s.name()) && !isReachable(s.name())))
                .map(ServerState::name);
        Stream<ServerName> heardOnlyByLeader = meta.members().stream()
                .map(Member::name)
                .filter(Objects::nonNull)
                .filter(name -> server(name).isEmpty() && meta.hasRecentHeartbeat(name));
        return Stream.concat(withoutJetStreamReply, heardOnlyByLeader)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns whether a process with this name is reachable through the cluster, and does not just send INFO. */
    private boolean isReachable(ServerName name) {
        return serversNamed(name).stream().anyMatch(s -> !s.isGreetingOnly());
    }

    /**
     * Returns the members of the meta group whose JetStream is disabled. nats-server disables JetStream when its disk
     * is full or not writable, and the leader keeps the server as a member (2.10.27, 2.15.1). Its store still has the
     * data.
     */
    public List<ServerName> metaMembersWithJetStreamDisabled() {
        return ownClusterServers().stream()
                .filter(s -> s.jetstream() == ServerState.JetStream.DISABLED)
                .filter(s -> meta.live().leader() != null && meta.hasMember(s.name()))
                .map(ServerState::name)
                .toList();
    }

    /**
     * Returns the drained servers: those that run with {@link Tag#NO_STREAMS} although they are declared without it.
     * Stand-ins have that tag and a regular server's name too, but are not included.
     */
    public List<ServerName> drainedServers(ClusterModel declared) {
        List<ServerModel> standIns = declared.standbys(Role.STAND_IN);
        return declared.servers().stream()
                .filter(model -> !model.tags().contains(Tag.NO_STREAMS) && isDrained(model, standIns))
                .map(ServerModel::name)
                .sorted()
                .toList();
    }

    private boolean isDrained(ServerModel model, List<ServerModel> standIns) {
        List<String> tags = server(model.name()).map(ServerState::tags).orElse(List.of());
        return tags.contains(Tag.NO_STREAMS)
                && standIns.stream().noneMatch(s -> s.name().equals(model.name()) && s.isRunningAsStandIn(tags, model));
    }

    /**
     * Returns the origins of a mirror or sourcing stream that have a leader, but from which the stream receives
     * nothing. The stream usually reconnects by itself; once on 2.15.1, a memory stream did so only after a leader
     * change.
     */
    public List<StreamState> disconnectedOrigins(StreamState stream) {
        return stream.live().origins().stream()
                .filter(StreamState.Origin::isDisconnected)
                .filter(o -> !stream.config().parsed().isExternalOrigin(o.name()))
                .flatMap(o -> stream(stream.account(), o.name()).stream())
                .filter(s -> s.live().leader() != null)
                .toList();
    }

    /**
     * Returns whether a stream is a work queue whose followers keep the messages that a mirror or source has taken. Only
     * an upgrade prevents that.
     */
    public boolean keepsCopiedWorkOnFollowers(StreamState stream) {
        return stream.config().isWorkQueue()
                && oldestVersion()
                        .filter(version -> !ServerFact.COPIED_WORK_LEAVES_ALL_REPLICAS.isTrueFor(version))
                        .isPresent()
                && streams.stream()
                        .filter(other -> other.account().equals(stream.account()))
                        .flatMap(other -> other.live().origins().stream())
                        .anyMatch(origin -> origin.name().equals(stream.name()));
    }

    /** Returns the servers on which a replica of the stream, or of one of its consumers, has stopped after a write error. */
    public List<ServerName> serversWithStoppedReplicaOf(StreamState stream) {
        return servers.stream()
                .filter(server -> server.stoppedReplicas().stream().anyMatch(error -> error.isAbout(stream)))
                .map(ServerState::name)
                .toList();
    }

    /** Returns the time of the observation, by the server whose clock is furthest ahead; empty if none reported it. */
    public Optional<Instant> latestServerTime() {
        return ownClusterServers().stream()
                .flatMap(server -> Stream.ofNullable(server.live().links()))
                .map(links -> OffsetDateTime.parse(links.serverTime()).toInstant())
                .max(Comparator.naturalOrder());
    }

    /** Returns the oldest running version, which limits what the cluster can do; empty if no server responded. */
    public Optional<ServerVersion> oldestVersion() {
        return ownClusterServers().stream().map(ServerState::version).min(Comparator.naturalOrder());
    }

    /** Returns the servers of this cluster, without those that responded through gateways or leaf nodes. */
    public List<ServerState> ownClusterServers() {
        return servers.stream().filter(s -> covers(s.cluster())).toList();
    }

    /** Returns whether the servers that report this cluster name belong to the observed cluster or super-cluster. */
    public boolean covers(String clusterName) {
        return memberClusters.isEmpty() ? cluster.equals(clusterName) : memberClusters.contains(clusterName);
    }

    /** Returns a copy that covers these clusters of a super-cluster. */
    public ClusterSnapshot withMemberClusters(List<String> clusters) {
        return new ClusterSnapshot(cluster, domain, servers, meta, streams, gaps, accounts, connectedStreams, clusters);
    }

    /** Returns whether a server is in the {@linkplain #clusterOf cluster of a stream}; true if only one is observed. */
    public boolean isInClusterOf(StreamState stream, ServerState server) {
        return memberClusters.isEmpty()
                || clusterOf(stream).map(server.cluster()::equals).orElse(true);
    }

    /**
     * Returns the cluster in which a stream has its replicas, or to which they are moving. Empty if it has no reachable
     * replica.
     */
    public Optional<String> clusterOf(StreamState stream) {
        return Optional.ofNullable(stream.config().placementCluster())
                .filter(named -> !named.isEmpty())
                .or(() -> Stream.concat(
                                Stream.ofNullable(stream.live().leader()),
                                stream.live().replicas().stream().map(StreamState.Replica::server))
                        .flatMap(holder -> server(holder).stream())
                        .map(ServerState::cluster)
                        .findFirst());
    }

    /**
     * Returns the servers of other clusters that vote in the same meta group. Gateways join clusters into one meta
     * group. A leaf cluster with its own domain has a separate one, often with the same server names.
     */
    public List<ServerState> connectedClusterVoters() {
        return servers.stream()
                .filter(s -> !covers(s.cluster()) && Objects.equals(s.domain(), domain) && !s.isGreetingOnly())
                .filter(this::votesInMetaGroup)
                .toList();
    }

    /** Without a list of members, a server that reports a group of the same size is taken to be in it. */
    private boolean votesInMetaGroup(ServerState server) {
        if (!meta.members().isEmpty()) {
            return meta.hasMember(server.peer());
        }
        ServerState.MetaView view = server.live().meta();
        return view != null && meta.size() > 0 && view.clusterSize() == meta.size();
    }

    /** Returns the responding servers that can vote in the meta group, whatever their cluster. */
    public List<ServerState> voters() {
        return Stream.concat(ownClusterServers().stream(), connectedClusterVoters().stream())
                .toList();
    }

    /** Returns whether the observation missed anything about an object of the given kind. */
    public boolean hasGap(Gap.Kind kind) {
        return gaps.stream().anyMatch(gap -> gap.kind() == kind);
    }

    /** Returns the snapshot of a cluster of which no server runs. It says nothing about members and streams. */
    public static ClusterSnapshot ofStoppedCluster(ClusterModel declared) {
        var meta = new MetaGroup(0, List.of(), new MetaGroup.Live(null, List.of()));
        return new ClusterSnapshot(declared.name(), declared.domain(), List.of(), meta, List.of(), List.of());
    }
}

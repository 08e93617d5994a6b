package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.HaltedStream;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.UnloadedReplicas;
import io.stretchc.cluster.status.checks.LoadFailures;
import io.stretchc.cluster.status.membership.ConnectedClusters;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.cluster.status.membership.OfflineClusters;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The observed cluster joined with its topology: which servers are reachable, which are members of the meta group,
 * and what is left of each stream. All planners read the cluster through this class, and none changes it.
 *
 * <p>Terms used throughout the planner:
 *
 * <ul>
 *   <li><i>running</i>: the server replied to the observation, with JetStream on or off.
 *   <li><i>reachable</i>: it replied, and JetStream is on.
 *   <li><i>the site</i>: the servers that the plan is about, such as those that were lost. It is a site of the topology
 *       or a set of servers that the operator named (see {@link FailureScope}). Many plans have none.
 *   <li><i>host</i>: a server that can hold stream replicas, which excludes arbiters.
 *   <li><i>survivor</i>: a reachable host outside the site.
 *   <li><i>arbiter</i>: an empty standby with a new name that only votes in the meta group.
 *   <li><i>stand-in</i>: an empty standby with the name, and so the Raft peer id, of a lost server.
 * </ul>
 */
public final class PlanningContext {
    private final PlanInput input;
    private final @Nullable SiteName failureScope;
    private final DeclaredStreamIndex declaredStreams;
    private final ServerVersion version;
    private final SortedMap<ServerName, ServerModel> models = new TreeMap<>();
    private final SortedMap<ServerName, ServerState> reachableServers = new TreeMap<>();
    private final SortedMap<ServerName, ServerState> serversWithoutJetStream = new TreeMap<>();
    private final List<ServerName> survivors;
    private final SortedSet<ServerName> metaMembers;
    private final boolean membershipKnown;

    /** Reachable members of the meta group that belong to clusters connected by gateways. */
    private final List<ServerName> connectedClusterMembers;

    private final boolean sharesMetaGroup;
    private final UnloadedReplicas unloaded;
    private final ConnectedClusters connectedClusters;

    private final OfflineClusters offlineClusters;
    private final StreamClusters streamClusters;
    private final ClusterSnapshot snapshot;
    private final Topology topology;
    private final Census census;
    private final NavigableSet<ServerName> runningStandIns;

    /** Computed on first use. */
    private @Nullable List<StreamAssessment> streams;

    /** Computed on first use. */
    private @Nullable Map<StreamId, List<StreamAssessment>> mirrorsByOrigin;

    /**
     * Creates the context of one plan.
     *
     * @param site the site that the plan is about; null if it is about servers, streams or the entire cluster
     */
    public PlanningContext(PlanInput input, @Nullable SiteName site) {
        this(input, site, stream -> false);
    }

    /** Returns the context of a change of the topology, which moves the selected streams to their declared clusters. */
    public static PlanningContext ofChange(PlanInput input, Predicate<StreamId> changesStream) {
        return new PlanningContext(input, null, changesStream);
    }

    private PlanningContext(PlanInput input, @Nullable SiteName site, Predicate<StreamId> changesStream) {
        this.input = withoutBackupsOfRunningConnectedStreams(input);
        this.failureScope = site;
        topology = input.topology().source();
        declaredStreams = new DeclaredStreamIndex(input.topology());
        connectedClusters = new ConnectedClusters(input.topology(), input.snapshot());
        snapshot = connectedClusters
                .ownSnapshot(stream -> input.backups().containsKey(StreamId.of(stream)))
                .withMemberNames(input.topology().everyName());
        unloaded = new UnloadedReplicas(snapshot);
        offlineClusters = OfflineClusters.of(input.topology(), snapshot);
        streamClusters = new StreamClusters(
                input.topology(),
                snapshot,
                offlineClusters.names(),
                changesStream.and(stream -> !input.accountsWithoutCredentials().contains(stream.account())));
        sharesMetaGroup = new MembershipView(cluster(), snapshot).sharesMetaGroup();
        version = snapshot.oldestVersion()
                .or(() -> Optional.ofNullable(cluster().version()))
                .orElse(ServerFact.SUPPORTED.since());
        census = Census.of(snapshot, Census.ExpectedServers.of(input.topology()));

        cluster().standbys().stream()
                .filter(standby -> standby.role() != Role.STAND_IN)
                .forEach(standby -> models.put(standby.name(), standby));
        cluster().servers().forEach(server -> models.put(server.name(), server));
        for (ServerState server : snapshot.ownClusterServers()) {
            if (server.jetstream() != ServerState.JetStream.DISABLED) {
                reachableServers.put(server.name(), server);
            } else if (cluster()
                    .server(server.name())
                    .filter(model -> !model.votes())
                    .isPresent()) {
                serversWithoutJetStream.put(server.name(), server);
            }
        }
        runningStandIns = cluster().standbys(Role.STAND_IN).stream()
                .filter(this::isRunningAsStandIn)
                .map(ServerModel::name)
                .collect(Collectors.toCollection(TreeSet::new));
        survivors = reachableServers.keySet().stream()
                .filter(server -> !isInSite(server) && roleOf(server) != Role.ARBITER)
                .toList();

        List<ServerName> joinedVoters = ServerModel.names(
                input.withoutUnjoinedServers(site).topology().backbone().voters());
        Optional<SortedSet<ServerName>> knownMembers =
                snapshot.metaMembers(joinedVoters).or(this::findSharedMembersByLabel);
        membershipKnown = knownMembers.isPresent();
        connectedClusterMembers = snapshot.connectedClusterVoters().stream()
                .map(ServerState::name)
                .toList();
        metaMembers = knownMembers.orElse(new TreeSet<>());
        metaMembers.removeAll(connectedClusterMembers);
    }

    /** A restore would delete the stream that runs in the other cluster. */
    private static PlanInput withoutBackupsOfRunningConnectedStreams(PlanInput input) {
        var backups = new TreeMap<>(input.backups());
        input.snapshot().connectedStreams().stream()
                .filter(ConnectedStream::hasReachableReplica)
                .forEach(stream -> backups.remove(new StreamId(stream.account(), stream.name())));
        return input.withBackups(backups, input.unusableBackupReasons());
    }

    /** A meta leader that has restarted since another cluster went down knows its peers only by their ids. */
    private Optional<SortedSet<ServerName>> findSharedMembersByLabel() {
        if (!sharesMetaGroup || snapshot.meta().live().leader() == null) {
            return Optional.empty();
        }
        return Optional.of(snapshot.meta().members().stream()
                .map(member -> new ServerName(member.label()))
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    // Inputs

    public PlanInput input() {
        return input;
    }

    /** Returns the snapshot, in which streams that may belong to another cluster are only connected streams. */
    public ClusterSnapshot snapshot() {
        return snapshot;
    }

    public Topology topology() {
        return topology;
    }

    /** Returns the JetStream cluster as the topology declares it, without leaf node clusters. */
    public ClusterModel cluster() {
        return input.topology().backbone();
    }

    public Census census() {
        return census;
    }

    /** Returns the oldest running version of nats-server, which limits what the cluster can do. */
    public ServerVersion version() {
        return version;
    }

    /** Returns the distinct versions of all servers, with or without JetStream, the oldest first. */
    public List<ServerVersion> runningVersions() {
        return Stream.concat(reachableServers.values().stream(), serversWithoutJetStream.values().stream())
                .map(ServerState::version)
                .distinct()
                .sorted()
                .toList();
    }

    // The site that the plan is about

    public boolean hasSite() {
        return failureScope != null;
    }

    /**
     * Returns the site that the scenario concerns. It may encode a set of servers instead; see {@code FailureScope}.
     */
    public SiteName failureScope() {
        return Objects.requireNonNull(failureScope);
    }

    /** Names the failure scope within a sentence, such as "site `us`" or "server `us_1`". */
    public String describeScope() {
        String scope = failureScope().text();
        List<String> names = FailureScope.decode(failureScope());
        if (names.size() > 1) {
            return Messages.quoteAll(names);
        }
        return (models.containsKey(new ServerName(scope)) ? "server " : "site ") + Messages.quote(scope);
    }

    public boolean isSite(@Nullable SiteName other) {
        return failureScope != null && failureScope.equals(other);
    }

    /** Returns whether a name belongs to the site. A stand-in does, because it has the name of a server there. */
    public boolean isInSite(ServerName server) {
        ServerModel model = models.get(server);
        return model != null && isSite(model.site());
    }

    /** Returns every name that the topology gives to the site's servers, replacements and arbiters. */
    public List<ServerName> allNamesInSite() {
        return models.keySet().stream().filter(this::isInSite).toList();
    }

    /** Returns whether a name belongs to the site, and no stand-in has taken it. */
    public boolean isLost(ServerName server) {
        return isInSite(server) && !runningStandIns.contains(server);
    }

    /** Returns the names of the site under which nothing may run while it is lost. */
    public List<ServerName> lostNames() {
        return models.keySet().stream().filter(this::isLost).toList();
    }

    /** Returns the servers that run under a {@linkplain #isLost lost} name, and so rule out a failover from the site. */
    public List<ServerName> runningLostServers() {
        return findRunning(server -> isLost(server.name()));
    }

    /** Returns the site's members of the meta group that still must be removed, or get a stand-in. */
    public List<ServerName> lostMembers() {
        return Lists.without(metaMembers.stream().filter(this::isLost).toList(), keptMembers());
    }

    public List<ServerName> declaredVotersInSite() {
        return declaredVoters().stream().filter(this::isInSite).sorted().toList();
    }

    public List<ServerName> metaMembersInSite() {
        return metaMembers.stream().filter(this::isInSite).toList();
    }

    public List<ServerName> unreachableMembersOutsideSite() {
        return unreachableOutsideSite(metaMembers);
    }

    /** Returns the unreachable members and declared voters outside the site, which may come back with their data. */
    public List<ServerName> unreachableOutsideSite() {
        var expected = new TreeSet<>(metaMembers);
        expected.addAll(declaredVoters());
        return unreachableOutsideSite(expected);
    }

    public List<ServerName> unreachableOutsideSite(Collection<ServerName> servers) {
        return filterUnreachable(servers).stream()
                .filter(server -> !isInSite(server))
                .toList();
    }

    // Servers as the topology declares them

    /** Returns the declaration of a server, replacement or arbiter. The name of a stand-in gives its original. */
    public Optional<ServerModel> model(ServerName server) {
        return Optional.ofNullable(models.get(server));
    }

    /** Returns the declaration of the process that runs under a name, which may be a stand-in. */
    public Optional<ServerModel> runningModel(ServerName server) {
        return isRunningStandIn(server)
                ? cluster().standbys(Role.STAND_IN).stream()
                        .filter(standIn -> standIn.name().equals(server))
                        .findFirst()
                : model(server);
    }

    /** Returns the declared voters that neither run nor are members: a failover has removed them, or they are new. */
    public List<ServerName> absentServers() {
        return declaredVoters().stream()
                .filter(server -> !isRunning(server) && !snapshot.meta().mayHaveMember(server))
                .sorted()
                .toList();
    }

    /** Returns the declared voters that run with JetStream, and that the meta leader does not list. */
    public List<ServerName> runningNonMembers() {
        return filterReachable(declaredVoters()).stream()
                .filter(server -> !snapshot.hasNoMetaGroup() && !snapshot.meta().mayHaveMember(server))
                .sorted()
                .toList();
    }

    /** Returns the servers that the topology declares as members of the meta group. */
    public List<ServerName> declaredVoters() {
        return ServerModel.names(cluster().voters());
    }

    public List<ServerName> declaredVoters(Site inSite) {
        return declaredVoters().stream()
                .filter(server -> failureScopeOf(server).equals(inSite.name().text()))
                .toList();
    }

    /**
     * Returns the failure scope of a server: its site, or the set of servers that the plan is about if it is one of
     * them. The result is empty for an undeclared server.
     */
    public String failureScopeOf(ServerName server) {
        return model(server).map(model -> String.valueOf(model.site())).orElse("");
    }

    /**
     * Returns the site under which the topology lists a server, even if the plan is about a set of servers that
     * contains it. Leader preferences and the spread of replicas refer to this site. The result is empty for an
     * undeclared server.
     */
    public String declaredSiteOf(ServerName server) {
        return model(server).map(model -> String.valueOf(model.declaredSite())).orElse("");
    }

    /** Returns whether a plan may give a tag to a server that the topology does not give it to. */
    public boolean isAssignableTag(String tag) {
        return Tag.canBeTemporary(tag, cluster().uniqueTag().prefix());
    }

    // Servers as they were observed

    public SortedMap<ServerName, ServerState> reachableServers() {
        return Collections.unmodifiableSortedMap(reachableServers);
    }

    /** Returns the running servers that the topology declares without JetStream. No Raft group needs them. */
    public SortedMap<ServerName, ServerState> serversWithoutJetStream() {
        return Collections.unmodifiableSortedMap(serversWithoutJetStream);
    }

    /** Returns whether a server replied with JetStream on. */
    public boolean isReachable(ServerName server) {
        return reachableServers.containsKey(server);
    }

    /** Returns whether a server replied, with JetStream on or off. */
    public boolean isRunning(ServerName server) {
        return snapshot.server(server).isPresent();
    }

    public List<ServerName> filterReachable(Collection<ServerName> servers) {
        return servers.stream().filter(this::isReachable).toList();
    }

    public List<ServerName> filterUnreachable(Collection<ServerName> servers) {
        return servers.stream().filter(server -> !isReachable(server)).toList();
    }

    /** Returns the running servers of this cluster that match a filter. */
    public List<ServerName> findRunning(Predicate<ServerState> filter) {
        return snapshot.ownClusterServers().stream()
                .filter(filter)
                .map(ServerState::name)
                .toList();
    }

    /**
     * Returns the reachable servers outside the failure scope, without arbiters. Drained servers and stand-ins are
     * included, although they accept no new replicas.
     */
    public List<ServerName> survivors() {
        return survivors;
    }

    /** Returns the tags that a server runs with, or its declared tags if it is unreachable. */
    public List<String> tagsOf(ServerName server) {
        ServerState state = reachableServers.get(server);
        return state != null
                ? state.tags()
                : model(server).map(ServerModel::tags).orElse(List.of());
    }

    /** Returns a new map of the survivors and the tags that they run with. */
    public SortedMap<ServerName, List<String>> hostTags() {
        var hosts = new TreeMap<ServerName, List<String>>();
        survivors.forEach(server -> hosts.put(server, tagsOf(server)));
        return hosts;
    }

    /** Returns a new map of the reachable servers that are members of the meta group, or may be, and their tags. */
    public SortedMap<ServerName, List<String>> reachableMemberTags() {
        var tags = new TreeMap<ServerName, List<String>>();
        reachableServers.forEach((name, state) -> {
            if (!membershipKnown || metaMembers.contains(name)) {
                tags.put(name, state.tags());
            }
        });
        return tags;
    }

    /** Returns the survivors if all of them were evacuated, so that none accepts replicas, and otherwise no servers. */
    public List<ServerName> evacuatedSurvivors() {
        return snapshot.drainedServers(cluster()).containsAll(survivors) ? survivors : List.of();
    }

    /**
     * Returns {@link #hostTags} as they will be when the {@link #evacuatedSurvivors} have their declared tags again.
     */
    public SortedMap<ServerName, List<String>> hostTagsIncludingEvacuated() {
        SortedMap<ServerName, List<String>> hosts = hostTags();
        evacuatedSurvivors().forEach(server -> model(server).ifPresent(model -> hosts.put(server, model.tags())));
        return hosts;
    }

    /**
     * Returns the best candidates for meta leader, sorted by name. Servers whose file storage is full are left out, and
     * then servers outside the preferred sites. Each filter applies only if it leaves a candidate.
     */
    public List<ServerName> preferredLeaders(Collection<ServerName> candidates) {
        List<String> preferredSites = topology.sites().stream()
                .filter(Site::preferredLeader)
                .map(preferred -> preferred.name().text())
                .toList();
        List<ServerName> withFreeStorage =
                narrowIfPossible(candidates.stream().sorted().toList(), server -> !hasFullFileStorage(server));
        return narrowIfPossible(withFreeStorage, server -> preferredSites.contains(declaredSiteOf(server)));
    }

    private boolean hasFullFileStorage(ServerName server) {
        ServerState state = reachableServers.get(server);
        return state != null && state.live().usage().isFull("file");
    }

    private static List<ServerName> narrowIfPossible(List<ServerName> servers, Predicate<ServerName> filter) {
        List<ServerName> matching = servers.stream().filter(filter).toList();
        return matching.isEmpty() ? servers : matching;
    }

    // Standby servers

    /** Returns the role of the process that runs under a name, or the declared role if none does. */
    public Role roleOf(ServerName server) {
        return runningStandIns().contains(server)
                ? Role.STAND_IN
                : model(server).map(ServerModel::role).orElse(Role.SERVER);
    }

    /** Returns the running stand-ins. They have the names of lost servers and are recognized by their tags. */
    public SortedSet<ServerName> runningStandIns() {
        return Collections.unmodifiableSortedSet(runningStandIns);
    }

    public boolean isRunningStandIn(ServerName server) {
        return runningStandIns.contains(server);
    }

    /** Returns the stand-ins that already run in the place of the site's servers. */
    public List<ServerName> standInsForSite() {
        return runningStandIns.stream().filter(this::isInSite).toList();
    }

    private boolean isRunningAsStandIn(ServerModel standIn) {
        ServerModel original = models.get(standIn.name());
        return snapshot.ownClusterServers().stream()
                .anyMatch(server ->
                        server.name().equals(standIn.name()) && standIn.isRunningAsStandIn(server.tags(), original));
    }

    /** Returns whether a server runs with the tag that excludes streams, although its name is declared without it. */
    public boolean isStandInOrDrained(ServerName server) {
        return isRunningStandIn(server)
                || (tagsOf(server).contains(Tag.NO_STREAMS)
                        && model(server)
                                .filter(model -> !model.tags().contains(Tag.NO_STREAMS))
                                .isPresent());
    }

    public List<ServerName> runningArbiters() {
        return findRunning(server -> roleOf(server.name()) == Role.ARBITER).stream()
                .sorted()
                .toList();
    }

    /** Returns the running arbiters, unless a cluster outside the site stays offline, and the quorum may need them. */
    public List<ServerName> arbitersToRemoveAfterRejoin() {
        return keptMembers().containsAll(offlineClusters.peers()) ? runningArbiters() : List.of();
    }

    public List<ServerName> reachableArbiters() {
        return reachableServers.keySet().stream()
                .filter(server -> roleOf(server) == Role.ARBITER)
                .toList();
    }

    /** Returns the running servers that vote only while others are down: arbiters, and stand-ins for lost arbiters. */
    public List<ServerName> temporaryVoters() {
        return findRunning(server -> isDeclaredArbiter(server.name())).stream()
                .sorted()
                .toList();
    }

    private boolean isDeclaredArbiter(ServerName server) {
        return model(server).filter(model -> model.role() == Role.ARBITER).isPresent();
    }

    public List<ServerName> reachableReplacements(ServerName server) {
        return filterReachable(ServerModel.names(cluster().replacementsOf(server.text())));
    }

    // The meta group

    /**
     * Returns the server that claims to be the meta leader, provided that a quorum is reachable. A leader that lost its
     * followers keeps its claim for 10 to 20 s (seen on 2.10.27 and 2.15.1), but cannot commit anything. Without a meta
     * group, the standalone server counts as the leader.
     */
    public @Nullable ServerName metaLeader() {
        if (snapshot.hasNoMetaGroup()) {
            return reachableServers.isEmpty() ? null : reachableServers.firstKey();
        }
        return countVotes(reachableMembers()) >= snapshot.quorum()
                ? snapshot.meta().live().leader()
                : null;
    }

    public boolean hasMetaLeader() {
        return metaLeader() != null;
    }

    /** Returns whether there is a meta leader, or enough members are reachable to elect one without help. */
    public boolean hasQuorum() {
        return hasMetaLeader()
                || countVotes(votingMembers()) >= snapshot.quorum()
                || countVotes(reachableMembers()) == snapshot.meta().size();
    }

    /** Returns whether the names of the members are known. Without a leader, there may only be their number. */
    public boolean isMembershipKnown() {
        return membershipKnown;
    }

    /** Returns the members that belong to this cluster, or may; empty unless {@link #isMembershipKnown}. */
    public SortedSet<ServerName> metaMembers() {
        return Collections.unmodifiableSortedSet(metaMembers);
    }

    /** Returns whether a server is a member of the meta group, as far as that is known. */
    public boolean isMetaMember(ServerName server) {
        return membershipKnown ? metaMembers.contains(server) : snapshot.meta().hasMember(server);
    }

    public List<ServerName> reachableMembers() {
        return filterReachable(metaMembers);
    }

    /**
     * Returns the reachable members whose votes always count. From 2.12 on, that excludes those that came back empty.
     */
    public List<ServerName> votingMembers() {
        return reachableMembers().stream()
                .filter(server ->
                        !Objects.requireNonNull(reachableServers.get(server)).hasEmptyMetaLog())
                .toList();
    }

    /** Counts the votes of these members plus those of connected clusters that share the meta group. */
    public int countVotes(Collection<ServerName> ownMembers) {
        return ownMembers.size() + connectedClusterMembers.size();
    }

    /** Returns whether servers of other clusters vote in the meta group, or may: gateways join them in one group. */
    public boolean sharesMetaGroup() {
        return sharesMetaGroup;
    }

    public OfflineClusters offlineClusters() {
        return offlineClusters;
    }

    /** Returns the members in the site that a failover keeps, because their whole cluster is offline. */
    public List<ServerName> keptMembers() {
        return offlineClusters.peers().stream().filter(this::isInSite).toList();
    }

    public StreamClusters streamClusters() {
        return streamClusters;
    }

    public ConnectedClusters connectedClusters() {
        return connectedClusters;
    }

    /** Returns whether a reachable server has a lowered quorum ({@code META.RESCUE}). */
    public boolean isRescueActive() {
        return reachableServers.values().stream()
                .map(server -> server.live().meta())
                .anyMatch(meta -> meta != null && meta.rescue());
    }

    /**
     * Returns whether the meta group or a stream has a server as a peer, or may have. Without a leader, snapshots of
     * earlier versions do not list the members of the meta group.
     */
    public boolean isPeerOfAnyGroup(ServerName server) {
        boolean mayBeUnlistedMember = snapshot.meta().members().isEmpty()
                && cluster().voters().size() == snapshot.meta().size();
        return mayBeUnlistedMember
                || snapshot.meta().hasMember(server)
                || snapshot.streams().stream().anyMatch(stream -> stream.hasMember(server));
    }

    // Streams

    /** Returns the streams of accounts that have expired. No plan can change them, so {@link #streams()} omits them. */
    public List<StreamAssessment> streamsOfInactiveAccounts() {
        return snapshot.streams().stream()
                .filter(state -> !snapshot.isInActiveAccount(state))
                .map(state -> StreamAssessment.of(state, this))
                .toList();
    }

    public UnloadedReplicas unloaded() {
        return unloaded;
    }

    /** Returns the refusal that names the unloaded replicas, and how to roll back. */
    public Refusal refuseForUnloadedReplicas() {
        var failures = new LoadFailures(input.topology(), snapshot, unloaded);
        return new Refusal(Refusal.Reason.NOT_SERVED, failures.describe(), failures.remedy());
    }

    /**
     * Returns the observed streams of active accounts, ordered by account and name. Those that no server has loaded are
     * omitted, because a plan would mistake them for lost. So are {@linkplain HaltedStream halted} ones, for
     * which no step would end.
     */
    public List<StreamAssessment> streams() {
        if (streams == null) {
            streams = snapshot.streams().stream()
                    .filter(state -> snapshot.isInActiveAccount(state) && !unloaded.isOffline(state))
                    .filter(state -> HaltedStream.find(snapshot, state).isEmpty())
                    .map(state -> StreamAssessment.of(state, this))
                    .toList();
        }
        return streams;
    }

    public Stream<StreamAssessment> streams(Predicate<StreamAssessment> filter) {
        return streams().stream().filter(filter);
    }

    /** Returns the selected streams, or all streams if the selection is empty. */
    public List<StreamAssessment> streams(List<StreamId> selection) {
        return streams(stream -> selection.isEmpty() || selection.contains(stream.id()))
                .toList();
    }

    /** Returns the mirrors of a stream in its own account and domain. */
    public List<StreamAssessment> mirrorsOf(StreamId origin) {
        if (mirrorsByOrigin == null) {
            var mirrors = new HashMap<StreamId, List<StreamAssessment>>();
            streams()
                    .forEach(stream -> stream.findMirroredStream()
                            .ifPresent(mirrored -> mirrors.computeIfAbsent(mirrored, key -> new ArrayList<>())
                                    .add(stream)));
            mirrorsByOrigin = mirrors;
        }
        return mirrorsByOrigin.getOrDefault(origin, List.of());
    }

    public List<StreamId> streamIds(Predicate<StreamAssessment> filter) {
        return streams(filter).map(StreamAssessment::id).toList();
    }

    /** Returns whether a move of a stream with this many replicas may stall or reset its consumers. */
    public boolean isMoveUnreliable(int replicas) {
        return replicas == 1 && !ServerFact.SINGLE_REPLICA_MOVES_RELIABLY.isTrueFor(version);
    }

    /** Returns whether the plan may use the credentials of a stream's account. It always has the system account's. */
    public boolean hasCredentialsFor(StreamId stream) {
        return !input.accountsWithoutCredentials().contains(stream.account());
    }

    public DeclaredStreamIndex declaredStreams() {
        return declaredStreams;
    }

    /**
     * Returns the cluster of a super-cluster in which a stream is created again: the declared one, else its last known
     * one, else that of the first survivor. Null outside super-clusters.
     */
    public @Nullable String clusterOfLostStream(StreamId stream) {
        if (snapshot.memberClusters().isEmpty()) {
            return null;
        }
        return declaredStreams
                .find(stream.account(), stream.name())
                .map(streamClusters::ofNewStream)
                .or(() -> stream.in(snapshot).flatMap(snapshot::clusterOf))
                .or(() -> survivors.stream().findFirst().map(streamClusters::ofServer))
                .orElse(null);
    }

    public Optional<StreamSpec> declarationOf(StreamAssessment stream) {
        return declaredStreams.find(stream.state());
    }

    public boolean hasDeclaredPlacement(StreamAssessment stream) {
        return declarationOf(stream).map(StreamSpec::placement).isPresent();
    }

    /** Returns the declared streams that the snapshot shows in no cluster under any name, ordered by account and name. */
    public List<StreamSpec> missingStreams() {
        return declaredStreams.all().stream()
                .filter(spec ->
                        !snapshot.knowsStream(spec.account().text(), spec.name().text()))
                .filter(spec -> PendingReplacement.find(spec, snapshot).isEmpty())
                .toList();
    }

    /**
     * Returns the {@link #missingStreams} that may exist on unreachable servers of this cluster. A stream that only
     * another cluster can have lost counts if the plan can restore it. One that may be intact there never does.
     */
    public List<StreamSpec> possiblyLostStreams() {
        if (connectedClusters.hasUnobservedPeers() || !offlineClusters.isEmpty()) {
            return List.of();
        }
        return declaredStreams.findPossiblyLost(snapshot).stream()
                .filter(spec -> !connectedClusters.isOnlyOtherClusterInScope()
                        || input.backups().containsKey(StreamId.of(spec)))
                .toList();
    }

    /**
     * Returns the streams that may be in an offline cluster: those that the meta leader lists without a replica and, where
     * it lists nothing, the declared streams and the origins of mirrors that no server reports, and what an earlier
     * snapshot has there.
     */
    public SortedSet<StreamId> offlineStreams() {
        var offline = new TreeSet<StreamId>();
        if (offlineClusters.isEmpty()) {
            return offline;
        }
        snapshot.connectedStreams().stream()
                .filter(stream -> !stream.hasReachableReplica())
                .forEach(stream -> offline.add(new StreamId(stream.account(), stream.name())));
        declaredStreams.findPossiblyLost(snapshot).forEach(spec -> offline.add(StreamId.of(spec)));
        Stream<StreamId> origins = snapshot.streams().stream()
                .filter(stream -> stream.live().listed() == null)
                .flatMap(stream -> stream.live().origins().stream()
                        .filter(origin -> !stream.config().parsed().isExternalOrigin(origin.name()))
                        .map(origin -> new StreamId(stream.account(), origin.name())));
        Stream<StreamId> earlier = Stream.ofNullable(input.earlierSnapshot())
                .flatMap(before -> before.streams().stream()
                        .filter(stream -> before.clusterOf(stream)
                                .filter(offlineClusters.names()::contains)
                                .isPresent()))
                .map(StreamId::of);
        Stream.concat(origins, earlier)
                .filter(id -> !snapshot.knowsStream(id.account(), id.name()))
                .forEach(offline::add);
        return offline;
    }

    /** Returns the {@link #missingStreams} that are known not to exist, origins before their mirrors. */
    public List<StreamSpec> newStreams() {
        return Lists.without(missingStreams(), Set.copyOf(declaredStreams.findPossiblyLost(snapshot))).stream()
                .sorted(Comparator.comparing(spec -> !spec.config().origins().isEmpty()))
                .toList();
    }
}

package io.stretchc.recovery.plan;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.Declared;
import io.stretchc.cluster.status.MembershipView;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The facts that a plan rests on, from topology and snapshot: which servers answer, which are members, and which belong to the site that the plan is about. */
public final class PlanningContext {
    public final PlanInput input;
    public final Topology topology;
    /** The streams as the topology declares them. */
    public final Declared declaredStreams;

    private final @Nullable SiteName site;
    private final SortedMap<ServerName, ServerModel> models = new TreeMap<>();
    /** Servers that answer as members of the cluster, with JetStream on. */
    public final SortedMap<ServerName, ServerState> reachableServers = new TreeMap<>();
    /** The servers that answer without JetStream, as the topology declares them: no group needs them. */
    public final SortedMap<ServerName, ServerState> serversWithoutJetStream = new TreeMap<>();

    /** The members of the meta group that belong to this cluster, or may; none when they are unknown. */
    public final SortedSet<ServerName> metaMembers;

    public final boolean membersKnown;
    private final List<ServerName> partners;
    private final boolean sharesMetaGroup;
    public final ClusterSnapshot snapshot;
    /** The oldest version that answers, which limits what the cluster can do. */
    public final ServerVersion version;

    public final Census census;
    /** Servers that answer, are not arbiters and do not belong to the site: they can hold streams. */
    public final List<ServerName> survivors;

    private @Nullable List<StreamAssessment> streams;

    public PlanningContext(PlanInput input, @Nullable SiteName site) {
        this.input = input;
        topology = input.topology().source();
        declaredStreams = new Declared(input.topology());
        this.site = site;
        snapshot = input.snapshot().naming(input.topology().everyName());
        version = snapshot.release().orElse(ServerFact.SUPPORTED.since());
        cluster().reserves().stream().filter(r -> r.role() != Role.STAND_IN).forEach(r -> models.put(r.name(), r));
        cluster().servers().forEach(s -> models.put(s.name(), s));
        for (ServerState s : snapshot.members()) {
            if (s.jetstream() != ServerState.JetStream.DISABLED) {
                reachableServers.put(s.name(), s);
            } else if (cluster().server(s.name()).filter(m -> !m.votes()).isPresent()) {
                serversWithoutJetStream.put(s.name(), s);
            }
        }
        survivors = reachableServers.keySet().stream()
                .filter(n -> !isInSite(n) && roleOf(n) != Role.ARBITER)
                .toList();
        Optional<SortedSet<ServerName>> counted = snapshot.metaMembers(
                ServerModel.names(input.joined(site).topology().backbone().voters()));
        membersKnown = counted.isPresent();
        metaMembers = counted.orElse(new TreeSet<>());
        partners = snapshot.partners().stream().map(ServerState::name).toList();
        metaMembers.removeAll(partners);
        sharesMetaGroup = new MembershipView(cluster(), snapshot).sharesMetaGroup();
        census = Census.of(snapshot, Census.Roll.of(input.topology()));
    }

    /** The site that the plan is about; may be called only when it is about one. */
    public SiteName site() {
        return Objects.requireNonNull(site);
    }

    public boolean hasSite() {
        return site != null;
    }

    public boolean isSite(@Nullable SiteName other) {
        return site != null && site.equals(other);
    }

    public ClusterModel cluster() {
        return input.topology().backbone();
    }

    /** Returns whether the topology declares a placement for the stream. */
    public boolean hasDeclaredPlacement(StreamAssessment stream) {
        return declaredStreams.of(stream.stream()).map(StreamSpec::placement).isPresent();
    }

    /** Declared streams that the snapshot does not show, by account and name. */
    public List<StreamSpec> missingStreams() {
        return declaredStreams.all().stream()
                .filter(s -> StreamId.of(s).in(snapshot).isEmpty())
                .toList();
    }

    /** The streams as they are now, by account and name. */
    public List<StreamAssessment> streams() {
        if (streams == null) {
            streams = snapshot.streams().stream()
                    .map(s -> StreamAssessment.of(s, this))
                    .toList();
        }
        return streams;
    }

    /** Those of which this is true. */
    public Stream<StreamAssessment> streams(Predicate<StreamAssessment> which) {
        return streams().stream().filter(which);
    }

    /** Their names. */
    public List<String> streamNames(Predicate<StreamAssessment> which) {
        return streams(which).map(StreamAssessment::name).toList();
    }

    /** Those that are named, or all if none is. */
    public List<StreamAssessment> streams(List<StreamId> named) {
        return streams(f -> named.isEmpty() || named.contains(f.id())).toList();
    }

    /** The releases that the servers run, with and without JetStream, the oldest first. */
    public List<ServerVersion> releases() {
        return Stream.concat(reachableServers.values().stream(), serversWithoutJetStream.values().stream())
                .map(ServerState::version)
                .distinct()
                .sorted()
                .toList();
    }

    public boolean isReachable(ServerName name) {
        return reachableServers.containsKey(name);
    }

    /** Those of these servers that answer. */
    public List<ServerName> filterReachable(Collection<ServerName> names) {
        return names.stream().filter(this::isReachable).toList();
    }

    /** Those that do not. */
    public List<ServerName> filterUnreachable(Collection<ServerName> names) {
        return names.stream().filter(n -> !isReachable(n)).toList();
    }

    /**
     * The meta leader: a server that claims to lead, while enough members answer to decide. A leader that lost its followers still claims to lead for 10 to 20 s (seen on 2.10.27 and 2.15.1), and can decide nothing.
     */
    @Nullable
    public ServerName leader() {
        if (snapshot.ungrouped()) {
            return reachableServers.isEmpty() ? null : reachableServers.firstKey(); // it decides alone
        }
        return countVotes(reachableMembers()) >= snapshot.quorum()
                ? snapshot.meta().now().leader()
                : null;
    }

    /** The votes that the meta group has with these members: those of connected clusters that share it count, too. */
    public int countVotes(Collection<ServerName> own) {
        return own.size() + partners.size();
    }

    /** Returns whether servers of other clusters vote in the meta group, or may: gateways make one group of them. */
    public boolean sharesMetaGroup() {
        return sharesMetaGroup;
    }

    /** Returns whether a server is a member of the meta group, as far as that is known. */
    public boolean isMetaMember(ServerName server) {
        return membersKnown ? metaMembers.contains(server) : snapshot.meta().counts(server);
    }

    public List<ServerName> reachableMembers() {
        return filterReachable(metaMembers);
    }

    /** Returns whether there is a leader, or enough members answer to elect one without help. */
    public boolean quorate() {
        return leader() != null
                || countVotes(votingMembers()) >= snapshot.quorum()
                || countVotes(reachableMembers()) == snapshot.meta().size();
    }

    /** The members whose votes count in any case: not those that came back empty (from 2.12 on). */
    public List<ServerName> votingMembers() {
        return reachableMembers().stream()
                .filter(n -> !Objects.requireNonNull(reachableServers.get(n)).emptyVoter())
                .toList();
    }

    /** The servers that can hold streams, with the tags that they run with. */
    public SortedMap<ServerName, List<String>> hostTags() {
        var hosts = new TreeMap<ServerName, List<String>>();
        survivors.forEach(n -> hosts.put(n, tagsOf(n)));
        return hosts;
    }

    /** The servers outside the site, if all of them were evacuated, so that none takes replicas; none otherwise. */
    public List<ServerName> evacuatedSurvivors() {
        return snapshot.evacuated(cluster()).containsAll(survivors) ? survivors : List.of();
    }

    /** The servers that can hold streams when those that were evacuated take replicas again. */
    public SortedMap<ServerName, List<String>> hostTagsIncludingEvacuated() {
        SortedMap<ServerName, List<String>> hosts = hostTags();
        evacuatedSurvivors().forEach(n -> model(n).ifPresent(m -> hosts.put(n, m.tags())));
        return hosts;
    }

    /** The servers that the topology declares as members. */
    public List<ServerName> declared() {
        return ServerModel.names(cluster().voters());
    }

    /** The members of the cluster that run and are so. */
    public List<ServerName> findRunning(Predicate<ServerState> which) {
        return snapshot.members().stream().filter(which).map(ServerState::name).toList();
    }

    /** Returns whether a server answers, with JetStream on or off. */
    public boolean runs(ServerName server) {
        return snapshot.server(server).isPresent();
    }

    public Optional<ServerModel> model(ServerName name) {
        return Optional.ofNullable(models.get(name));
    }

    /** Returns whether a server belongs to the site; a stand-in has the name of one that does. */
    public boolean isInSite(ServerName name) {
        ServerModel model = models.get(name);
        return model != null && isSite(model.site());
    }

    /** The replacements of a server that answer. */
    public List<ServerName> replacements(ServerName server) {
        return filterReachable(ServerModel.names(cluster().replacements(server.text())));
    }

    /** Every name that the topology gives to servers, replacements and arbiters of the site. */
    public List<ServerName> allNamesInSite() {
        return models.keySet().stream().filter(this::isInSite).toList();
    }

    /** The site's servers as the topology declares them now. */
    public List<ServerName> declaredVotersInSite() {
        return declared().stream().filter(this::isInSite).sorted().toList();
    }

    /** The servers that the topology declares as members in a site. */
    public List<ServerName> declared(Site of) {
        return declared().stream()
                .filter(n -> siteOf(n).equals(of.name().text()))
                .toList();
    }

    /** Returns whether a group counts a server, or may: without a leader, snapshots of earlier releases do not have the members of the meta group. */
    boolean isPeerOfAnyGroup(ServerName name) {
        return (snapshot.meta().members().isEmpty()
                        && cluster().voters().size() == snapshot.meta().size())
                || snapshot.meta().counts(name)
                || snapshot.streams().stream().anyMatch(s -> s.on(name));
    }

    /** Members of the meta group that belong to the site. */
    public List<ServerName> metaMembersInSite() {
        return metaMembers.stream().filter(this::isInSite).toList();
    }

    /** Arbiters that answer. */
    public List<ServerName> reachableArbiters() {
        return reachableServers.keySet().stream()
                .filter(n -> roleOf(n) == Role.ARBITER)
                .toList();
    }

    /** The tags that a server runs with; of one that does not answer, the declared ones. */
    public List<String> tagsOf(ServerName name) {
        ServerState state = reachableServers.get(name);
        return state != null ? state.tags() : model(name).map(ServerModel::tags).orElse(List.of());
    }

    /** Returns whether a tag can be lent to any server, as far as the topology allows. */
    public boolean isAssignableTag(String tag) {
        return Tag.lendable(tag, cluster().uniqueTag().prefix());
    }

    /** The role of the server that answers under a name, or should. */
    public Role roleOf(ServerName name) {
        return standIns().contains(name)
                ? Role.STAND_IN
                : model(name).map(ServerModel::role).orElse(Role.SERVER);
    }

    /** Stand-ins that run, with JetStream on or off: they have the names of lost servers, and other tags. */
    public SortedSet<ServerName> standIns() {
        return cluster().reserves(Role.STAND_IN).stream()
                .filter(r -> snapshot.members().stream()
                        .anyMatch(s -> s.name().equals(r.name())
                                && r.standsIn(s.tags(), model(s.name()).orElse(null))))
                .map(ServerModel::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Arbiters that run, with JetStream on or off. */
    public List<ServerName> runningGuests() {
        return findRunning(s -> roleOf(s.name()) == Role.ARBITER).stream()
                .sorted()
                .toList();
    }

    /** Servers that vote only as long as others are away: arbiters, and stand-ins of arbiters that were lost. */
    public List<ServerName> temporaryVoters() {
        return findRunning(s ->
                        model(s.name()).filter(m -> m.role() == Role.ARBITER).isPresent())
                .stream()
                .sorted()
                .toList();
    }

    /** Returns whether a server that answers has a lowered quorum ({@code META.RESCUE}). */
    public boolean rescued() {
        return reachableServers.values().stream().map(s -> s.now().meta()).anyMatch(v -> v != null && v.rescue());
    }

    /** Members of the meta group outside the site that do not answer. */
    public List<ServerName> silentMembers() {
        return unreachableOutsideSite(metaMembers);
    }

    /** Servers and members outside the site that do not answer: they may come back, with their data. */
    public List<ServerName> unreachableOutsideSite() {
        var all = new TreeSet<>(metaMembers);
        all.addAll(declared());
        return unreachableOutsideSite(all);
    }

    /** Those of these servers that do not answer and are outside the site. */
    public List<ServerName> unreachableOutsideSite(Collection<ServerName> names) {
        return filterUnreachable(names).stream().filter(n -> !isInSite(n)).toList();
    }

    /** The servers in preferred sites if there are any, else all; without those whose storage is full, if others are left. */
    public List<ServerName> preferredLeaders(Collection<ServerName> names) {
        List<String> sites = topology.sites().stream()
                .filter(Site::preferredLeader)
                .map(s -> s.name().text())
                .toList();
        List<ServerName> room = names.stream()
                .filter(n -> !isReachable(n)
                        || !Objects.requireNonNull(reachableServers.get(n))
                                .now()
                                .usage()
                                .full("file"))
                .sorted()
                .toList();
        List<ServerName> all = room.isEmpty() ? names.stream().sorted().toList() : room;
        List<ServerName> home =
                all.stream().filter(n -> sites.contains(homeSiteOf(n))).toList();
        return home.isEmpty() ? all : home;
    }

    public String siteOf(ServerName name) {
        return model(name).map(m -> String.valueOf(m.site())).orElse("");
    }

    /** The site that has the server in the topology: where it counts to a set of servers, leaders still belong there. */
    public String homeSiteOf(ServerName name) {
        return model(name).map(m -> String.valueOf(m.home())).orElse("");
    }

    public ClusterSnapshot snapshot() {
        return snapshot;
    }

    public Topology topology() {
        return topology;
    }

    public Census census() {
        return census;
    }

    public @Nullable ServerName metaLeader() {
        return leader();
    }

    public List<ServerName> unreachableMembersOutsideSite() {
        return silentMembers();
    }

    public boolean isRunning(ServerName server) {
        return runs(server);
    }

    public boolean hasQuorum() {
        return quorate();
    }

    public List<ServerName> declaredVoters() {
        return declared();
    }

    public List<ServerName> declaredVoters(Site site) {
        return declared(site);
    }

    public List<ServerName> reachableReplacements(ServerName server) {
        return replacements(server);
    }

    public SortedSet<ServerName> runningStandIns() {
        return standIns();
    }

    public boolean isRescueActive() {
        return rescued();
    }

    public List<ServerName> runningArbiters() {
        return runningGuests();
    }

    public List<ServerVersion> runningVersions() {
        return releases();
    }
}

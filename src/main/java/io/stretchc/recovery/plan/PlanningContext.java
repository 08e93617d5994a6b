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
    final PlanInput input;
    public final Topology topology;
    /** The streams as the topology declares them. */
    final Declared wanted;

    private final @Nullable SiteName site;
    private final SortedMap<ServerName, ServerModel> models = new TreeMap<>();
    /** Servers that answer as members of the cluster, with JetStream on. */
    final SortedMap<ServerName, ServerState> answering = new TreeMap<>();
    /** The servers that answer without JetStream, as the topology declares them: no group needs them. */
    final SortedMap<ServerName, ServerState> plain = new TreeMap<>();

    /** The members of the meta group that belong to this cluster, or may; none when they are unknown. */
    final SortedSet<ServerName> members;

    final boolean membersKnown;
    private final List<ServerName> partners;
    private final boolean sharesMetaGroup;
    public final ClusterSnapshot snapshot;
    /** The oldest version that answers, which limits what the cluster can do. */
    final ServerVersion version;

    public final Census census;
    /** Servers that answer, are not arbiters and do not belong to the site: they can hold streams. */
    final List<ServerName> survivors;

    private @Nullable List<StreamAssessment> streams;

    public PlanningContext(PlanInput input, @Nullable SiteName site) {
        this.input = input;
        topology = input.topology().source();
        wanted = new Declared(input.topology());
        this.site = site;
        snapshot = input.snapshot().naming(input.topology().everyName());
        version = snapshot.release().orElse(ServerFact.SUPPORTED.since());
        cluster().reserves().stream().filter(r -> r.role() != Role.STAND_IN).forEach(r -> models.put(r.name(), r));
        cluster().servers().forEach(s -> models.put(s.name(), s));
        for (ServerState s : snapshot.members()) {
            if (s.jetstream() != ServerState.JetStream.DISABLED) {
                answering.put(s.name(), s);
            } else if (cluster().server(s.name()).filter(m -> !m.votes()).isPresent()) {
                plain.put(s.name(), s);
            }
        }
        survivors = answering.keySet().stream()
                .filter(n -> !ofSite(n) && role(n) != Role.ARBITER)
                .toList();
        Optional<SortedSet<ServerName>> counted = snapshot.metaMembers(
                ServerModel.names(input.joined(site).topology().backbone().voters()));
        membersKnown = counted.isPresent();
        members = counted.orElse(new TreeSet<>());
        partners = snapshot.partners().stream().map(ServerState::name).toList();
        members.removeAll(partners);
        sharesMetaGroup = new MembershipView(cluster(), snapshot).sharesMetaGroup();
        census = Census.of(snapshot, Census.Roll.of(input.topology()));
    }

    /** The site that the plan is about; may be called only when it is about one. */
    SiteName site() {
        return Objects.requireNonNull(site);
    }

    boolean aboutSite() {
        return site != null;
    }

    boolean about(@Nullable SiteName other) {
        return site != null && site.equals(other);
    }

    public ClusterModel cluster() {
        return input.topology().backbone();
    }

    /** Returns whether the topology declares a placement for the stream. */
    boolean places(StreamAssessment stream) {
        return wanted.of(stream.stream()).map(StreamSpec::placement).isPresent();
    }

    /** Declared streams that the snapshot does not show, by account and name. */
    List<StreamSpec> unseen() {
        return wanted.all().stream()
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
    List<String> names(Predicate<StreamAssessment> which) {
        return streams(which).map(StreamAssessment::name).toList();
    }

    /** Those that are named, or all if none is. */
    public List<StreamAssessment> streams(List<StreamId> named) {
        return streams(f -> named.isEmpty() || named.contains(f.id())).toList();
    }

    /** The releases that the servers run, with and without JetStream, the oldest first. */
    public List<ServerVersion> releases() {
        return Stream.concat(answering.values().stream(), plain.values().stream())
                .map(ServerState::version)
                .distinct()
                .sorted()
                .toList();
    }

    boolean answers(ServerName name) {
        return answering.containsKey(name);
    }

    /** Those of these servers that answer. */
    List<ServerName> alive(Collection<ServerName> names) {
        return names.stream().filter(this::answers).toList();
    }

    /** Those that do not. */
    List<ServerName> silent(Collection<ServerName> names) {
        return names.stream().filter(n -> !answers(n)).toList();
    }

    /**
     * The meta leader: a server that claims to lead, while enough members answer to decide. A leader that lost its followers still claims to lead for 10 to 20 s (seen on 2.10.27 and 2.15.1), and can decide nothing.
     */
    @Nullable
    public ServerName leader() {
        if (snapshot.ungrouped()) {
            return answering.isEmpty() ? null : answering.firstKey(); // it decides alone
        }
        return votes(aliveMembers()) >= snapshot.quorum()
                ? snapshot.meta().now().leader()
                : null;
    }

    /** The votes that the meta group has with these members: those of connected clusters that share it count, too. */
    int votes(Collection<ServerName> own) {
        return own.size() + partners.size();
    }

    /** Returns whether servers of other clusters vote in the meta group, or may: gateways make one group of them. */
    public boolean sharesMetaGroup() {
        return sharesMetaGroup;
    }

    /** Returns whether a server is a member of the meta group, as far as that is known. */
    boolean member(ServerName server) {
        return membersKnown ? members.contains(server) : snapshot.meta().counts(server);
    }

    List<ServerName> aliveMembers() {
        return alive(members);
    }

    /** Returns whether there is a leader, or enough members answer to elect one without help. */
    public boolean quorate() {
        return leader() != null
                || votes(voters()) >= snapshot.quorum()
                || votes(aliveMembers()) == snapshot.meta().size();
    }

    /** The members whose votes count in any case: not those that came back empty (from 2.12 on). */
    List<ServerName> voters() {
        return aliveMembers().stream()
                .filter(n -> !Objects.requireNonNull(answering.get(n)).emptyVoter())
                .toList();
    }

    /** The servers that can hold streams, with the tags that they run with. */
    SortedMap<ServerName, List<String>> hosts() {
        var hosts = new TreeMap<ServerName, List<String>>();
        survivors.forEach(n -> hosts.put(n, tags(n)));
        return hosts;
    }

    /** The servers outside the site, if all of them were evacuated, so that none takes replicas; none otherwise. */
    List<ServerName> evacuated() {
        return snapshot.evacuated(cluster()).containsAll(survivors) ? survivors : List.of();
    }

    /** The servers that can hold streams when those that were evacuated take replicas again. */
    SortedMap<ServerName, List<String>> reopened() {
        SortedMap<ServerName, List<String>> hosts = hosts();
        evacuated().forEach(n -> model(n).ifPresent(m -> hosts.put(n, m.tags())));
        return hosts;
    }

    /** The servers that the topology declares as members. */
    public List<ServerName> declared() {
        return ServerModel.names(cluster().voters());
    }

    /** The members of the cluster that run and are so. */
    List<ServerName> running(Predicate<ServerState> which) {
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
    boolean ofSite(ServerName name) {
        ServerModel model = models.get(name);
        return model != null && about(model.site());
    }

    /** The replacements of a server that answer. */
    public List<ServerName> replacements(ServerName server) {
        return alive(ServerModel.names(cluster().replacements(server.text())));
    }

    /** Every name that the topology gives to servers, replacements and arbiters of the site. */
    List<ServerName> namesOfSite() {
        return models.keySet().stream().filter(this::ofSite).toList();
    }

    /** The site's servers as the topology declares them now. */
    List<ServerName> serversOfSite() {
        return declared().stream().filter(this::ofSite).sorted().toList();
    }

    /** The servers that the topology declares as members in a site. */
    public List<ServerName> declared(Site of) {
        return declared().stream()
                .filter(n -> siteOf(n).equals(of.name().text()))
                .toList();
    }

    /** Returns whether a group counts a server, or may: without a leader, snapshots of earlier releases do not have the members of the meta group. */
    boolean counted(ServerName name) {
        return (snapshot.meta().members().isEmpty()
                        && cluster().voters().size() == snapshot.meta().size())
                || snapshot.meta().counts(name)
                || snapshot.streams().stream().anyMatch(s -> s.on(name));
    }

    /** Members of the meta group that belong to the site. */
    List<ServerName> membersOfSite() {
        return members.stream().filter(this::ofSite).toList();
    }

    /** Arbiters that answer. */
    List<ServerName> guests() {
        return answering.keySet().stream().filter(n -> role(n) == Role.ARBITER).toList();
    }

    /** The tags that a server runs with; of one that does not answer, the declared ones. */
    List<String> tags(ServerName name) {
        ServerState state = answering.get(name);
        return state != null ? state.tags() : model(name).map(ServerModel::tags).orElse(List.of());
    }

    /** Returns whether a tag can be lent to any server, as far as the topology allows. */
    boolean lendable(String tag) {
        return Tag.lendable(tag, cluster().uniqueTag().prefix());
    }

    /** The role of the server that answers under a name, or should. */
    Role role(ServerName name) {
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
        return running(s -> role(s.name()) == Role.ARBITER).stream().sorted().toList();
    }

    /** Servers that vote only as long as others are away: arbiters, and stand-ins of arbiters that were lost. */
    List<ServerName> temporary() {
        return running(s ->
                        model(s.name()).filter(m -> m.role() == Role.ARBITER).isPresent())
                .stream()
                .sorted()
                .toList();
    }

    /** Returns whether a server that answers has a lowered quorum ({@code META.RESCUE}). */
    public boolean rescued() {
        return answering.values().stream().map(s -> s.now().meta()).anyMatch(v -> v != null && v.rescue());
    }

    /** Members of the meta group outside the site that do not answer. */
    public List<ServerName> silentMembers() {
        return silentElsewhere(members);
    }

    /** Servers and members outside the site that do not answer: they may come back, with their data. */
    List<ServerName> silentElsewhere() {
        var all = new TreeSet<>(members);
        all.addAll(declared());
        return silentElsewhere(all);
    }

    /** Those of these servers that do not answer and are outside the site. */
    List<ServerName> silentElsewhere(Collection<ServerName> names) {
        return silent(names).stream().filter(n -> !ofSite(n)).toList();
    }

    /** The servers in preferred sites if there are any, else all; without those whose storage is full, if others are left. */
    List<ServerName> preferred(Collection<ServerName> names) {
        List<String> sites = topology.sites().stream()
                .filter(Site::preferredLeader)
                .map(s -> s.name().text())
                .toList();
        List<ServerName> room = names.stream()
                .filter(n -> !answers(n)
                        || !Objects.requireNonNull(answering.get(n))
                                .now()
                                .usage()
                                .full("file"))
                .sorted()
                .toList();
        List<ServerName> all = room.isEmpty() ? names.stream().sorted().toList() : room;
        List<ServerName> home =
                all.stream().filter(n -> sites.contains(homeOf(n))).toList();
        return home.isEmpty() ? all : home;
    }

    public String siteOf(ServerName name) {
        return model(name).map(m -> String.valueOf(m.site())).orElse("");
    }

    /** The site that has the server in the topology: where it counts to a set of servers, leaders still belong there. */
    String homeOf(ServerName name) {
        return model(name).map(m -> String.valueOf(m.home())).orElse("");
    }
}

package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.release.Quorum;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The servers of a cluster that answer, and their roles: the one place that says who is heard, not fully heard, or silent.
 * Servers are identified by peer id, which is derived from the
 * name. A member that did not answer is not alive: after a SIGKILL, leaders report it as online and current for 20 s to
 * 150 s (nats-server 2.10 to 2.15).
 */
public final class MembershipView {
    private final ClusterModel cluster;
    private final MetaGroup meta;
    private final SortedMap<String, ServerState> answering = new TreeMap<>();
    private final SortedMap<String, ServerState> partners = new TreeMap<>();
    private final List<ServerName> unheard;
    private final SortedMap<String, ServerModel> declared = new TreeMap<>();
    private final SortedMap<String, ServerModel> standIns = new TreeMap<>();

    public MembershipView(ClusterModel cluster, ClusterSnapshot snapshot) {
        this.cluster = cluster;
        this.meta = snapshot.meta();
        String name = cluster.lone() ? snapshot.cluster() : cluster.name();
        snapshot.servers().stream()
                .filter(s -> s.cluster().equals(name) && !s.greetedOnly())
                .forEach(s -> answering.putIfAbsent(s.peer(), s));
        snapshot.partners().forEach(s -> partners.putIfAbsent(s.peer(), s));
        unheard = snapshot.unheard();
        cluster.all()
                .forEach(s -> (s.role() == Role.STAND_IN ? standIns : declared)
                        .putIfAbsent(s.name().peerId(), s));
    }

    /** All servers of the cluster that answer, by name. */
    public List<ServerState> answering() {
        return answering.values().stream()
                .sorted(Comparator.comparing(ServerState::name))
                .toList();
    }

    /** The names of those that are so. */
    List<ServerName> answering(Predicate<ServerState> which) {
        return answering().stream().filter(which).map(ServerState::name).toList();
    }

    /** The servers of connected clusters that answer and vote in the same meta group. */
    public List<ServerState> partners() {
        return List.copyOf(partners.values());
    }

    /** Returns whether servers of other clusters vote in the meta group, or may: its leader has no home then. */
    public boolean sharesMetaGroup() {
        return !partners.isEmpty() || cluster.gateway() != null;
    }

    /** Returns whether a member is a server of a connected cluster. */
    boolean partner(Member member) {
        return partners.containsKey(member.peer());
    }

    /**
     * Servers that run but did not tell everything. What they have is unknown: nothing may be called missing, and nothing
     * given up, because they did not tell it.
     */
    public List<ServerName> unheard() {
        return unheard;
    }

    /** Of these servers, those that may have a copy of the stream and did not say so; all if its members are unknown. */
    public List<ServerName> unheard(List<Member> members) {
        return unheard().stream()
                .filter(n -> members.isEmpty() || members.stream().anyMatch(m -> m.is(n)))
                .toList();
    }

    /** Returns whether a member is silent: it does not take part, as far as anybody can tell. */
    public boolean silent(Member member) {
        return !alive(member) && !member.on(unheard);
    }

    /** Returns whether a member works: it answers and keeps up with its leader. */
    public boolean works(Member member) {
        return alive(member) && member.keepsUp();
    }

    /** Returns whether a member answers, but does not keep up with its leader. */
    public boolean lags(Member member) {
        return alive(member) && !member.keepsUp();
    }

    /** Returns whether a member is gone for good: the topology does not have it, or the meta group no longer counts it. */
    public boolean gone(Member member) {
        return !known(member.peer()) || (meta.now().leader() != null && !meta.counts(member.peer()));
    }

    /** Servers of the topology that are silent. */
    public List<ServerName> silent() {
        return ServerModel.names(cluster.servers()).stream()
                .filter(n -> !answering.containsKey(n.peerId()) && !unheard.contains(n))
                .sorted()
                .toList();
    }

    /** The server of a member, if it answers. */
    public Optional<ServerState> server(Member member) {
        return Optional.ofNullable(answering.get(member.peer()));
    }

    /** The server with this name, if it answers. */
    public Optional<ServerState> server(ServerName name) {
        return Optional.ofNullable(answering.get(name.peerId()));
    }

    /** Those of the members that can take part in their groups and whose servers are so. */
    List<Member> on(List<Member> members, Predicate<ServerState> which) {
        return members.stream()
                .filter(m -> alive(m) && server(m).filter(which).isPresent())
                .toList();
    }

    /** Returns whether a member can take part in its groups. */
    public boolean alive(Member member) {
        ServerState server = answering.getOrDefault(member.peer(), partners.get(member.peer()));
        return server != null && server.jetstream() != ServerState.JetStream.DISABLED;
    }

    /** Returns whether enough members of a stream answer to elect its leader. */
    boolean quorate(StreamState stream) {
        return stream.members().stream().filter(this::alive).count()
                >= Quorum.of(stream.members().size());
    }

    /** The name of a member; if no server knows it any more, the one that the topology has for its id. */
    public Optional<ServerName> name(Member member) {
        return Optional.ofNullable(member.name())
                .or(() -> Optional.ofNullable(declared.get(member.peer())).map(ServerModel::name));
    }

    /** Returns whether the topology has this peer, as an ordinary server or as a reserve, or a connected cluster does. */
    public boolean known(String peer) {
        return declared.containsKey(peer) || standIns.containsKey(peer) || partners.containsKey(peer);
    }

    /**
     * The server of the topology that a running server corresponds to. A stand-in has the name of the server that it
     * replaces; only its tags distinguish the two.
     */
    public Optional<ServerModel> model(ServerState server) {
        ServerModel usual = declared.get(server.peer());
        ServerModel standIn = standIns.get(server.peer());
        boolean standsIn = usual != null && standIn != null && standIn.standsIn(server.tags(), usual);
        return Optional.ofNullable(usual == null || standsIn ? standIn : usual);
    }

    /** Returns whether the topology has a running server, as one of this kind. */
    public boolean has(ServerState server, Predicate<ServerModel> kind) {
        return model(server).filter(kind).isPresent();
    }

    /**
     * The servers of the topology that do not answer and that a server with an unknown name may be: they have its tags,
     * except for the unique one.
     */
    List<ServerName> former(ServerState stranger) {
        return cluster.servers().stream()
                .filter(m -> !answering.containsKey(m.name().peerId()))
                .filter(m -> common(m.tags()).equals(common(stranger.tags())))
                .map(ServerModel::name)
                .sorted()
                .toList();
    }

    private List<String> common(List<String> tags) {
        String unique = cluster.uniqueTag().prefix();
        return Tag.folded(tags).stream().filter(t -> !Tag.isUnique(t, unique)).toList();
    }

    /** The number of servers that answer, could hold the stream by their tags, and are no members of it. */
    long able(StreamState stream) {
        return answering().stream()
                .filter(s -> s.jetstream() == ServerState.JetStream.ENABLED)
                .filter(s -> has(s, m -> m.role() == Role.SERVER || m.role() == Role.REPLACEMENT))
                .filter(s -> !stream.on(s.name()))
                .filter(s -> Tag.matches(s.tags(), stream.config().placementTags()))
                .count();
    }

    /** The reserves that answer. */
    public List<ServerState> guests() {
        return answering().stream()
                .filter(s -> has(s, m -> m.role() != Role.SERVER))
                .toList();
    }

    /** The tags of the topology that a server lacks. */
    public List<String> lacking(ServerState server) {
        return model(server).map(m -> minus(m.tags(), server.tags())).orElse(List.of());
    }

    /** The tags of a server that the topology does not have. */
    public List<String> beyond(ServerState server) {
        return model(server)
                .filter(ServerModel::declared)
                .map(m -> minus(server.tags(), m.tags()))
                .orElse(List.of());
    }

    private static List<String> minus(List<String> all, List<String> others) {
        List<String> without = Tag.folded(others);
        return Tag.folded(all).stream().filter(t -> !without.contains(t)).toList();
    }
}

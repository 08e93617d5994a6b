package io.stretchc.cluster.status.membership;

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
 * Classifies the servers and Raft members of a snapshot. A server is reachable (it responded), partially observed (it
 * runs, but its JetStream state is unknown) or unreachable. Servers are matched by peer id.
 *
 * <p>Only a response proves that a member is alive: after a SIGKILL, leaders report it as online and current for 20 s
 * to 150 s (nats-server 2.10 to 2.15).
 */
public final class MembershipView {
    private final ClusterModel cluster;
    private final ClusterSnapshot snapshot;
    private final MetaGroup meta;
    private final boolean coversSuperCluster;
    private final SortedMap<String, ServerState> respondingByPeer = new TreeMap<>();
    private final SortedMap<String, ServerState> partners = new TreeMap<>();
    private final List<ServerName> partiallyObserved;
    private final SortedMap<String, ServerModel> declared = new TreeMap<>();
    private final SortedMap<String, ServerModel> standIns = new TreeMap<>();

    public MembershipView(ClusterModel cluster, ClusterSnapshot snapshot) {
        this.cluster = cluster;
        this.snapshot = snapshot;
        this.meta = snapshot.meta();
        boolean isObserved = cluster.isStandalone() || cluster.name().equals(snapshot.cluster());
        coversSuperCluster = isObserved && !snapshot.memberClusters().isEmpty();
        snapshot.servers().stream()
                .filter(s ->
                        isObserved ? snapshot.covers(s.cluster()) : s.cluster().equals(cluster.name()))
                .filter(s -> !s.isGreetingOnly())
                .forEach(s -> respondingByPeer.putIfAbsent(s.peer(), s));
        snapshot.connectedClusterVoters().forEach(s -> partners.putIfAbsent(s.peer(), s));
        partiallyObserved = snapshot.partiallyObservedServers();
        for (ServerModel server : cluster.all().toList()) {
            SortedMap<String, ServerModel> byPeer = server.role() == Role.STAND_IN ? standIns : declared;
            byPeer.putIfAbsent(server.name().peerId(), server);
        }
    }

    /** Returns the servers of this cluster that responded, sorted by name. */
    public List<ServerState> responding() {
        return respondingByPeer.values().stream()
                .sorted(Comparator.comparing(ServerState::name))
                .toList();
    }

    public List<ServerName> respondingNames(Predicate<ServerState> filter) {
        return responding().stream().filter(filter).map(ServerState::name).toList();
    }

    /** Returns the responding servers of connected clusters that vote in the same meta group. */
    public List<ServerState> partners() {
        return List.copyOf(partners.values());
    }

    /** Returns whether servers of other topologies may vote in the meta group. Its leader then has no preferred site. */
    public boolean sharesMetaGroup() {
        if (coversSuperCluster) {
            return !partners.isEmpty() || !cluster.externalGateways().isEmpty();
        }
        return !partners.isEmpty()
                || cluster.gateway() != null
                || respondingByPeer.values().stream().anyMatch(ServerState::hasGatewayListener);
    }

    /** Returns whether a member is a server of a connected cluster. */
    public boolean isPartner(Member member) {
        return partners.containsKey(member.peer());
    }

    /**
     * Returns the servers that run but whose replicas are unknown. Nothing may be reported as missing, or declared
     * lost, just because they did not report it.
     */
    public List<ServerName> partiallyObserved() {
        return partiallyObserved;
    }

    /** Returns the partially observed servers among the members of a group; all of them if the members are unknown. */
    public List<ServerName> partiallyObserved(List<Member> members) {
        return partiallyObserved().stream()
                .filter(n -> members.isEmpty() || members.stream().anyMatch(m -> m.is(n)))
                .toList();
    }

    /** Returns whether a member is neither alive nor partially observed. */
    public boolean isDownOrJetStreamDisabled(Member member) {
        return !isAlive(member) && !member.isAnyOf(partiallyObserved);
    }

    /** Returns whether a member is alive and keeps up with its leader. */
    public boolean isCurrent(Member member) {
        return isAlive(member) && member.keepsUp();
    }

    /** Returns whether a member is alive but does not keep up with its leader. */
    public boolean isLagging(Member member) {
        return isAlive(member) && !member.keepsUp();
    }

    /** Returns whether a member is stale: the topology does not declare it, or it was removed from the meta group. */
    public boolean isRemovedOrUndeclared(Member member) {
        return !isKnownPeer(member.peer()) || (meta.live().leader() != null && !meta.hasMember(member.peer()));
    }

    /** Returns the declared servers that neither responded nor are known to run. */
    public List<ServerName> unreachable() {
        return ServerModel.names(cluster.servers()).stream()
                .filter(n -> !respondingByPeer.containsKey(n.peerId()) && !partiallyObserved.contains(n))
                .sorted()
                .toList();
    }

    /** Returns a member's server if it responded. */
    public Optional<ServerState> server(Member member) {
        return Optional.ofNullable(respondingByPeer.get(member.peer()));
    }

    /** Returns a server if it responded. */
    public Optional<ServerState> server(ServerName name) {
        return Optional.ofNullable(respondingByPeer.get(name.peerId()));
    }

    /** Returns the members that are alive and whose servers match the predicate. */
    public List<Member> filterByServer(List<Member> members, Predicate<ServerState> filter) {
        return members.stream()
                .filter(m -> isAlive(m) && server(m).filter(filter).isPresent())
                .toList();
    }

    /** Returns whether a member's server responded and has not disabled JetStream. */
    public boolean isAlive(Member member) {
        ServerState server = respondingByPeer.getOrDefault(member.peer(), partners.get(member.peer()));
        return server != null && server.jetstream() != ServerState.JetStream.DISABLED;
    }

    /** Returns whether enough members of a stream are alive to elect a leader. */
    public boolean hasQuorum(StreamState stream) {
        return Quorum.isReachedAmong(stream.members(), this::isAlive);
    }

    /** Returns a member's name, from the topology if servers know only its peer id. */
    public Optional<ServerName> nameOf(Member member) {
        return Optional.ofNullable(member.name())
                .or(() -> Optional.ofNullable(declared.get(member.peer())).map(ServerModel::name));
    }

    /** Returns whether a peer is a declared regular or standby server, or a server of a connected cluster. */
    public boolean isKnownPeer(String peer) {
        return declared.containsKey(peer) || standIns.containsKey(peer) || partners.containsKey(peer);
    }

    /**
     * Returns the declaration of a running server. A stand-in has the name of the server that it replaces; only its
     * tags distinguish the two.
     */
    public Optional<ServerModel> declarationOf(ServerState server) {
        ServerModel regular = declared.get(server.peer());
        ServerModel standIn = standIns.get(server.peer());
        boolean standsIn = regular != null && standIn != null && standIn.isRunningAsStandIn(server.tags(), regular);
        return Optional.ofNullable(regular == null || standsIn ? standIn : regular);
    }

    /** Returns whether a running server is declared, and its declaration matches the predicate. */
    public boolean isDeclaredAs(ServerState server, Predicate<ServerModel> kind) {
        return declarationOf(server).filter(kind).isPresent();
    }

    /**
     * Returns the unreachable declared servers that an undeclared one may have been renamed from: those with the same
     * tags, apart from the unique tag.
     */
    public List<ServerName> findPossibleFormerNames(ServerState undeclared) {
        return cluster.servers().stream()
                .filter(m -> !respondingByPeer.containsKey(m.name().peerId()))
                .filter(m -> withoutUniqueTag(m.tags()).equals(withoutUniqueTag(undeclared.tags())))
                .map(ServerModel::name)
                .sorted()
                .toList();
    }

    private List<String> withoutUniqueTag(List<String> tags) {
        String unique = cluster.uniqueTag().prefix();
        return Tag.normalizeAll(tags).stream()
                .filter(t -> !Tag.isUnique(t, unique))
                .toList();
    }

    public boolean isInClusterOf(StreamState stream, ServerState server) {
        return snapshot.isInClusterOf(stream, server);
    }

    /** Counts the reachable servers that match a stream's placement and are not members of it yet. */
    public long countSpareServers(StreamState stream) {
        return responding().stream()
                .filter(s -> s.jetstream() == ServerState.JetStream.ENABLED)
                .filter(s -> isDeclaredAs(s, m -> m.role() == Role.SERVER || m.role() == Role.REPLACEMENT))
                .filter(s -> !stream.hasMember(s.name()) && isInClusterOf(stream, s))
                .filter(s -> Tag.matches(s.tags(), stream.config().placementTags()))
                .count();
    }

    /** Returns the arbiters, stand-ins and replacements that responded. */
    public List<ServerState> runningStandbys() {
        return responding().stream()
                .filter(s -> isDeclaredAs(s, m -> m.role() != Role.SERVER))
                .toList();
    }

    /** Returns the declared tags that a server runs without. */
    public List<String> missingTags(ServerState server) {
        return declarationOf(server).map(m -> minus(m.tags(), server.tags())).orElse(List.of());
    }

    /** Returns the tags that a server runs with although they are not declared. */
    public List<String> extraTags(ServerState server) {
        return declarationOf(server)
                .filter(ServerModel::isDeclared)
                .map(m -> minus(server.tags(), m.tags()))
                .orElse(List.of());
    }

    private static List<String> minus(List<String> all, List<String> others) {
        List<String> without = Tag.normalizeAll(others);
        return Tag.normalizeAll(all).stream().filter(t -> !without.contains(t)).toList();
    }
}

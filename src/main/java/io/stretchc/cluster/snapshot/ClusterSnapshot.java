package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.Key;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A live cluster as its own servers describe it. Facts that stay the same while nobody changes the cluster (names, peer
 * ids, versions, tags, memberships, configurations) are in the records themselves; values that change by themselves are
 * in their {@code now} parts. A fingerprint covers only the former.
 *
 * <p>Entries are sorted, servers by name and streams by account and name, so that the same cluster gives the same
 * snapshot.
 *
 * @param cluster name of the cluster as its servers report it
 * @param servers the servers that answered; a server that did not is at most known by its peer id in {@link MetaGroup}
 * @param streams streams of all accounts that could be seen
 * @param gaps what could not be seen, and why: a snapshot with gaps proves less
 */
public record ClusterSnapshot(
        @JsonProperty("cluster") String cluster,
        @JsonProperty("domain") @Nullable String domain,
        @JsonProperty("servers") List<ServerState> servers,
        @JsonProperty("meta") MetaGroup meta,
        @JsonProperty("streams") List<StreamState> streams,
        @JsonProperty("gaps") @Key(passing = true) List<Gap> gaps) {
    public ClusterSnapshot {
        servers = servers.stream()
                .sorted(Comparator.comparing((ServerState s) -> s.name().text())
                        .thenComparing(s -> s.now().id()))
                .toList();
        streams = streams.stream()
                .sorted(Comparator.comparing(StreamState::account).thenComparing(StreamState::name))
                .toList();
        gaps = gaps.stream().sorted().distinct().toList();
    }

    /**
     * The same snapshot, in which members have these names where their leaders know only a peer id: it is derived from the
     * name.
     */
    public ClusterSnapshot naming(Collection<ServerName> names) {
        if (!Member.nameless(meta.members()) && streams.stream().noneMatch(StreamState::nameless)) {
            return this;
        }
        var byPeer = new HashMap<String, ServerName>();
        names.forEach(n -> byPeer.put(n.peerId(), n));
        servers.forEach(s -> byPeer.put(s.peer(), s.name()));
        return replacing((group, m) -> m.name() == null ? new Member(byPeer.get(m.peer()), m.peer(), m.now()) : m);
    }

    /** A raft group: that of a consumer, of a stream if the consumer is empty, or else the meta group. */
    public record Group(String account, String stream, String consumer) {
        /** The meta group. */
        public static final Group META = new Group("", "", "");
    }

    /** The same snapshot with another member in place of each. */
    public ClusterSnapshot replacing(BiFunction<Group, Member, Member> by) {
        var group = new MetaGroup(meta.size(), replaced(Group.META, meta.members(), by), meta.now());
        return with(servers, group, streams.stream().map(s -> replaced(s, by)).toList());
    }

    /** The same cluster with other servers and groups. */
    public ClusterSnapshot with(List<ServerState> others, MetaGroup group, List<StreamState> changed) {
        return new ClusterSnapshot(cluster, domain, others, group, changed, gaps);
    }

    private static StreamState replaced(StreamState s, BiFunction<Group, Member, Member> by) {
        List<ConsumerState> consumers = s.consumers().stream()
                .map(c -> c.with(replaced(new Group(s.account(), s.name(), c.name()), c.members(), by), c.now()))
                .toList();
        return s.with(replaced(new Group(s.account(), s.name(), ""), s.members(), by), consumers, s.now());
    }

    private static List<Member> replaced(Group group, List<Member> members, BiFunction<Group, Member, Member> by) {
        return members.stream().map(m -> by.apply(group, m)).toList();
    }

    /** The votes that the meta group needs for a decision: the majority, or what an active rescue lowered it to, from 2.15 on. */
    public int quorum() {
        return voters().stream()
                .map(s -> s.now().meta())
                .filter(v -> v != null && v.rescue() && v.quorumNeeded() > 0)
                .mapToInt(v -> v.quorumNeeded())
                .min()
                .orElse(meta.majority());
    }

    /** Returns whether there is no meta group to ask: a server outside any cluster decides alone, and without JetStream there is nothing to decide. */
    public boolean ungrouped() {
        List<ServerState> here = members();
        return meta.size() == 0
                && !here.isEmpty()
                && here.stream()
                        .allMatch(s -> s.now().meta() == null
                                && (cluster.isEmpty() || s.jetstream() == ServerState.JetStream.DISABLED));
    }

    /**
     * The names of the members of the meta group; empty if they are not known. Without a leader, snapshots of
     * earlier releases do not have them: then they are the declared servers, with the reserves that answer if the group counts that many.
     */
    public Optional<SortedSet<ServerName>> metaMembers(Collection<ServerName> declared) {
        var here = new TreeSet<ServerName>();
        members().stream()
                .filter(s -> s.jetstream() != ServerState.JetStream.DISABLED)
                .forEach(s -> here.add(s.name()));
        if (ungrouped()) {
            return Optional.of(here);
        }
        var known = new TreeSet<ServerName>();
        if (!meta.members().isEmpty()) {
            meta.members().stream()
                    .flatMap(m -> m.name() != null
                            ? Stream.of(m.name())
                            : declared.stream().filter(m::is))
                    .forEach(known::add);
            return known.size() == meta.members().size() ? Optional.of(known) : Optional.empty();
        }
        known.addAll(declared);
        partners().forEach(s -> known.add(s.name()));
        if (known.size() != meta.size()) {
            known.addAll(here);
        }
        return known.size() == meta.size() ? Optional.of(known) : Optional.empty();
    }

    /** The stream with this name. Streams are sorted, and there can be very many. */
    public Optional<StreamState> stream(String account, String name) {
        int from = 0;
        int to = streams.size();
        while (from < to) {
            int at = (from + to) >>> 1;
            StreamState stream = streams.get(at);
            int byAccount = stream.account().compareTo(account);
            int order = byAccount != 0 ? byAccount : stream.name().compareTo(name);
            if (order == 0) {
                return Optional.of(stream);
            }
            from = order < 0 ? at + 1 : from;
            to = order < 0 ? to : at;
        }
        return Optional.empty();
    }

    /** The server with this name, if it answered. */
    public Optional<ServerState> server(ServerName name) {
        return servers.stream().filter(s -> s.name().equals(name)).findFirst();
    }

    /**
     * The servers that run but were not heard, or not fully: they answered a ping and not the request about their
     * streams, or only the meta leader hears of them. What they have is unknown, and never a reason to call it lost.
     */
    public List<ServerName> unheard() {
        return Stream.concat(
                        members().stream()
                                .filter(s -> s.jetstream() == ServerState.JetStream.UNKNOWN)
                                .filter(s -> !s.greetedOnly() || (meta.hears(s.name()) && !answers(s.name())))
                                .map(ServerState::name),
                        meta.members().stream()
                                .map(Member::name)
                                .filter(Objects::nonNull)
                                .filter(n -> server(n).isEmpty() && meta.hears(n)))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns whether a process with this name answers through the cluster; another one may only accept connections. */
    private boolean answers(ServerName name) {
        return servers.stream().anyMatch(s -> s.name().equals(name) && !s.greetedOnly());
    }

    /**
     * Servers whose JetStream is off although the meta leader counts them. Nobody removed them: nats-server switches its
     * JetStream off when its disk is full or cannot be written, and the leader goes on counting it (2.10.27, 2.15.1). What
     * they hold is in their stores.
     */
    public List<ServerName> switchedOff() {
        return members().stream()
                .filter(s -> s.jetstream() == ServerState.JetStream.DISABLED)
                .filter(s -> meta.now().leader() != null && meta.counts(s.name()))
                .map(ServerState::name)
                .toList();
    }

    /**
     * The servers that run with the tag that keeps replicas away, although the cluster was declared without it. Stand-ins have
     * that tag, too, and the name of the server for which they stand.
     */
    public List<ServerName> evacuated(ClusterModel declared) {
        List<ServerModel> others = declared.reserves(Role.STAND_IN);
        return declared.servers().stream()
                .filter(m -> !m.tags().contains(Tag.NO_STREAMS))
                .flatMap(m -> server(m.name()).stream()
                        .filter(s -> s.tags().contains(Tag.NO_STREAMS))
                        .filter(s ->
                                others.stream().noneMatch(r -> r.name().equals(m.name()) && r.standsIn(s.tags(), m))))
                .map(ServerState::name)
                .sorted()
                .toList();
    }

    /**
     * The streams of the same account that a stream copies from and whose leaders it has not heard of, although they have
     * one. Usually it asks again by itself; once on 2.15.1, a stream in memory did so only under its next leader.
     */
    public List<StreamState> unheard(StreamState stream) {
        return stream.now().origins().stream()
                .filter(StreamState.Origin::silent)
                .flatMap(o -> stream(stream.account(), o.name()).stream())
                .filter(s -> s.now().leader() != null)
                .toList();
    }

    /** The oldest release that a server of this cluster runs, which limits what the cluster can do; empty if none answers. */
    public Optional<ServerVersion> release() {
        return members().stream().map(ServerState::version).min(Comparator.naturalOrder());
    }

    /** The servers of this cluster. With gateways or leaf nodes, servers of other clusters answer as well. */
    public List<ServerState> members() {
        return servers.stream().filter(s -> s.cluster().equals(cluster)).toList();
    }

    /**
     * The servers of other clusters that vote in the same meta group: gateways make one group of several clusters, and
     * their streams stay apart. A leaf cluster with a domain of its own has another group, often with the same names.
     */
    public List<ServerState> partners() {
        return servers.stream()
                .filter(s -> !s.cluster().equals(cluster) && Objects.equals(s.domain(), domain) && !s.greetedOnly())
                .filter(s -> meta.members().isEmpty()
                        ? s.now().meta() != null && s.now().meta().clusterSize() == meta.size() && meta.size() > 0
                        : meta.counts(s.peer()))
                .toList();
    }

    /** The servers that answer and can vote in the meta group, whatever their cluster. */
    public List<ServerState> voters() {
        return Stream.concat(members().stream(), partners().stream()).toList();
    }

    /** Returns whether the observation missed anything about an object of the given kind. */
    public boolean hasGap(Gap.Kind kind) {
        return gaps.stream().anyMatch(gap -> gap.kind() == kind);
    }
}

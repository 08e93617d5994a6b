package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.steps.Peer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Traces of former servers: servers that the topology does not declare as running. */
public final class StalePeers {
    private final PlanningContext facts;
    private final Set<String> voters = new HashSet<>();

    public StalePeers(PlanningContext facts) {
        this.facts = facts;
        facts.cluster().voters().forEach(v -> voters.add(v.name().peerId()));
    }

    /**
     * Members of the meta group that the topology does not declare, one by one. Where connected clusters share the group, a
     * member that does not answer as one of this cluster can be theirs, and only a person knows.
     */
    List<Peer> members() {
        return facts.snapshot.meta().members().stream()
                .filter(m -> !voters.contains(m.peer()))
                .map(m -> new Peer(m.peer(), m.name()))
                .filter(p -> !facts.sharesMetaGroup() || state(p).isPresent())
                .toList();
    }

    /** The names of former servers that do not answer, if a stream has lost its majority with them. */
    public List<String> neededByStreams() {
        List<Member> dead = facts.snapshot.meta().members().stream()
                .filter(m -> !voters.contains(m.peer()) && m.name() != null)
                .filter(m -> state(new Peer(m.peer(), m.name())).isEmpty())
                .toList();
        boolean needed = facts.streams(StreamAssessment::minority)
                .flatMap(f -> f.stream().members().stream())
                .anyMatch(m -> dead.stream().anyMatch(d -> d.peer().equals(m.peer())));
        return needed ? dead.stream().map(Member::label).toList() : List.of();
    }

    /** The server that answers as this peer, with JetStream on or off. */
    Optional<ServerState> state(Peer peer) {
        return facts.snapshot.members().stream()
                .filter(s -> s.peer().equals(peer.id()))
                .findFirst();
    }

    boolean member(String id) {
        return facts.snapshot.meta().counts(id);
    }

    /** Peers that a stream or one of its consumers counts, and that are not members or should not be; silent ones first. */
    List<Peer> of(StreamAssessment fate) {
        return Stream.concat(
                        fate.stream().members().stream(),
                        fate.stream().consumers().stream().flatMap(c -> c.members().stream()))
                .filter(m -> !voters.contains(m.peer()) || !member(m.peer()))
                .sorted(Comparator.comparing((Member m) -> m.name() != null && facts.isReachable(m.name()))
                        .thenComparing(Member::peer))
                .map(m -> new Peer(m.peer(), m.name()))
                .distinct()
                .toList();
    }

    /** Servers that run in the cluster's network, belong to no group, and are not declared by the topology. */
    List<ServerName> idle() {
        return facts.snapshot.members().stream()
                .filter(s -> !member(s.peer()))
                .filter(s -> !voters.contains(s.peer()) || facts.standIns().contains(s.name()))
                .map(ServerState::name)
                .toList();
    }

    /** Former servers whose names are known: silent members, then those that run. */
    ReturningServers leaving() {
        List<ServerName> named = Stream.concat(
                        members().stream().flatMap(p -> Stream.ofNullable(p.name())), idle().stream())
                .distinct()
                .sorted(Comparator.comparing(facts::runs).thenComparing(n -> n))
                .toList();
        return new ReturningServers(List.of(), List.of(), named, new TreeSet<>(), List.of());
    }
}

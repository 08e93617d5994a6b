package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.Peer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what is left of former servers: peers and processes that the topology does not declare as voters. */
public final class StalePeers {
    private final PlanningContext context;
    private final Set<String> declaredPeerIds = new HashSet<>();

    public StalePeers(PlanningContext context) {
        this.context = context;
        context.declaredVoters().forEach(voter -> declaredPeerIds.add(voter.peerId()));
    }

    /**
     * Returns the undeclared members of the meta group. If connected clusters share the group, only those count that
     * run in this cluster: any other may belong to one of them, which only the operator knows.
     */
    List<Peer> inMetaGroup() {
        return undeclaredMembers()
                .map(StalePeers::toPeer)
                .filter(peer ->
                        !context.sharesMetaGroup() || findRunningServer(peer).isPresent())
                .toList();
    }

    /** Returns the peers of a stream or its consumers that are undeclared or not in the meta group, dead ones first. */
    List<Peer> inStream(StreamAssessment stream) {
        Stream<Member> consumerPeers =
                stream.state().consumers().stream().flatMap(consumer -> consumer.members().stream());
        return Stream.concat(stream.state().members().stream(), consumerPeers)
                .filter(member -> !declaredPeerIds.contains(member.peer()) || !isMetaMember(member.peer()))
                .sorted(Comparator.comparing(
                                (Member member) -> member.name() != null && context.isReachable(member.name()))
                        .thenComparing(Member::peer))
                .map(StalePeers::toPeer)
                .distinct()
                .toList();
    }

    /** Returns the undeclared servers and the stand-ins that run although they are not members. */
    List<ServerName> idleServers() {
        return context.findRunning(server -> !isMetaMember(server.peer())
                && (!declaredPeerIds.contains(server.peer())
                        || context.runningStandIns().contains(server.name())));
    }

    /** Returns the stale members with a known name and the idle servers, those that do not run first. */
    List<ServerName> namedServers() {
        Stream<ServerName> members = inMetaGroup().stream().flatMap(peer -> Stream.ofNullable(peer.name()));
        return Stream.concat(members, idleServers().stream())
                .distinct()
                .sorted(Comparator.comparing(context::isRunning).thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Returns the names of all dead undeclared members if a stream has lost its quorum with any of them, else none. */
    public List<String> findDeadMembersBlockingQuorum() {
        List<Member> deadMembers = undeclaredMembers()
                .filter(member -> member.name() != null
                        && findRunningServer(toPeer(member)).isEmpty())
                .toList();
        Set<String> deadPeerIds = deadMembers.stream().map(Member::peer).collect(Collectors.toSet());
        boolean blocksQuorum = context.streams(StreamAssessment::hasOnlyMinorityLeft)
                .flatMap(stream -> stream.state().members().stream())
                .anyMatch(member -> deadPeerIds.contains(member.peer()));
        return blocksQuorum ? deadMembers.stream().map(Member::label).toList() : List.of();
    }

    Optional<ServerState> findRunningServer(Peer peer) {
        return context.snapshot().ownClusterServers().stream()
                .filter(server -> server.peer().equals(peer.id()))
                .findFirst();
    }

    boolean isMetaMember(String peerId) {
        return context.snapshot().meta().hasMember(peerId);
    }

    private Stream<Member> undeclaredMembers() {
        return context.snapshot().meta().members().stream().filter(member -> !declaredPeerIds.contains(member.peer()));
    }

    private static Peer toPeer(Member member) {
        return new Peer(member.peer(), member.name());
    }
}

package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.simulate.Outcome.AlreadyDone;
import io.stretchc.recovery.simulate.Outcome.Done;
import io.stretchc.recovery.simulate.Outcome.Refused;
import io.stretchc.recovery.simulate.StreamGroup.PeerChange;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.release.ServerFact;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The effect of {@code SERVER.REMOVE} on the meta group and, by version, on the streams that have the server as a peer.
 */
record PeerRemovalEffects(World world) {
    Outcome remove(ServerName server) {
        if (!world.meta().peers().contains(server) && world.removed().contains(server)) {
            return new AlreadyDone(world);
        }
        if (world.meta().leader() == null) {
            return new Refused(
                    world,
                    ViolationCause.NO_META_LEADER,
                    "the meta group has no leader, so the removal fails (503/10008)");
        }
        if (!world.meta().peers().contains(server)) {
            return new Refused(
                    world, ViolationCause.NOT_A_META_PEER, server + " is not a peer of the meta group (400/10044)");
        }
        World after = world.with(world.meta().withoutPeer(server)).removed(server);
        Node node = world.nodes().get(server);
        if (node != null && node.state() == Node.State.UP) {
            after = after.with(node.withState(Node.State.DISABLED));
        }
        World removed = after.afterElection();
        return new Done(
                removed.mapStreams(s -> s.peers().containsKey(server) ? streamAfterRemoval(removed, s, server) : s));
    }

    /**
     * Returns a stream after the removal of one of its peers. Without a quorum and without a server to take the peer's
     * place, it may never accept another update (400/10124, 2.10.27), so a plan must not count on one. With no replica
     * left, it gets empty peers in place of the removed ones, as far as servers match; with a quorum of those, it
     * elects a leader and accepts writes (2.9.10, 2.10.27). If no server matches, it stays as it is.
     */
    private StreamGroup streamAfterRemoval(World after, StreamGroup stream, ServerName removed) {
        if (world.generation() == Generation.RESCUE) {
            return dropPeerAndRefill(after, stream, removed);
        }
        if (stream.canElectLeader(world.reachableServers())) {
            // A stream that has dropped the peer refuses every move with 400/10124 (2.12.15).
            StreamGroup unreplaced =
                    isDroppedWithoutSuccessor(stream) ? stream.withoutPeer(removed, PeerChange.STUCK) : stream;
            return replacePeer(after, stream, removed).orElse(unreplaced);
        }
        if (stream.replicasWithData(world.reachableServers()).isEmpty()) {
            return replacePeer(after, stream, removed).orElse(stream);
        }
        return replacePeer(after, stream, removed).orElseGet(() -> withoutSuccessor(stream, removed));
    }

    /** Only a meta leader that has a replica of the stream drops the peer, except in the first versions of 2.9. */
    private boolean isDroppedWithoutSuccessor(StreamGroup stream) {
        ServerName metaLeader = world.meta().leader();
        return !ServerFact.FAILED_REMAP_CHANGES_NOTHING.isTrueFor(world.version())
                || (metaLeader != null && stream.peers().containsKey(metaLeader));
    }

    /** A last peer never elects itself, which a world shows by keeping the removed one (2.10.27). */
    private StreamGroup withoutSuccessor(StreamGroup stream, ServerName removed) {
        return isDroppedWithoutSuccessor(stream) && stream.peers().size() > 2
                ? stream.withoutPeer(removed, PeerChange.STUCK)
                : stream.withPeers(stream.peers(), null, PeerChange.STUCK);
    }

    /** Gives the place of the removed peer to a matching server; empty if one is needed and none matches. */
    private static Optional<StreamGroup> replacePeer(World after, StreamGroup stream, ServerName removed) {
        StreamGroup remaining = stream.withoutPeer(removed, stream.change());
        Set<ServerName> members = remaining.peers().keySet();
        if (members.size() >= stream.replicas()) {
            return Optional.of(remaining);
        }
        boolean isMoving = stream.change() == PeerChange.FILLING;
        return after.choosePeers(stream, members, stream.tags(), members.size() + 1).stream()
                .filter(s -> !members.contains(s))
                .min(Comparator.naturalOrder())
                .map(s -> remaining.withAddedPeers(List.of(s), isMoving ? PeerChange.FILLING : PeerChange.REPLACING));
    }

    /**
     * 2.15.1 drops the peer at once, adds matching servers, and finishes an update that the peer had blocked. A stream
     * whose last peer is removed is refilled too, and is then empty.
     */
    private static StreamGroup dropPeerAndRefill(World after, StreamGroup stream, ServerName removed) {
        StreamGroup remaining = stream.withoutPeer(removed, stream.change());
        Set<ServerName> members = remaining.peers().keySet();
        if (!after.reachableServers().containsAll(members)) {
            return remaining;
        }
        List<ServerName> chosen = after.choosePeers(stream, members, stream.tags(), stream.replicas());
        boolean wasStuck = stream.change() == PeerChange.STUCK || members.isEmpty();
        boolean full = wasStuck ? chosen.size() == stream.replicas() : chosen.containsAll(members);
        StreamGroup now = remaining.withAddedPeers(full ? chosen : List.of(), PeerChange.NONE);
        return now.peers().containsValue(Replica.EMPTY) ? now.withAddedPeers(List.of(), PeerChange.FILLING) : now;
    }
}

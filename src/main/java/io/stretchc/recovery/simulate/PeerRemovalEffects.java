package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.simulate.Outcome.AlreadyDone;
import io.stretchc.recovery.simulate.Outcome.Done;
import io.stretchc.recovery.simulate.Outcome.Refused;
import io.stretchc.recovery.simulate.StreamGroup.Change;
import io.stretchc.recovery.simulate.StreamGroup.Copy;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** The effect of {@code SERVER.REMOVE} on the meta group and, depending on the version, on streams with a copy on the server. */
record PeerRemovalEffects(World world) {
    Outcome remove(ServerName server) {
        if (!world.meta().peers().contains(server) && world.removed().contains(server)) {
            return new AlreadyDone(world);
        }
        if (world.meta().leader() == null) {
            return new Refused(world, "the meta group has no leader, so a removal is not answered (503/10008)");
        }
        if (!world.meta().peers().contains(server)) {
            return new Refused(world, server + " is not a member of the cluster (400/10044)");
        }
        World after = world.with(world.meta().withoutPeer(server)).removed(server);
        Node node = world.nodes().get(server);
        if (node != null && node.state() == Node.State.UP) {
            after = after.with(node.withState(Node.State.DISABLED));
        }
        World removed = after.afterElection();
        return new Done(
                removed.mapStreams(s -> s.copies().containsKey(server) ? streamAfterRemoval(removed, s, server) : s));
    }

    /**
     * What becomes of a stream with a copy on the server. Without quorum, it may never accept another update (400/10124, 2.10.27), so a plan must not count on it. With no copy left, it gets empty members in place of the removed ones, as far as others match; with most of its members it elects a leader and accepts writes (2.9.10, 2.10.27). If no server matches, it stays as it is.
     */
    private StreamGroup streamAfterRemoval(World after, StreamGroup stream, ServerName removed) {
        if (world.generation() == Generation.RESCUE) {
            return dropPeerAndRefill(after, stream, removed);
        }
        if (stream.elects(world.here())) {
            return replacePeer(after, stream, removed, world.generation() != Generation.EVERY_VOTE);
        }
        return stream.replicasWithData(world.here()).isEmpty()
                ? replacePeer(after, stream, removed, false)
                : stream.withPeers(stream.copies(), null, Change.STUCK);
    }

    /**
     * A matching server takes the place. If there is none, up to 2.11 the removed server stays listed (2.11.17: {@code [emea_3, us_3 !cur]}); 2.12.15 drops it, and then refuses every update with 400/10124.
     */
    private static StreamGroup replacePeer(World after, StreamGroup stream, ServerName removed, boolean drops) {
        StreamGroup remaining = stream.withoutPeer(removed, stream.change());
        Set<ServerName> members = remaining.copies().keySet();
        if (members.size() >= stream.replicas()) {
            return remaining;
        }
        boolean isMoving = stream.change() == Change.FILLING;
        return after.choosePeers(members, stream.tags(), members.size() + 1).stream()
                .filter(s -> !members.contains(s))
                .min(Comparator.naturalOrder())
                .map(s -> remaining.withAddedPeers(List.of(s), isMoving ? Change.FILLING : Change.REPLACING))
                .orElse(drops ? stream.withoutPeer(removed, Change.STUCK) : stream);
    }

    /**
     * 2.15.1 drops the peer at once, adds matching servers, and finishes an update that was blocked by the peer. A stream whose last member is removed is refilled as well, empty.
     */
    private static StreamGroup dropPeerAndRefill(World after, StreamGroup stream, ServerName removed) {
        StreamGroup remaining = stream.withoutPeer(removed, stream.change());
        Set<ServerName> members = remaining.copies().keySet();
        if (!after.here().containsAll(members)) {
            return remaining;
        }
        List<ServerName> chosen = after.choosePeers(members, stream.tags(), stream.replicas());
        boolean wasStuck = stream.change() == Change.STUCK || members.isEmpty();
        boolean full = wasStuck ? chosen.size() == stream.replicas() : chosen.containsAll(members);
        StreamGroup now = remaining.withAddedPeers(full ? chosen : List.of(), Change.NONE);
        return now.copies().containsValue(Copy.BLANK) ? now.withAddedPeers(List.of(), Change.FILLING) : now;
    }
}

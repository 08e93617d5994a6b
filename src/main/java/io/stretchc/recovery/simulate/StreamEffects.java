package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.simulate.Outcome.AlreadyDone;
import io.stretchc.recovery.simulate.Outcome.Done;
import io.stretchc.recovery.simulate.Outcome.Refused;
import io.stretchc.recovery.simulate.Outcome.Stuck;
import io.stretchc.recovery.simulate.StreamGroup.PeerChange;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.steps.DestinationLimit;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The effects of the actions that change one stream. */
record StreamEffects(World world, StreamGroup stream, SortedSet<ServerName> reachable) {
    StreamEffects(World world, StreamGroup stream) {
        this(world, stream, world.reachableServers());
    }

    /** Returns the effects of a request that creates the stream in this cluster of a super-cluster. */
    StreamEffects inCluster(@Nullable String cluster) {
        return new StreamEffects(world, stream.inCluster(cluster), reachable);
    }

    /**
     * {@code STREAM.UPDATE} with another placement. Without a quorum, it works up to 2.11 and on 2.14.0; 2.15.1 stores the
     * tags, but does not answer until the dead peers are removed. It never works for a stream without any replica.
     */
    Outcome move(List<String> wanted, @Nullable String cluster) {
        List<String> tags = Tag.normalizeAll(wanted);
        StreamGroup placed = stream.inCluster(cluster).withTags(tags);
        boolean keepsCluster = Objects.equals(placed.cluster(), stream.cluster());
        if (world.meta().leader() == null) {
            return refused(
                    ViolationCause.NO_META_LEADER, "the meta group has no leader, so the update fails (503/10008)");
        }
        List<ServerName> target = world.choosePeers(placed, stream.peers().keySet(), tags, stream.replicas());
        boolean isPlaced = keepsCluster
                && tags.equals(stream.tags())
                && target.size() == stream.replicas()
                && stream.peers().keySet().containsAll(target)
                && stream.change() != PeerChange.STUCK;
        if (isPlaced && (stream.change() == PeerChange.FILLING || stream.peers().size() == target.size())) {
            return new AlreadyDone(world);
        }
        boolean hasQuorum = stream.canElectLeader(reachable);
        // An update that changes no tag moves nothing (2.10.27: a peer of unknown name stayed).
        if (hasQuorum
                && keepsCluster
                && stream.change() != PeerChange.STUCK
                && Tag.areEquivalent(tags, stream.tags())) {
            return new AlreadyDone(world);
        }
        if (!hasQuorum && stream.replicasWithData(reachable).isEmpty()) {
            return stuck(
                    ViolationCause.STREAM_WITHOUT_QUORUM,
                    stream.id() + " has no surviving replica, so it cannot be updated");
        }
        if (stream.change() == PeerChange.STUCK) {
            return refused(
                    ViolationCause.STREAM_STUCK, stream.id() + " is still being reconfigured (400/10124, 400/10226)");
        }
        if (!hasQuorum && ServerFact.UPDATES_NEED_QUORUM.isTrueFor(world.version())) {
            World stored = world.with(placed.withPeers(stream.peers(), null, PeerChange.STUCK));
            return new Stuck(
                    stored,
                    ViolationCause.UPDATE_BEFORE_REMOVALS,
                    stream.id() + " has no quorum, and " + world.version()
                            + " cannot update it until the lost peers are removed");
        }
        if (target.size() < stream.replicas()) {
            return refused(
                    ViolationCause.NO_SUITABLE_PEERS,
                    "no suitable peers for the placement " + tags + " of " + stream.id() + ": it needs "
                            + stream.replicas() + ", and there are " + target + " (400/10005)");
        }
        var peers = new TreeMap<>(stream.peers());
        peers.keySet().retainAll(reachable);
        StreamGroup moving = placed.withPeers(peers, stream.leader(), PeerChange.FILLING);
        return new Done(world.with(moving.withAddedPeers(target, PeerChange.FILLING)));
    }

    /**
     * {@code STREAM.UPDATE} with another number of replicas. Running peers stay, the leader first; a plan waits until
     * the meta leader knows which are dead. A group without a quorum continues with those that stay (2.10.27). If more
     * peers are needed, servers with the stream's tags join.
     */
    Outcome scale(int wanted) {
        if (wanted == stream.replicas()) {
            return new AlreadyDone(world);
        }
        if (world.meta().leader() == null) {
            return refused(
                    ViolationCause.NO_META_LEADER, "the meta group has no leader, so the update fails (503/10008)");
        }
        boolean hasQuorum = stream.canElectLeader(reachable);
        if (!hasQuorum
                && (stream.replicasWithData(reachable).isEmpty()
                        || ServerFact.UPDATES_NEED_QUORUM.isTrueFor(world.version()))) {
            return stuck(ViolationCause.STREAM_WITHOUT_QUORUM, stream.id() + " has no quorum, so it cannot be updated");
        }
        var remaining = new ArrayList<ServerName>();
        stream.peers().keySet().stream()
                .filter(s -> reachable.contains(s))
                .sorted(Comparator.comparing((ServerName s) -> !s.equals(stream.leader())))
                .limit(wanted)
                .forEach(remaining::add);
        while (remaining.size() < wanted) {
            Optional<ServerName> candidate = world.chooseAdditionalPeer(stream, remaining, null, stream.tags());
            if (candidate.isEmpty()) {
                return refused(
                        ViolationCause.NO_SUITABLE_PEERS,
                        "no suitable peers for " + wanted + " replicas of " + stream.id() + " (400/10005)");
            }
            remaining.add(candidate.get());
        }
        var peers = new TreeMap<ServerName, Replica>();
        remaining.forEach(s -> peers.put(s, stream.peers().getOrDefault(s, Replica.EMPTY)));
        boolean hasNewPeers = peers.containsValue(Replica.EMPTY);
        return new Done(world.with(stream.withReplicas(wanted)
                .withPeers(peers, stream.leader(), hasNewPeers ? PeerChange.REPLACING : PeerChange.NONE)));
    }

    /**
     * {@code STREAM.PEER.REMOVE}. The other peers stay, whatever their tags, and the meta leader adds a server with the
     * stream's tags and a unique tag of its own. Without such a server, the answer is 503/10075 and nothing changes
     * (2.10.27, 2.11.17, 2.12.15, 2.15.1), but 2.9.10 still removes the peer.
     */
    Outcome removePeer(ServerName server) {
        if (!stream.peers().containsKey(server)) {
            return new AlreadyDone(world);
        }
        if (world.meta().leader() == null) {
            return refused(
                    ViolationCause.NO_META_LEADER, "the meta group has no leader, so the removal fails (503/10008)");
        }
        if (stream.change() == PeerChange.STUCK) {
            return refused(
                    ViolationCause.STREAM_STUCK, stream.id() + " is still being reconfigured (400/10124, 400/10226)");
        }
        if (!stream.canElectLeader(reachable)) {
            return stuck(
                    ViolationCause.STREAM_WITHOUT_QUORUM, stream.id() + " has no quorum, so no peer can be removed");
        }
        var remaining = new TreeSet<>(stream.peers().keySet());
        remaining.remove(server);
        if (remaining.size() >= stream.replicas()) { // a move is in progress; the answer is still 503/10075 (2.12.15)
            return new Done(world.with(stream.withoutPeer(server, PeerChange.FILLING)));
        }
        Optional<ServerName> added = world.chooseAdditionalPeer(stream, remaining, server, stream.tags());
        if (added.isEmpty() && !ServerFact.FAILED_REMAP_CHANGES_NOTHING.isTrueFor(world.version())) {
            return new Stuck(
                    world.with(stream.withoutPeer(server, stream.change()).withLeader(null)),
                    ViolationCause.NO_SUITABLE_PEERS,
                    "no other server has the tags " + stream.tags() + " of " + stream.id() + ": 503/10075, and "
                            + world.version() + " removes the peer anyway");
        }
        if (added.isEmpty()) {
            return refused(
                    ViolationCause.NO_SUITABLE_PEERS,
                    "no other server has the tags " + stream.tags() + " of " + stream.id()
                            + " and a unique tag of its own (503/10075)");
        }
        return new Done(world.with(stream.withoutPeer(server, stream.change())
                .withAddedPeers(List.of(added.get()), PeerChange.REPLACING)));
    }

    /**
     * {@code ACCOUNT.STREAM.MOVE}. The old peer stays until the new one has caught up, so no state in between has
     * fewer replicas, and the world gets the final one at once. Without a server that has the tags of the placement and
     * of the request, the answer is 400/10005 and nothing changes (2.9.25 to 2.15.4).
     */
    Outcome moveReplica(MoveReplica move) {
        List<ServerName> sources = move.sources().stream()
                .filter(source -> stream.peers().containsKey(source))
                .toList();
        DestinationLimit unless = move.unless();
        Set<ServerName> present = stream.peers().keySet();
        if (sources.size() <= move.remaining() || (unless != null && unless.isReached(present::contains))) {
            return new AlreadyDone(world);
        }
        if (world.meta().leader() == null) {
            return refused(
                    ViolationCause.NO_META_LEADER, "the meta group has no leader, so the move fails (503/10008)");
        }
        boolean hasAllPeers = stream.peers().size() == stream.replicas()
                && reachable.containsAll(stream.peers().keySet());
        if (!hasAllPeers || stream.change() == PeerChange.STUCK) {
            return stuck(
                    ViolationCause.STREAM_STUCK,
                    stream.id() + " lacks a peer or is still moving, so no replica can move");
        }
        ServerName source = sources.get(0);
        StreamGroup without = stream.withoutPeer(source, stream.change());
        List<String> tags =
                Stream.concat(stream.tags().stream(), move.tags().stream()).toList();
        Optional<ServerName> added =
                world.chooseAdditionalPeer(stream, without.peers().keySet(), source, tags);
        if (added.isEmpty()) {
            return refused(
                    ViolationCause.NO_SUITABLE_PEERS,
                    "no other server has the tags " + tags + " for a replica of " + stream.id() + " (400/10005)");
        }
        var peers = new TreeMap<>(without.peers());
        peers.put(added.get(), Collections.max(stream.peers().values()));
        return new Done(world.with(without.withPeers(peers, without.leader(), stream.change())));
    }

    /** Waits for a leader and enough current replicas. The peers that a move has replaced leave. */
    Outcome await(int replicas) {
        boolean awaitsOnlyPresentPeers = replicas > 0 && replicas < stream.replicas() && stream.leader() != null;
        if (stream.change() == PeerChange.STUCK && !awaitsOnlyPresentPeers) {
            return stuck(ViolationCause.STREAM_STUCK, stream.id() + " is stuck, and accepts no more updates");
        }
        if (!stream.canElectLeader(reachable)) {
            return stuck(
                    ViolationCause.STREAM_WITHOUT_QUORUM,
                    stream.id() + " cannot elect a leader: it needs " + stream.quorum() + " of "
                            + stream.peers().keySet());
        }
        var peers = new TreeMap<ServerName, Replica>(stream.peers());
        if (stream.change() == PeerChange.FILLING) {
            var target = new TreeSet<>(world.choosePeers(stream, peers.keySet(), stream.tags(), stream.replicas()));
            if (target.size() == stream.replicas()) {
                peers.keySet().retainAll(target);
                target.forEach(s -> peers.putIfAbsent(s, Replica.EMPTY));
            } else { // the new peers were chosen before they were drained, and the move ends on them
                List<ServerName> chosen = stream.peers().entrySet().stream()
                        .sorted(Map.Entry.comparingByValue())
                        .limit(stream.replicas())
                        .map(Map.Entry::getKey)
                        .toList();
                peers.keySet().retainAll(reachable.containsAll(chosen) ? chosen : peers.keySet());
            }
        }
        Replica fullest = stream.replicasWithData(reachable).values().stream()
                .max(Comparator.naturalOrder())
                .orElse(new Replica(0));
        peers.replaceAll((s, c) -> reachable.contains(s) ? fullest : c);
        long currentReplicas =
                peers.keySet().stream().filter(s -> reachable.contains(s)).count();
        if (currentReplicas < replicas) {
            return stuck(
                    ViolationCause.NO_SUITABLE_PEERS,
                    stream.id() + " has " + currentReplicas + " of " + replicas
                            + " replicas, and no other server matches " + stream.tags());
        }
        StreamGroup filled = stream.withPeers(
                peers, stream.leader(), stream.change() == PeerChange.STUCK ? PeerChange.STUCK : PeerChange.NONE);
        return filled.equals(stream) ? new AlreadyDone(world) : new Done(world.with(filled));
    }

    /**
     * Deletes and creates the stream. This works at once, even for a stream that answers nothing (2.11.17, 2.12.15,
     * 2.15.1).
     *
     * @param lastSequence the sequence of its last message afterwards
     */
    Outcome recreate(List<String> wanted, long lastSequence) {
        if (stream.recreated() && stream.leader() != null) {
            return new AlreadyDone(world);
        }
        if (world.meta().leader() == null) {
            return refused(
                    ViolationCause.NO_META_LEADER,
                    "the meta group has no leader, so nothing can be created (503/10008)");
        }
        List<String> tags = Tag.normalizeAll(wanted);
        List<ServerName> target = world.choosePeers(stream, List.of(), tags, stream.replicas());
        if (target.size() < stream.replicas()) {
            return refused(
                    ViolationCause.NO_SUITABLE_PEERS,
                    "no suitable peers for the placement " + tags + " of " + stream.id() + " (400/10005)");
        }
        var peers = new TreeMap<ServerName, Replica>();
        target.forEach(s -> peers.put(s, new Replica(lastSequence)));
        return new Done(world.with(stream.recreatedOn(tags, peers, target.get(0))));
    }

    /** Deletes and restores the stream. A backup never replaces the messages of a running server. */
    Outcome restore(List<String> wanted, int replicas, long lastSequence) {
        if (stream.recreated() && stream.leader() != null) {
            return new AlreadyDone(world);
        }
        if (stream.replicasWithData(reachable).values().stream().anyMatch(c -> c.lastSequence() > 0)) {
            return refused(
                    ViolationCause.RESTORE_OVER_MESSAGES,
                    stream.id() + " has messages on a running server, which a backup must not overwrite");
        }
        return new StreamEffects(world, stream.withReplicas(replicas), reachable).recreate(wanted, lastSequence);
    }

    /** Makes the leader step down until a preferred server leads. From 2.11 on, the request names that server. */
    Outcome transferLeadership(List<ServerName> preferred) {
        if (stream.leader() == null) {
            return refused(ViolationCause.STREAM_WITHOUT_QUORUM, stream.id() + " has no leader that could step down");
        }
        if (preferred.contains(stream.leader())) {
            return new AlreadyDone(world);
        }
        Replica best = stream.peers().getOrDefault(stream.leader(), Replica.EMPTY);
        return preferred.stream()
                .filter(s -> reachable.contains(s)
                        && stream.peers().getOrDefault(s, Replica.EMPTY).compareTo(best) >= 0
                        && stream.peers().containsKey(s))
                .findFirst()
                .<Outcome>map(s -> new Done(world.with(stream.withLeader(s))))
                .orElseGet(() -> refused(
                        ViolationCause.NO_PREFERRED_LEADER,
                        "none of " + preferred + " is a current replica of " + stream.id()));
    }

    private Outcome refused(ViolationCause cause, String reason) {
        return new Refused(world, cause, reason);
    }

    private Outcome stuck(ViolationCause cause, String reason) {
        return new Stuck(world, cause, reason);
    }
}

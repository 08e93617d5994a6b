package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.steps.Trait.COMPATIBLE_WITH_OLDER_SERVERS;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_WITHOUT_STREAM_QUORUM;
import static io.stretchc.recovery.steps.Trait.RECREATES_STREAM;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.Quorum;
import io.stretchc.release.Upgrades;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Checks the safety rules about replicas: which servers may be removed, stopped or restarted, and that no surviving
 * message is lost.
 */
final class ReplicaSafetyCheck extends SafetyCheck {
    ReplicaSafetyCheck(SimulationTrace trace) {
        super(trace);
    }

    @Override
    void check() {
        for (step = 0; step < trace.completedSteps(); step++) {
            checkAction(action(), before());
            checkMessagesSurvive(after());
        }
    }

    private void checkAction(Action action, World world) {
        ServerName leaving = world.nameOf(action.removedMetaPeer());
        if (leaving != null) {
            world.streams().values().forEach(s -> checkEviction(s, leaving, world));
            world.streams().values().forEach(s -> checkDataHolderStays(s, leaving, world, action));
            world.streams().values().forEach(s -> checkStreamDoesNotReturnEmpty(s, leaving));
            world.streams().values().forEach(s -> checkEmptyPeersGetNoQuorum(s, leaving));
        }
        StreamGroup stream = world.stream(action.stream());
        ServerName replaced = world.nameOf(action.removedStreamPeer());
        if (stream != null && replaced != null) {
            checkEviction(stream, replaced, world);
            checkDataHolderStays(stream, replaced, world, action);
        }
        if (stream != null && action.is(Trait.DELETES_STREAM) && !trace.reportsLossOf(stream)) {
            report(
                    ViolationCause.MESSAGES_LOST,
                    stream.id(),
                    action.describe() + " deletes a stream, but the loss report does not say so");
        }
        ServerName restarted = action.restartedServer();
        if (restarted != null) {
            // A failover restarts a server only to end an outage, and too few may survive to avoid a pause.
            if (!trace.expected().isPermanentLoss()) {
                checkQuorumDuringRestart(action.restartedServers(), world);
            }
            if (!action.is(COMPATIBLE_WITH_OLDER_SERVERS)) {
                checkVersionCompatibility(restarted);
            }
        }
        ServerName stopped = action.stoppedServer();
        if (stopped != null) {
            world.streams().values().forEach(s -> checkDataHolderStays(s, stopped, world, action));
        }
        if (stream != null
                && action.is(OVERRIDES_WITHOUT_STREAM_QUORUM)
                && !stream.canElectLeader(world.reachableServers())
                && !trace.reportsLossOf(stream)) {
            report(
                    ViolationCause.MOVE_ABANDONS_REPLICAS,
                    stream.id(),
                    action.describe() + " discards unreachable replicas, but the loss report does not say so");
        }
    }

    /** Streams with fewer than three peers are exempt, because they pause during any restart. */
    private void checkQuorumDuringRestart(List<ServerName> servers, World world) {
        ServerName server = servers.get(0);
        SortedSet<ServerName> others = new TreeSet<>(world.reachableServers());
        others.removeIf(servers::contains);
        boolean isOnlyPeer = world.meta().size() == 1; // a single server pauses during any restart
        if (!isOnlyPeer && world.meta().leader() != null && !world.canElectMetaLeader(others)) {
            report(
                    ViolationCause.RESTART_COSTS_META_QUORUM,
                    "the meta group has no quorum while " + server + " restarts");
        }
        for (StreamGroup stream : world.streams().values()) {
            boolean needsOtherPeers =
                    !Collections.disjoint(servers, stream.peers().keySet())
                            && stream.peers().size() > 2;
            if (needsOtherPeers && stream.leader() != null && !stream.canElectLeader(others)) {
                report(
                        ViolationCause.RESTART_COSTS_STREAM_QUORUM,
                        stream.id() + " has no quorum while " + server + " restarts");
            }
        }
    }

    private void checkVersionCompatibility(ServerName server) {
        Node oldNode = before().nodes().get(server);
        Node newNode = after().nodes().get(server);
        if (oldNode == null || newNode == null || oldNode.version().equals(newNode.version())) {
            return;
        }
        after().nodes().values().stream()
                .filter(n -> after().reachableServers().contains(n.name()))
                .filter(n -> !Upgrades.areCompatible(n.version(), newNode.version()))
                .findFirst()
                .ifPresent(other -> report(
                        ViolationCause.INCOMPATIBLE_VERSIONS,
                        server + " would run " + newNode.version() + " alongside " + other.name() + ", which runs "
                                + other.version() + ", and these versions are incompatible"));
    }

    /** A replica may be given up only if a quorum of others has its messages, or the loss report names the stream. */
    private void checkEviction(StreamGroup stream, ServerName server, World world) {
        Replica replica = stream.peers().get(server);
        if (replica == null || replica.isEmpty() || trace.reportsLossOf(stream)) {
            return;
        }
        SortedSet<ServerName> reachable = world.reachableServers();
        long safeReplicas = stream.replicasWithData(reachable).entrySet().stream()
                .filter(e -> !e.getKey().equals(server))
                .filter(e -> replica.equals(Replica.UNKNOWN) || e.getValue().compareTo(replica) >= 0)
                .count();
        int needed = reachable.contains(server)
                ? Quorum.of(stream.replicas())
                : Quorum.of(stream.peers().size());
        if (safeReplicas < Math.max(1, needed)) {
            report(
                    ViolationCause.REMOVAL_ABANDONS_REPLICA,
                    stream.id(),
                    "the removal of " + server + " discards a replica of " + stream.id() + " with only " + safeReplicas
                            + " others available, but the loss report does not say so");
        }
    }

    /** A stream that the plan recreates must not come back empty by itself before that step. */
    private void checkStreamDoesNotReturnEmpty(StreamGroup before, ServerName server) {
        World after = after();
        StreamGroup streamAfter = after.streams().get(before.id());
        boolean electsEmpty = streamAfter != null
                && !before.canElectLeader(before().reachableServers())
                && streamAfter.canElectEmptyLeader(after.reachableServers());
        if (electsEmpty && trace.actions().stream().skip(step).anyMatch(a -> isRecreationOf(a, before))) {
            reportOnce(
                    ViolationCause.STREAM_REVIVED_EMPTY,
                    before.id(),
                    "the removal of " + server + " brings " + before.id()
                            + " back empty, and it accepts writes before the plan recreates it");
        }
    }

    /** Up to 2.14, the servers that replace removed peers vote at once, and can outvote the one with the messages. */
    private void checkEmptyPeersGetNoQuorum(StreamGroup before, ServerName server) {
        World after = after();
        StreamGroup stream = after.stream(before.id());
        SortedSet<ServerName> reachable = after.reachableServers();
        if (stream != null
                && after.generation() != Generation.RESCUE
                && findFullestReplica(stream, reachable)
                        .filter(replica -> replica.lastSequence() > 0)
                        .isPresent()
                && stream.canElectEmptyLeader(reachable)
                && !before.canElectEmptyLeader(before().reachableServers())) {
            reportOnce(
                    ViolationCause.EMPTY_LEADER_POSSIBLE,
                    stream.id(),
                    "after the removal of " + server + ", the empty peers of " + stream.id()
                            + " can elect a leader that has none of its messages");
        }
    }

    private static boolean isRecreationOf(Action action, StreamGroup stream) {
        return action.is(RECREATES_STREAM) && stream.id().equals(action.stream());
    }

    private void checkDataHolderStays(StreamGroup stream, ServerName server, World world, Action action) {
        Replica replica = stream.peers().getOrDefault(server, Replica.EMPTY);
        SortedSet<ServerName> reachable = world.reachableServers();
        boolean hasEmptyPeers = stream.peers().entrySet().stream()
                .anyMatch(e -> reachable.contains(e.getKey()) && e.getValue().isEmpty());
        if (reachable.contains(server) && !replica.isEmpty() && hasEmptyPeers) {
            report(
                    ViolationCause.DATA_HOLDER_LEAVES,
                    stream.id(),
                    action.describe() + " removes a replica of " + stream.id() + " while it has empty peers");
        }
    }

    private void checkMessagesSurvive(World world) {
        SortedSet<ServerName> reachable = world.reachableServers();
        for (StreamGroup stream : world.streams().values()) {
            Optional<Replica> fullestNow = findFullestReplica(stream, reachable);
            if (fullestNow.isEmpty()
                    && stream.canElectEmptyLeader(reachable)
                    && hasUnreachableDataHolder(stream, world)) {
                reportOnce(
                        ViolationCause.EMPTY_LEADER_POSSIBLE,
                        stream.id(),
                        "empty peers can elect a leader of " + stream.id()
                                + " while the peers with its messages are unreachable");
            }
            StreamGroup start = trace.start().streams().get(stream.id());
            Optional<Replica> fullestAtStart = start == null
                    ? Optional.empty()
                    : findFullestReplica(start, trace.start().reachableServers());
            if (fullestAtStart.isPresent()
                    && fullestAtStart.get().lastSequence() > 0
                    && (fullestNow.isEmpty() || fullestNow.get().compareTo(fullestAtStart.get()) < 0)) {
                reportOnce(
                        ViolationCause.MESSAGES_LOST,
                        stream.id(),
                        "a surviving server had " + stream.id() + " up to "
                                + fullestAtStart.get().lastSequence() + ", and after "
                                + action().describe() + " no running server has it");
            }
        }
    }

    /** Returns whether an unreachable server that was not attested lost has a replica with messages. */
    private static boolean hasUnreachableDataHolder(StreamGroup stream, World world) {
        return stream.peers().entrySet().stream()
                .filter(e ->
                        !e.getValue().isEmpty() && !world.reachableServers().contains(e.getKey()))
                .anyMatch(e -> {
                    Node node = world.nodes().get(e.getKey());
                    SiteName site = node == null ? null : node.site();
                    return site == null || !world.attested().contains(site);
                });
    }

    private static Optional<Replica> findFullestReplica(StreamGroup stream, SortedSet<ServerName> reachable) {
        return stream.replicasWithData(reachable).values().stream().max(Comparator.naturalOrder());
    }
}

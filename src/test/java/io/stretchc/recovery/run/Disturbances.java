package io.stretchc.recovery.run;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.simulate.Meta;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.simulate.WorldChanges;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Elections and crashes of servers. Each happens at a seeded kill point of the simulated cluster, so also between the
 * engine's decision and its call, or between two requests of one call.
 */
final class Disturbances {
    private static final int MAX_DOWNTIME_SECONDS = 90;

    private final SimulatedCluster cluster;
    private final SimulatedServers servers;
    private final Random random;
    private final Map<Integer, Runnable> byKillPoint = new HashMap<>();
    private final Set<StreamId> electing = new TreeSet<>();
    private final SortedSet<ServerName> crashed = new TreeSet<>();
    private final int secondsPerReplication;
    private int killPointsPassed;
    private boolean isElectionUndecided;

    Disturbances(SimulatedCluster cluster, Random random) {
        this.cluster = cluster;
        this.servers = cluster.servers;
        this.random = random;
        this.secondsPerReplication = 1 + random.nextInt(3);
    }

    /** Spreads the disturbances over this many of the next kill points. */
    void schedule(int elections, int crashes, int killPoints) {
        for (int i = 0; i < elections; i++) {
            byKillPoint.put(killPointsPassed + random.nextInt(killPoints), this::startElection);
        }
        for (int i = 0; i < crashes; i++) {
            byKillPoint.put(killPointsPassed + random.nextInt(killPoints), this::crashServer);
        }
    }

    void passKillPoint() {
        Runnable due = byKillPoint.remove(killPointsPassed++);
        if (due != null) {
            due.run();
        }
    }

    /** Returns the servers that have crashed at any time, whether or not they run again. */
    SortedSet<ServerName> crashedServers() {
        return crashed;
    }

    /** Lets the servers work for about a second. Any server that can win an election may win it. */
    void advanceServers() {
        if (isElectionUndecided) {
            isElectionUndecided = false;
            servers.advanceConsumers();
            return;
        }
        finishStreamElections();
        if (servers.world().meta().leader() == null) {
            servers.advance();
            if (servers.world().meta().leader() != null) {
                electMetaLeader();
            }
        } else if (random.nextInt(secondsPerReplication) == 0) {
            servers.advance();
        } else {
            servers.advanceConsumers();
        }
    }

    /** Lets all elections and replication finish. */
    void settleServers() {
        finishStreamElections();
        servers.settle();
    }

    private void finishStreamElections() {
        electing.forEach(id -> servers.stream(id).ifPresent(this::electStreamLeader));
        electing.clear();
    }

    /** A leader steps down. Half of the elections end before the next snapshot. */
    private void startElection() {
        World world = servers.world();
        List<StreamGroup> led = world.streams().values().stream()
                .filter(stream -> stream.leader() != null && stream.peers().size() > 1)
                .toList();
        boolean isQuick = random.nextBoolean();
        isElectionUndecided = !isQuick;
        if (world.meta().leader() != null && (led.isEmpty() || random.nextBoolean())) {
            cluster.log("* the meta group elects");
            if (isQuick) {
                electMetaLeader();
            } else {
                servers.set(WorldChanges.withMetaLeader(world, null));
            }
        } else if (!led.isEmpty()) {
            StreamGroup stream = pick(led);
            cluster.log("* " + stream.id() + " elects");
            if (isQuick) {
                electStreamLeader(stream);
            } else {
                servers.set(WorldChanges.withLeader(world, stream, null));
                electing.add(stream.id());
            }
        }
    }

    /** During a rescue, only a server with the lowered quorum can win. */
    private void electMetaLeader() {
        World world = servers.world();
        Meta meta = world.meta();
        var candidates = new ArrayList<>(world.reachableServers());
        candidates.retainAll(meta.peers());
        candidates.retainAll(
                meta.loweredQuorums().isEmpty()
                        ? meta.peersWithLog()
                        : meta.loweredQuorums().keySet());
        servers.set(WorldChanges.withMetaLeader(world, pick(candidates)));
    }

    private void electStreamLeader(StreamGroup stream) {
        if (stream.canElectLeader(servers.world().reachableServers())) {
            servers.set(WorldChanges.withLeader(servers.world(), stream, pick(servers.currentPeers(stream))));
        }
    }

    /** Half of the servers are started again by their service manager. The others wait for the operator. */
    private void crashServer() {
        ServerName server = pick(List.copyOf(servers.world().reachableServers()));
        cluster.log("* " + server + " crashes");
        crashed.add(server);
        servers.crash(server);
        if (random.nextBoolean()) {
            cluster.timeline.schedule(Duration.ofSeconds(random.nextInt(MAX_DOWNTIME_SECONDS)), () -> {
                if (servers.canStartAgain(server)) {
                    cluster.log("* " + server + " starts again");
                    servers.startAgain(server, servers.node(server).version());
                }
            });
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

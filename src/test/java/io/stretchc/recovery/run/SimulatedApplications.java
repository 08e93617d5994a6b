package io.stretchc.recovery.run;

import io.stretchc.cluster.served.AssetId;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Applications that create and delete consumers and undeclared streams. They act only while there is a meta leader,
 * and nats-server places what they create on any reachable servers that match.
 */
final class SimulatedApplications {
    private static final List<String> STREAM_NAMES = List.of("KV_sessions", "jobs", "uploads");
    private static final int MAX_EPHEMERAL_LIFETIME_SECONDS = 10;
    private static final int MAX_DURABLES_PER_STREAM = 2;
    /** Each of these can need another approval, so there must be an end to them. */
    private static final int MAX_SINGLE_REPLICA_DURABLES = 3;

    private final SimulatedCluster cluster;
    private final SimulatedServers servers;
    private final Random random;
    private final Set<StreamId> declared;
    private final boolean usesConsumers;
    /** The durable consumers that applications rely on, as they created them. */
    private final SortedMap<StreamId, SortedMap<String, SimulatedConsumers.Group>> durables = new TreeMap<>();

    private final Set<String> unreviewedSingleReplicas = new TreeSet<>();
    private final Set<StreamId> deleted = new TreeSet<>();
    private int streamChangesLeft;
    private int singleReplicaDurablesLeft = MAX_SINGLE_REPLICA_DURABLES;
    private int consumerCount;

    /** Streams are created or deleted at most {@code maxStreamChanges} times. Consumers come and go without a limit. */
    SimulatedApplications(
            SimulatedCluster cluster,
            Random random,
            Set<StreamId> declared,
            boolean usesConsumers,
            int maxStreamChanges) {
        this.cluster = cluster;
        this.servers = cluster.servers;
        this.random = random;
        this.declared = declared;
        this.usesConsumers = usesConsumers;
        this.streamChangesLeft = maxStreamChanges;
    }

    /** Creates the consumers that existed before any server failed, so also on servers that are lost now. */
    void createEarlierConsumers() {
        for (StreamGroup stream : servers.world().streams().values()) {
            if (usesConsumers && !stream.peers().isEmpty()) {
                List<ServerName> peers = List.copyOf(stream.peers().keySet());
                createDurable(stream, pick(peers));
                createEphemeral(stream, pick(peers));
            }
        }
        servers.advanceConsumers();
    }

    /** Does what the applications do in about a second. New consumers prefer moving streams, where they matter most. */
    void act() {
        if (servers.world().meta().leader() == null) {
            return;
        }
        if (streamChangesLeft > 0 && random.nextInt(8) == 0) {
            changeStream();
        }
        List<StreamGroup> writable = servers.world().streams().values().stream()
                .filter(stream -> stream.leader() != null)
                .toList();
        for (StreamGroup stream : writable) {
            if (usesConsumers && random.nextInt(SimulatedServers.isMoving(stream) ? 2 : 8) == 0) {
                changeConsumer(stream);
            }
        }
    }

    SortedMap<String, SimulatedConsumers.Group> durablesOf(StreamId stream) {
        return durables.computeIfAbsent(stream, id -> new TreeMap<>());
    }

    /** Returns the streams and durable consumers with one replica that are younger than the last plan. */
    Set<String> unreviewedSingleReplicas() {
        return unreviewedSingleReplicas;
    }

    /** Returns whether an application has deleted a stream of this name at any time. */
    boolean hasDeleted(StreamId stream) {
        return deleted.contains(stream);
    }

    private void changeStream() {
        List<StreamGroup> existing = List.copyOf(servers.world().streams().values());
        StreamGroup model = pick(existing);
        if (random.nextInt(3) == 0) {
            deleteStream(model);
            return;
        }
        var id = new StreamId(model.id().account(), pick(STREAM_NAMES));
        servers.stream(id)
                .ifPresentOrElse(
                        this::deleteStream, () -> createStream(id, random.nextBoolean() ? model.tags() : List.of()));
    }

    private void createStream(StreamId id, List<String> tags) {
        World world = servers.world();
        var members = new ArrayList<>(world.reachableServers());
        members.retainAll(world.meta().peers());
        Collections.shuffle(members, random);
        List<ServerName> candidates = Tag.findCandidates(
                members,
                List.of(),
                tags,
                world.uniquePrefix(),
                server -> servers.node(server).tags());
        int replicas = random.nextInt(3) == 0 ? 1 : 3;
        if (candidates.size() < replicas) {
            return;
        }
        var peers = new TreeMap<ServerName, Replica>();
        candidates.subList(0, replicas).forEach(server -> peers.put(server, new Replica(1)));
        streamChangesLeft--;
        cluster.log("* an application creates " + id);
        if (replicas == 1) {
            unreviewedSingleReplicas.add(id.path());
        }
        servers.add(new StreamGroup(
                id, replicas, tags, peers, candidates.get(0), /* recreated= */ false, StreamGroup.PeerChange.NONE));
    }

    private void deleteStream(StreamGroup stream) {
        if (!declared.contains(stream.id()) && stream.leader() != null) {
            streamChangesLeft--;
            delete(stream);
        }
    }

    /** Deletes a stream with the consent of its application. */
    void delete(StreamGroup stream) {
        cluster.log("* an application deletes " + stream.id());
        deleted.add(stream.id());
        cluster.deletedByClients.add(
                AssetId.ofStream(stream.id().account(), stream.id().name()));
        durables.remove(stream.id());
        servers.delete(stream.id());
    }

    private void changeConsumer(StreamGroup stream) {
        SortedMap<String, SimulatedConsumers.Group> own = durablesOf(stream.id());
        if (random.nextInt(4) > 0) {
            createEphemeral(stream, pick(candidatesFor(stream)));
        } else if (own.size() < MAX_DURABLES_PER_STREAM) {
            createDurable(stream, pick(candidatesFor(stream)));
        } else {
            String name = pick(List.copyOf(own.keySet()));
            cluster.log("* an application deletes the consumer " + name + " of " + stream.id());
            own.remove(name);
            cluster.deletedByClients.add(
                    new AssetId(stream.id().account(), stream.id().name(), name));
            servers.consumers.delete(stream.id(), name);
        }
    }

    /** The server gets the consumer if that has a single replica. */
    private void createDurable(StreamGroup stream, ServerName server) {
        int replicas = singleReplicaDurablesLeft > 0 && random.nextInt(3) == 0 ? 1 : 0;
        singleReplicaDurablesLeft -= replicas;
        var peers = new ArrayList<>(stream.peers().keySet());
        Collections.shuffle(peers, random);
        List<ServerName> chosen = replicas == 1
                ? List.of(server)
                : peers.stream().limit(stream.replicas()).sorted().toList();
        var consumer = new SimulatedConsumers.Group(
                "worker" + ++consumerCount, /* durable= */ true, replicas, chosen, null, missesMove(stream));
        cluster.log(
                "* an application creates the consumer " + consumer.name() + " of " + stream.id() + " on " + chosen);
        durablesOf(stream.id()).put(consumer.name(), consumer);
        if (replicas == 1 || stream.replicas() == 1) {
            unreviewedSingleReplicas.add(consumer.name());
        }
        servers.consumers.put(stream.id(), consumer);
    }

    /** The consumer expires after some seconds, unless its server is down by then. */
    private void createEphemeral(StreamGroup stream, ServerName server) {
        String name = "watcher" + ++consumerCount;
        servers.consumers.put(
                stream.id(),
                new SimulatedConsumers.Group(name, /* durable= */ false, 1, List.of(server), null, missesMove(stream)));
        cluster.timeline.schedule(
                Duration.ofSeconds(1L + random.nextInt(MAX_EPHEMERAL_LIFETIME_SECONDS)),
                () -> servers.consumers
                        .find(stream.id(), name)
                        .filter(consumer -> servers.runs(consumer.peers().get(0)))
                        .ifPresent(consumer -> servers.consumers.delete(stream.id(), name)));
    }

    private boolean missesMove(StreamGroup stream) {
        return SimulatedServers.isMoving(stream)
                && ServerFact.NEW_CONSUMERS_BLOCK_MOVES.isTrueFor(
                        servers.world().version());
    }

    /** During a move, the meta leader also chooses peers that have just died. */
    private List<ServerName> candidatesFor(StreamGroup stream) {
        return stream.peers().keySet().stream()
                .filter(peer -> servers.runs(peer) || missesMove(stream))
                .toList();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

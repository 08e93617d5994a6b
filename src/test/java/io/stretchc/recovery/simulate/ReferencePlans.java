package io.stretchc.recovery.simulate;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LossEntry.Impact;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.PreflightCheck;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.ClusterAction.VerifyCluster;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds the known-good procedure for each generation of nats-server, independently of the planner. */
final class ReferencePlans {
    private final World world;
    private final SiteName lost;
    private final SiteName survivingSite;
    private final List<ServerName> alive;
    private final List<ServerName> dead;
    private final List<Action> plan = new ArrayList<>();

    private ReferencePlans(World world, SiteName lost) {
        this.world = world;
        this.lost = lost;
        this.alive = List.copyOf(world.reachableServers());
        this.dead = world.meta().peers().stream()
                .filter(stream -> !world.reachableServers().contains(stream))
                .toList();
        this.survivingSite = alive.isEmpty() ? lost : siteOf(alive.get(0));
    }

    /** Returns the recovery; empty if no server survives, or a stream fits nowhere. */
    static Optional<List<Action>> recover(World world, SiteName lost) {
        return new ReferencePlans(world, lost).recover();
    }

    static Optional<List<Action>> bridge(World world, SiteName lost) {
        var builder = new ReferencePlans(world, lost);
        if (builder.alive.isEmpty() || world.generation() == Generation.KNOWN_PEERS) {
            return Optional.empty();
        }
        builder.addPreamble();
        if (!world.canElectMetaLeader(world.reachableServers())) {
            builder.restoreQuorum();
        }
        builder.plan.add(new AwaitMetaLeader());
        builder.plan.add(new VerifyCluster(lost));
        return Optional.of(builder.plan);
    }

    private static Impact impactOf(int replicas, int survivors) {
        if (replicas == 1) {
            return survivors == 0 ? Impact.SINGLE_LOST : Impact.SINGLE_ALIVE;
        }
        if (survivors == 0) {
            return Impact.NONE_ALIVE;
        }
        if (survivors > replicas / 2) {
            return Impact.MAJORITY_ALIVE;
        }
        return survivors == 1 ? Impact.ONE_COPY_ALIVE : Impact.MINORITY_ALIVE;
    }

    /** Returns a loss report that is true for each stream. */
    static List<LossEntry> losses(World world) {
        var losses = new ArrayList<LossEntry>();
        for (StreamGroup stream : world.streams().values()) {
            var held = new TreeMap<>(stream.peers());
            held.keySet().retainAll(world.reachableServers());
            long last = held.values().stream()
                    .mapToLong(c -> c.lastSequence())
                    .max()
                    .orElse(0);
            Impact impact = impactOf(stream.replicas(), held.size());
            losses.add(new LossEntry(
                    stream.id().account(),
                    stream.id().name(),
                    impact,
                    List.copyOf(held.keySet()),
                    last,
                    last,
                    "as seen",
                    null));
        }
        return losses;
    }

    /** Returns whether all peers of a stream are unreachable, and some are outside the lost site. */
    private boolean wouldComeBackEmpty(StreamGroup stream) {
        return stream.peers().keySet().stream().noneMatch(n -> alive.contains(n))
                && stream.peers().keySet().stream().anyMatch(n -> !siteOf(n).equals(lost));
    }

    private Optional<List<Action>> recover() {
        if (alive.isEmpty()) {
            return Optional.empty();
        }
        Map<StreamId, List<String>> moves = new TreeMap<>();
        boolean lacksQuorum = !world.canElectMetaLeader(world.reachableServers());
        for (StreamGroup stream : world.streams().values()) {
            if (world.reachableServers().containsAll(stream.peers().keySet())) {
                continue;
            }
            List<String> tags = findTargetTags(stream);
            if (tags == null && world.generation() != Generation.KNOWN_PEERS) {
                return Optional.empty();
            }
            lacksQuorum |= !stream.canElectLeader(world.reachableServers());
            moves.put(stream.id(), tags == null ? List.of() : tags);
        }
        addPreamble();
        Generation generation = world.generation();
        boolean standIns = generation == Generation.KNOWN_PEERS && lacksQuorum;
        if (standIns && world.streams().values().stream().anyMatch(this::wouldComeBackEmpty)) {
            return Optional.empty();
        }
        boolean electing = !world.canElectMetaLeader(world.reachableServers());
        if (electing || standIns) {
            restoreQuorum();
        }
        plan.add(new AwaitMetaLeader());
        if (standIns) {
            moves.keySet().forEach(id -> await(stream(id)));
        } else if (generation == Generation.RESCUE) {
            // Streams are recreated before the removals revive them empty. Updates are answered only after the
            // removals.
            moves.forEach((id, tags) -> {
                if (!hasSurvivor(stream(id))) {
                    move(id, tags);
                }
            });
            dead.forEach(stream -> plan.add(new RemovePeer(stream)));
            moves.forEach((id, tags) -> {
                if (hasSurvivor(stream(id))) {
                    move(id, tags);
                }
            });
        } else {
            if (generation == Generation.KNOWN_PEERS && moves.values().stream().anyMatch(t -> t.isEmpty())) {
                return Optional.empty();
            }
            moves.forEach(this::move);
            dead.forEach(stream -> plan.add(new RemovePeer(stream)));
            removeArbiters();
        }
        plan.add(new VerifyCluster(lost));
        if (!standIns) {
            plan.add(new MoveMetaLeader(alive));
        }
        return Optional.of(plan);
    }

    private void addPreamble() {
        plan.add(new PreflightCheck(List.of(lost)));
        plan.add(new AttestLost(lost));
        plan.add(new CopyStores(alive));
    }

    private void restoreQuorum() {
        switch (world.generation()) {
            case EVERY_VOTE -> startArbiters(votesNeeded());
            case EMPTY_VOTES_NEED_ALL -> startArbiters(dead.size());
            case KNOWN_PEERS ->
                dead.forEach(stream -> plan.add(new StartServer(stream, Role.STAND_IN, survivingSite, true)));
            case RESCUE -> plan.add(new RescueQuorum(alive.size()));
        }
    }

    /** Arbiters make the group larger when they join, so that in a group of odd size one more must be up. */
    private int votesNeeded() {
        int size = world.meta().size();
        int more = Quorum.of(size) - alive.size();
        while (alive.size() + more < Quorum.of(size + more)) {
            more++;
        }
        return more;
    }

    private void startArbiters(int count) {
        for (int i = 1; i <= count; i++) {
            plan.add(new StartServer(new ServerName("arb_" + i), Role.ARBITER, survivingSite, true));
        }
    }

    private void removeArbiters() {
        var arbiters = plan.stream()
                .filter(a -> a.startedServer() != null)
                .map(a -> ((StartServer) a).server())
                .toList();
        if (!arbiters.isEmpty()) {
            plan.add(new MoveMetaLeader(alive));
        }
        int staying = alive.size() == 1 && !arbiters.isEmpty() ? 1 : 0; // one peer cannot commit alone
        for (ServerName arbiter : arbiters.subList(staying, arbiters.size())) {
            plan.add(new RemovePeer(arbiter));
            plan.add(new StopServer(arbiter, Role.ARBITER));
        }
    }

    private void move(StreamId id, List<String> tags) {
        StreamGroup stream = stream(id);
        boolean hasSurvivor = hasSurvivor(stream);
        if (hasSurvivor && tags.equals(stream.tags()) && stream.canElectLeader(world.reachableServers())) {
            // an update that changes no tag moves nothing
            stream.peers().keySet().stream().filter(dead::contains).forEach(n -> {
                plan.add(BarePlans.remap(new StreamId(id.account(), id.name()), n));
                await(stream);
            });
            return;
        }
        plan.add(
                hasSurvivor
                        ? new MoveStream(new StreamId(id.account(), id.name()), tags)
                        : new RecreateStream(new StreamId(id.account(), id.name()), tags));
        await(stream);
    }

    private boolean hasSurvivor(StreamGroup stream) {
        return stream.peers().keySet().stream()
                .anyMatch(n -> world.reachableServers().contains(n));
    }

    private void await(StreamGroup stream) {
        plan.add(new AwaitStream(new StreamId(stream.id().account(), stream.id().name()), stream.replicas(), 0));
    }

    private StreamGroup stream(StreamId id) {
        return Objects.requireNonNull(world.streams().get(id));
    }

    /** Returns the tag of the first site with enough servers, else that of all survivors; null if they are too few. */
    private @Nullable List<String> findTargetTags(StreamGroup stream) {
        var perSite = new TreeMap<SiteName, Integer>();
        alive.forEach(n -> perSite.merge(siteOf(n), 1, Integer::sum));
        for (Map.Entry<SiteName, Integer> entry : perSite.entrySet()) {
            if (entry.getValue() >= stream.replicas()) {
                return List.of("dc:" + entry.getKey());
            }
        }
        return alive.size() >= stream.replicas() ? List.of("live") : null;
    }

    private SiteName siteOf(ServerName name) {
        return Objects.requireNonNull(
                Objects.requireNonNull(world.nodes().get(name)).site());
    }
}

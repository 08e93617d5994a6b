package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.steps.Trait.CREATES_STREAM;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.simulate.Node.State;
import io.stretchc.recovery.simulate.Outcome.AlreadyDone;
import io.stretchc.recovery.simulate.Outcome.Done;
import io.stretchc.recovery.simulate.Outcome.Refused;
import io.stretchc.recovery.simulate.Outcome.Stuck;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.ClusterAction.AwaitMembers;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaSnapshot;
import io.stretchc.recovery.steps.ClusterAction.AwaitNaturalQuorum;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.PreflightCheck;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RemovePeerId;
import io.stretchc.recovery.steps.ClusterAction.ReportOffline;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.ClusterAction.VerifyCluster;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.ConsumerAction.CreateConsumer;
import io.stretchc.recovery.steps.ConsumerAction.DeleteConsumer;
import io.stretchc.recovery.steps.ConsumerAction.EditConsumer;
import io.stretchc.recovery.steps.ConsumerAction.RecreateConsumer;
import io.stretchc.recovery.steps.ConsumerAction.ResetConsumer;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.HostAction;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.MoveConsumerLeaders;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.ParkStream;
import io.stretchc.recovery.steps.RebootHost;
import io.stretchc.recovery.steps.RepairAction;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.CreateStream;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamAction.ResumeSourcing;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.recovery.steps.UpgradeServer;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The effect of each action on a world, as it was observed on real servers of that version. */
public record ActionEffects(World world) implements Action.Visitor<Outcome> {
    /** Applies an action to a world, and lets leaders step down and be elected as they would by themselves. */
    public static Outcome apply(Action action, World world) {
        StreamId stream = action.stream();
        // A world does not have the streams of an offline cluster, which only overriding its servers can change.
        boolean needsStream = !action.is(CREATES_STREAM)
                && !action.is(Trait.DELETES_STREAM)
                && !action.is(Trait.OVERRIDES_UNREACHABLE);
        if (stream != null && needsStream && !world.streams().containsKey(stream)) {
            return new Refused(world, ViolationCause.STREAM_MISSING, stream + " does not exist");
        }
        Outcome outcome = action.accept(new ActionEffects(world));
        return outcome instanceof Done done ? new Done(done.world().settled()) : outcome;
    }

    /** A world models no consumers, only whether the cluster can change them. */
    private Outcome changeConsumer() {
        if (world.meta().leader() == null) {
            return refused(
                    ViolationCause.NO_META_LEADER,
                    "the meta group has no leader, so no consumer can change (503/10008)");
        }
        return new Done(world);
    }

    private StreamEffects effectsOn(StreamAction action) {
        StreamGroup known = world.stream(action.stream());
        return new StreamEffects(world, known == null ? StreamGroup.unknown(action.stream()) : known);
    }

    @Override
    public Outcome preflightCheck(PreflightCheck action) {
        for (ServerName name : world.reachableServers()) {
            Node node = world.nodes().get(name);
            if (node != null && action.lostSites().stream().anyMatch(node::isLostWith)) {
                return refused(
                        ViolationCause.LOST_SERVER_RESPONDS,
                        name + " of site " + node.site() + " is up, although the site was declared lost");
            }
        }
        return new Done(world);
    }

    @Override
    public Outcome attestLost(AttestLost action) {
        return new Done(world.attested(action.site()));
    }

    @Override
    public Outcome copyStores(CopyStores action) {
        for (ServerName name : action.serversToCopy()) {
            if (!world.reachableServers().contains(name)) {
                return refused(
                        ViolationCause.SERVER_UNAVAILABLE, name + " is unreachable, so its store cannot be backed up");
            }
        }
        return new Done(world);
    }

    @Override
    public Outcome pruneStore(HostAction.PruneStore action) {
        return new Done(world);
    }

    @Override
    public Outcome prepareServers(PrepareServers action) {
        return new Done(world);
    }

    /** Fencing must not stop a server that the cluster relies on. */
    @Override
    public Outcome fenceServers(FenceServers action) {
        for (ServerLocation server : action.fencedServers()) {
            Node node = findRunningServer(server.server());
            if (node != null && node.role() == server.role()) {
                return refused(
                        ViolationCause.LOST_SERVER_RESPONDS, node.name() + " is up, although it is to be fenced");
            }
        }
        return new Done(world);
    }

    /** Polls like {@code apply}; the first calls after an election may time out and are repeated. */
    @Override
    public Outcome awaitMetaLeader(AwaitMetaLeader action) {
        if (world.meta().leader() != null) {
            return new AlreadyDone(world);
        }
        World elected = world.afterElection();
        if (elected.meta().leader() == null) {
            Meta meta = world.meta();
            return new Stuck(
                    world,
                    ViolationCause.META_ELECTION_FAILS,
                    "the meta group cannot elect a leader on " + world.version() + ": it needs " + meta.quorum()
                            + " of " + meta.size() + " votes, and only " + Messages.quoteAll(world.reachableServers())
                            + " can vote");
        }
        return new Done(elected);
    }

    /**
     * A server that joined soon becomes current. One that the leader does not list never does (2.10.27, at a busy
     * start).
     */
    @Override
    public Outcome awaitMembers(AwaitMembers action) {
        World elected = world.afterElection();
        Meta meta = elected.meta();
        if (meta.leader() == null) {
            return refusedWithoutLeader();
        }
        for (ServerName server : action.awaitedMembers()) {
            if (!meta.peers().contains(server) || !elected.reachableServers().contains(server)) {
                return new Stuck(
                        world, ViolationCause.NOT_A_META_PEER, server + " is not a reachable peer of the meta group");
            }
        }
        return world.meta().leader() == null ? new Done(elected) : new AlreadyDone(world);
    }

    /** A rescue expires by itself; a leader that had only the lowered quorum then steps down. */
    @Override
    public Outcome awaitMetaSnapshot(AwaitMetaSnapshot action) {
        return new AlreadyDone(world);
    }

    @Override
    public Outcome awaitNaturalQuorum(AwaitNaturalQuorum action) {
        Meta meta = world.meta();
        return meta.loweredQuorums().isEmpty()
                ? new AlreadyDone(world)
                : new Done(world.with(meta.withNaturalQuorum()));
    }

    /**
     * {@code META.RESCUE} gets one reply per server: error 10224 if a leader is known or the quorum is out of range
     * (2.15.1).
     */
    @Override
    public Outcome rescueQuorum(RescueQuorum action) {
        Meta meta = world.meta();
        if (world.generation() != Generation.RESCUE) {
            return refused(
                    ViolationCause.RESCUE_UNSUPPORTED,
                    "nats-server " + world.version() + " does not support META.RESCUE (503/10039)");
        }
        if (meta.leader() != null) {
            return meta.wasRescued()
                    ? new AlreadyDone(world)
                    : refused(
                            ViolationCause.RESCUE_REJECTED,
                            "META.RESCUE is rejected while a leader is known (400/10224)");
        }
        if (action.quorum() < 1 || action.quorum() > meta.quorum()) {
            return refused(
                    ViolationCause.RESCUE_REJECTED,
                    "a rescue quorum of " + action.quorum() + " is not between 1 and " + meta.quorum()
                            + " (400/10224)");
        }
        var lowered = new TreeMap<ServerName, Integer>();
        for (ServerName name : world.reachableServers()) {
            if (meta.peers().contains(name) && meta.peersWithLog().contains(name)) {
                lowered.put(name, action.quorum());
            }
        }
        return new Done(world.with(meta.withLoweredQuorums(lowered)));
    }

    /** A world does not model the time until a dead server counts as offline. */
    @Override
    public Outcome reportOffline(ReportOffline action) {
        return new Done(world);
    }

    @Override
    public Outcome removePeer(RemovePeer action) {
        return new PeerRemovalEffects(world).remove(action.server());
    }

    @Override
    public Outcome moveStream(MoveStream action) {
        return effectsOn(action).move(action.tags(), action.cluster());
    }

    @Override
    public Outcome scaleStream(ScaleStream action) {
        return effectsOn(action).scale(action.replicas());
    }

    @Override
    public Outcome createStream(CreateStream action) {
        return world.streams().containsKey(action.stream())
                ? new AlreadyDone(world)
                : effectsOn(action).inCluster(action.cluster()).restore(action.tags(), action.replicas(), 0);
    }

    /** A world models no settings of a stream other than placement and replicas. */
    @Override
    public Outcome editStream(EditStream action) {
        return new Done(world);
    }

    @Override
    public Outcome awaitStream(AwaitStream action) {
        return effectsOn(action).await(action.awaitedReplicas() - action.unavailableReplicas());
    }

    @Override
    public Outcome recreateStream(RecreateStream action) {
        return effectsOn(action).inCluster(action.cluster()).recreate(action.tags(), 0);
    }

    /** {@code STREAM.RESTORE} after a deletion. It is refused if it would replace messages of a running server. */
    @Override
    public Outcome restoreStream(RestoreStream action) {
        return effectsOn(action)
                .inCluster(action.cluster())
                .restore(action.tags(), action.replicas(), action.backup().lastSequence());
    }

    /** From 2.11 on, a step-down can name the next leader; before, it is repeated until a preferred server wins. */
    @Override
    public Outcome moveMetaLeader(MoveMetaLeader action) {
        Meta meta = world.meta();
        if (action.preferredLeaders().isEmpty()) { // That only ends a claim.
            return new Done(world.with(meta.withLeader(null)));
        }
        if (meta.leader() == null) {
            return refusedWithoutLeader();
        }
        if (action.preferredLeaders().contains(meta.leader())) {
            return new AlreadyDone(world);
        }
        return action.preferredLeaders().stream()
                .filter(s -> world.reachableServers().contains(s)
                        && meta.peers().contains(s)
                        && meta.peersWithLog().contains(s))
                .findFirst()
                .<Outcome>map(s -> new Done(world.with(meta.withLeader(s))))
                .orElseGet(() -> refused(
                        ViolationCause.NO_PREFERRED_LEADER,
                        "none of " + Messages.quoteAll(action.preferredLeaders())
                                + " can become the meta leader (400/10005)"));
    }

    @Override
    public Outcome parkStream(ParkStream action) {
        return world.meta().leader() == null
                ? refused(
                        ViolationCause.NO_META_LEADER, "the meta group has no leader, so the update fails (503/10008)")
                : new Done(world);
    }

    @Override
    public Outcome deleteStream(DeleteStream action) {
        var remaining = new TreeMap<>(world.streams());
        if (remaining.remove(action.stream()) == null) {
            return new AlreadyDone(world);
        }
        return world.meta().leader() == null
                ? refused(
                        ViolationCause.NO_META_LEADER,
                        "the meta group has no leader, so nothing can be deleted (503/10008)")
                : new Done(world.with(remaining));
    }

    @Override
    public Outcome createConsumer(CreateConsumer action) {
        return changeConsumer();
    }

    @Override
    public Outcome editConsumer(EditConsumer action) {
        return changeConsumer();
    }

    @Override
    public Outcome recreateConsumer(RecreateConsumer action) {
        return changeConsumer();
    }

    @Override
    public Outcome resetConsumer(ResetConsumer action) {
        return changeConsumer();
    }

    @Override
    public Outcome deleteConsumer(DeleteConsumer action) {
        return changeConsumer();
    }

    @Override
    public Outcome moveStreamLeader(MoveStreamLeader action) {
        return effectsOn(action).transferLeadership(action.preferredLeaders());
    }

    @Override
    public Outcome moveReplica(MoveReplica action) {
        return effectsOn(action).moveReplica(action);
    }

    /** A world has no consumers. */
    @Override
    public Outcome moveConsumerLeaders(MoveConsumerLeaders action) {
        return new Done(world);
    }

    @Override
    public Outcome removePeerId(RemovePeerId action) {
        return new PeerRemovalEffects(world).remove(world.nameOf(action.peerId()));
    }

    @Override
    public Outcome removeStreamPeer(RemoveStreamPeer action) {
        return effectsOn(action).removePeer(world.nameOf(action.peerId()));
    }

    /** Leaders of mirroring and sourcing streams step down. These keep their peers, so they elect new leaders. */
    @Override
    public Outcome resumeSourcing(ResumeSourcing action) {
        return new Done(world);
    }

    /** A world has no consumers and no Raft logs, which are all that these actions change. */
    @Override
    public Outcome repair(RepairAction action) {
        return new Done(world);
    }

    /**
     * Verification polls until it passes; meanwhile, a lowered quorum that is no longer needed expires (five minutes).
     */
    @Override
    public Outcome verifyCluster(VerifyCluster action) {
        Meta meta = world.meta();
        World natural = world.with(meta.withNaturalQuorum());
        boolean isRescueNeedless =
                !meta.loweredQuorums().isEmpty() && natural.canElectMetaLeader(world.reachableServers());
        return new Done(isRescueNeedless ? natural : world);
    }

    /**
     * A server that starts under the name of a dead one is the same peer. A removed name is not admitted, whatever its
     * store (2.10.27, 2.11.17, 2.12.15, 2.15.1). Any other server joins the meta group at once if there is a leader;
     * without one, it only adds its vote.
     */
    @Override
    public Outcome startServer(StartServer action) {
        ServerName name = action.server();
        Node node = world.nodes().get(name);
        if (node != null && node.state() != State.DOWN) {
            boolean isSameServer = node.role() == action.role()
                    && node.state() == State.UP
                    && !world.unreachableSites().contains(action.site());
            return isSameServer
                    ? new AlreadyDone(world)
                    : refused(
                            ViolationCause.SERVER_ALREADY_RUNS,
                            name + " is already running, and two servers with one name are the same peer");
        }
        boolean wasRemoved = world.removed().contains(name);
        if (wasRemoved && !isRemovalForgotten(action.role())) {
            return refused(ViolationCause.NAME_NOT_ADMITTED, name + " was removed, and cannot rejoin under that name");
        }
        State state = world.meta().size() == 0 ? State.PLAIN : State.UP;
        World started = world.withStartedServer(
                new Node(name, action.site(), world.version(), tagsAtStart(action, node), action.role(), state)
                        .afterStart());
        if (wasRemoved) {
            started = started.withReadmitted(name);
        }
        if (action.blank()) {
            started = started.mapStreams(s -> s.withEmptyStoresOn(List.of(name)))
                    .with(started.meta().withEmptyLogOn(name));
        }
        if (started.meta().leader() == null) {
            return new Done(started);
        }
        World joined = started.with(started.meta().withPeer(name).withLogOn(name));
        boolean refillsStreams = joined.generation() == Generation.RESCUE || wasRemoved;
        return new Done(refillsStreams ? refillStreams(joined, name) : joined);
    }

    /**
     * Returns whether a removed name is admitted again. Peers keep removed names only in memory, and only the leader's
     * count, so a leader that has restarted since admits the name at once (2.10.27, 2.11.17, 2.12.15, 2.15.1). Later
     * versions forget the name after five minutes; a plan waits for that for a declared server, but not for a standby.
     */
    private boolean isRemovalForgotten(Role role) {
        ServerName leader = world.meta().leader();
        return leader != null
                && (world.restartedSinceRemoval().contains(leader)
                        || (role == Role.SERVER && ServerFact.REMOVED_NAMES_EXPIRE.isTrueFor(world.version())));
    }

    /** A restarted server is down for some seconds, loses what it led, and forgets the removed names. */
    @Override
    public Outcome restartServer(RestartServer action) {
        ServerName name = action.server();
        Node node = findJetStreamServer(name, action.role());
        if (node == null) {
            return refused(ViolationCause.SERVER_UNAVAILABLE, name + " is not a JetStream server");
        }
        if (hasFailedToJoin(node)) {
            World restarted = world.withReadmitted(name).with(node.afterStart());
            return new Done(restarted.with(restarted.meta().withPeer(name).withLogOn(name)));
        }
        return world.restartedSinceRemoval().contains(name) ? new AlreadyDone(world) : restart(node, node.afterStart());
    }

    /** A world does not show why a server is no peer. Plans restart such a server only if it was never removed. */
    private boolean hasFailedToJoin(Node node) {
        return ServerFact.START_CAN_BLOCK_RAFT_MESSAGES.isTrueFor(node.version())
                && node.state() == State.UP
                && world.meta().leader() != null
                && !world.meta().peers().contains(node.name());
    }

    @Override
    public Outcome rebootHost(RebootHost action) {
        var nodes = new ArrayList<Node>();
        World next = world;
        for (ServerName server : action.restartedServers()) {
            Node node = findRunningServer(server);
            if (node == null) {
                return refused(ViolationCause.SERVER_UNAVAILABLE, server + " is not running");
            }
            nodes.add(node);
            next = next.with(node.withState(State.DOWN));
        }
        next = next.settled().afterElection();
        for (Node node : nodes) {
            next = next.with(node.afterStart()).withRestartedPeer(node.name());
        }
        return new Done(next.settled().afterElection());
    }

    /** An upgrade is a restart with another version, which keeps the configuration and the store. */
    @Override
    public Outcome upgradeServer(UpgradeServer action) {
        Node node = findJetStreamServer(action.server(), action.role());
        if (node == null) {
            return refused(ViolationCause.SERVER_UNAVAILABLE, action.server() + " is not a JetStream server");
        }
        return node.state() != State.DOWN && node.version().equals(action.to())
                ? new AlreadyDone(world)
                : restart(node, node.afterStart().withVersion(action.to()));
    }

    private @Nullable Node findJetStreamServer(ServerName name, Role role) {
        Node node = world.nodes().get(name);
        return node == null || node.role().differsFrom(role) || node.state() == State.DISABLED ? null : node;
    }

    private Outcome restart(Node before, Node after) {
        World down = world.with(before.withState(State.DOWN)).settled();
        World started = down.afterElection().with(after).withRestartedPeer(after.name());
        return new Done(started.settled().afterElection());
    }

    /**
     * Adds a server that joins to the streams that lack a replica and whose placement it matches. 2.15.1 always does
     * this; 2.9.10, 2.10.27 and 2.12.15 do it for a readmitted server, but not for a new one.
     */
    private static World refillStreams(World world, ServerName joined) {
        return world.mapStreams(s -> {
            Set<ServerName> members = s.peers().keySet();
            boolean lacksReplica = s.leader() != null && members.size() < s.replicas() && !members.contains(joined);
            return lacksReplica
                            && world.choosePeers(s, members, s.tags(), members.size() + 1)
                                            .size()
                                    > members.size()
                    ? s.withAddedPeers(List.of(joined), StreamGroup.PeerChange.FILLING)
                    : s;
        });
    }

    private List<String> tagsAtStart(StartServer action, @Nullable Node node) {
        if (node != null && node.role() == action.role()) {
            return node.tags();
        }
        return world.standbys().stream()
                .filter(r -> r.name().equals(action.server()) && r.role() == action.role())
                .findFirst()
                .map(Node::tags)
                .orElse(List.of());
    }

    /** A reload applies new tags at once, and moves no stream (2.10.27, 2.11.17, 2.15.1). */
    @Override
    public Outcome retagServer(RetagServer action) {
        Node node = findRunningServer(action.server());
        if (node == null) {
            return refusedReload(action.server());
        }
        return Tag.areEquivalent(node.tags(), action.tags())
                ? new AlreadyDone(world)
                : new Done(world.with(node.withTags(action.tags())));
    }

    /** Of a new configuration, a world models only the tags and the time at which it was loaded. */
    @Override
    public Outcome configureServer(ConfigureServer action) {
        Node node = findRunningServer(action.server());
        if (node == null && action.restart() && world.meta().peers().contains(action.server())) {
            node = findJetStreamServer(action.server(), Role.SERVER);
        }
        if (node == null) {
            return refusedReload(action.server());
        }
        Node tagged = node.withTags(action.tags());
        if (action.emptiesStore()) {
            if (world.streams().values().stream()
                    .anyMatch(stream -> stream.peers().keySet().equals(Set.of(action.server())))) {
                return refused(ViolationCause.MESSAGES_LOST, action.server() + " has the only replica of a stream");
            }
            World restarted = restart(node, tagged.afterStart()).world();
            return new Done(restarted.mapStreams(stream -> stream.withEmptyStoresOn(List.of(action.server()))));
        }
        return action.restart() ? restart(node, tagged.afterStart()) : new Done(world.with(tagged.afterReload()));
    }

    private @Nullable Node findRunningServer(ServerName server) {
        Node node = world.nodes().get(server);
        return node != null
                        && (node.state() == State.PLAIN
                                || world.reachableServers().contains(server))
                ? node
                : null;
    }

    private Outcome refused(ViolationCause cause, String reason) {
        return new Refused(world, cause, reason);
    }

    private Outcome refusedReload(ServerName server) {
        return refused(ViolationCause.SERVER_UNAVAILABLE, server + " is not running, so it cannot be reloaded");
    }

    @Override
    public Outcome stopServer(StopServer action) {
        Node node = world.nodes().get(action.server());
        if (node == null || node.state() == State.DOWN || node.role() != action.role()) {
            return new AlreadyDone(world);
        }
        World down = world.with(node.withState(State.DOWN));
        return new Done(
                action.server().equals(world.meta().leader())
                        ? down.with(down.meta().withLeader(null)).afterElection()
                        : down);
    }

    private Outcome refusedWithoutLeader() {
        return refused(ViolationCause.NO_META_LEADER, "the meta group has no leader, so the request fails (503/10008)");
    }
}

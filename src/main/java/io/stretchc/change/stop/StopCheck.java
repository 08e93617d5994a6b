package io.stretchc.change.stop;

import static io.stretchc.cluster.status.ScaleCommands.FAULT_TOLERANT_REPLICAS;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.change.stop.Obstacle.Kind;
import io.stretchc.cluster.safety.QuorumImpact;
import io.stretchc.cluster.safety.RestartSafety;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.HaltedStream;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ScaleCommands;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ScaleUp;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the obstacles to stopping some servers, in one snapshot. {@link RestartSafety} assesses the meta group and the
 * streams and durable consumers on these servers. This class words its results, and adds the checks that only {@code
 * ok-to-stop} makes: stream moves anywhere in the cluster, memory storage, leaf nodes and mixed versions.
 */
public final class StopCheck {
    private final ResolvedTopology topology;
    private final ClusterSnapshot snapshot;
    private final Set<ServerName> stopping;
    private final Set<StopTolerance> tolerances;
    private final RestartSafety safety;
    private final NavigableSet<Obstacle> obstacles = newObstacleSet();

    private StopCheck(
            ResolvedTopology topology,
            ClusterSnapshot snapshot,
            Collection<ServerName> servers,
            Set<StopTolerance> tolerances) {
        this.topology = topology;
        this.snapshot = snapshot;
        this.stopping = Set.copyOf(servers);
        this.tolerances = tolerances;
        this.safety = new RestartSafety(snapshot, servers);
    }

    /** Returns the obstacles to stopping all the servers at once, ordered by kind and subject. */
    public static List<Obstacle> findObstacles(
            ResolvedTopology topology,
            ClusterSnapshot snapshot,
            Collection<ServerName> servers,
            Set<StopTolerance> tolerances) {
        var check = new StopCheck(topology, snapshot, servers, tolerances);
        check.checkEvidence();
        check.checkMetaGroup();
        snapshot.streams().forEach(check::checkStream);
        check.checkLeafClusters();
        check.checkVersions();
        return List.copyOf(check.obstacles);
    }

    /** Merges the obstacles of several snapshots, keeping the first of each kind and subject. */
    static List<Obstacle> merge(List<List<Obstacle>> obstaclesPerSnapshot) {
        NavigableSet<Obstacle> merged = newObstacleSet();
        obstaclesPerSnapshot.forEach(merged::addAll);
        return List.copyOf(merged);
    }

    private static NavigableSet<Obstacle> newObstacleSet() {
        return new TreeSet<>(Comparator.comparing(Obstacle::kind).thenComparing(Obstacle::subject));
    }

    private void checkEvidence() {
        safety.evidence()
                .unknownReason()
                .ifPresent(reason ->
                        add(Kind.INCOMPLETE_DATA, "cluster", "The effect of the stop is unknown: %s.", reason));
    }

    private void checkMetaGroup() {
        if (!topology.backbone().hasMetaGroup()) {
            return;
        }
        QuorumImpact impact = safety.impactOnMetaGroup();
        if (impact.hasLeader()) {
            reportImpact("meta group", "The meta group", snapshot.meta().members(), impact, "");
        } else {
            add(
                    Kind.NO_META_LEADER,
                    "meta group",
                    "The meta group has no leader. Run `stretchc status` for the cause.");
        }
    }

    private void checkStream(StreamState stream) {
        String path = Messages.sanitize(stream.account()) + "/" + Messages.sanitize(stream.name());
        String subject = "stream " + path;
        String name = "Stream " + path;
        int replicas = stream.config().replicas();
        int peers = stream.members().size();
        if (peers > 0 && replicas > 0 && peers != replicas) {
            add(Kind.MOVE_IN_FLIGHT, subject, """
                    %s is being moved or is under-replicated: it has %s [peer|peers] for %s [replica|replicas].""", name, peers, replicas);
        }
        Optional<StreamState.Replica> onlyReplica =
                stream.findSoleMemoryReplica().filter(replica -> stopping.contains(replica.server()));
        QuorumImpact impact = safety.impactOn(stream);
        if (onlyReplica.isPresent()) {
            ServerName server = onlyReplica.get().server();
            String remedy = ScaleCommands.of(snapshot, stream).adviseNextEdit(FAULT_TOLERANT_REPLICAS);
            long messages = onlyReplica.get().messages();
            add(Kind.ONLY_IN_MEMORY, subject, """
                    %s would lose %s [message|messages]: it uses memory storage, and its only replica is on `%s`.
                    To add replicas, %s, then run this command again.""", name, messages, server, remedy);
        } else if (impact.losesPeer() && !isHaltedOnDisk(stream)) {
            reportImpact(subject, name, stream.members(), impact, adviseThirdReplica(stream));
        }
        stream.consumers().forEach(consumer -> checkConsumer(path, consumer));
    }

    /** A stop takes nothing from such a stream, and its repair needs one. */
    private boolean isHaltedOnDisk(StreamState stream) {
        return stream.config().isFileStorage()
                && HaltedStream.find(snapshot, stream).isPresent();
    }

    private void checkConsumer(String streamPath, ConsumerState consumer) {
        QuorumImpact impact = safety.impactOn(consumer);
        if (consumer.durable() && impact.losesPeer()) {
            String subject = "consumer " + streamPath + "/" + Messages.sanitize(consumer.name());
            String name = "Consumer " + Messages.quote(consumer.name()) + " of " + streamPath;
            reportImpact(subject, name, consumer.members(), impact, "");
        }
    }

    /** Returns a sentence for a stream with two replicas; empty for any other. */
    private String adviseThirdReplica(StreamState stream) {
        if (stream.config().replicas() != ScaleUp.INTERIM_REPLICAS
                || stream.members().size() != ScaleUp.INTERIM_REPLICAS) {
            return "";
        }
        boolean isCurrent = stream.members().stream().allMatch(Member::keepsUp)
                && stream.consumers().stream().filter(ConsumerState::durable).allMatch(StopCheck::hasCurrentReplicas);
        return isCurrent
                ? " To add a third replica, "
                        + ScaleCommands.of(snapshot, stream).adviseNextEdit(FAULT_TOLERANT_REPLICAS) + "."
                : " It can get a third replica when it and its consumers are current.";
    }

    private static boolean hasCurrentReplicas(ConsumerState consumer) {
        return consumer.live() != null
                && !consumer.isUnderReplicated(ScaleUp.INTERIM_REPLICAS)
                && consumer.members().stream().allMatch(Member::keepsUp);
    }

    /**
     * Adds the obstacles of one Raft group.
     *
     * @param name the subject of their sentences
     * @param quorumAdvice what follows the sentence about a lost quorum
     */
    private void reportImpact(
            String subject, String name, List<Member> peers, QuorumImpact impact, String quorumAdvice) {
        switch (impact.outcome()) {
            case SINGLE_REPLICA -> {
                if (!tolerances.contains(StopTolerance.SINGLE_REPLICA_PAUSE)) {
                    add(Kind.SINGLE_REPLICA, subject, """
                            %s would be offline: its only replica is on `%s`. To accept that, pass
                            `--singles-may-pause`.""", name, peers.get(0).label());
                }
            }
            case NO_LEADER -> add(Kind.NO_QUORUM, subject, "%s has no leader.", name);
            case LOSES_QUORUM ->
                add(
                        Kind.NO_QUORUM,
                        subject,
                        "%s would lose quorum: %s/%s peers would be up and current (quorum is %s).%s",
                        name,
                        impact.remainingCurrentPeers(),
                        impact.size(),
                        impact.quorum(),
                        quorumAdvice);
            case KEEPS_QUORUM -> {
                for (Member peer : impact.laggingPeers()) {
                    add(
                            Kind.NOT_CURRENT,
                            subject + " on " + Messages.sanitize(peer.label()),
                            "%s is catching up on `%s` (%s Raft [entry|entries] behind).",
                            name,
                            peer.label(),
                            peer.live().lag());
                }
            }
        }
    }

    /** Checks that each leaf cluster keeps a reachable server among the addresses that it connects to. */
    private void checkLeafClusters() {
        var membership = new MembershipView(topology.backbone(), snapshot);
        for (ClusterModel leaf : topology.leafClusters()) {
            for (ClusterModel.LeafRemote remote : leaf.remotes()) {
                List<ServerName> targets = topology.backbone().servers().stream()
                        .filter(server -> remote.addresses().contains(leafAddress(server)))
                        .map(ServerModel::name)
                        .toList();
                boolean losesTarget = targets.stream().anyMatch(stopping::contains);
                boolean keepsTarget = targets.stream()
                        .anyMatch(server -> !stopping.contains(server)
                                && membership.server(server).isPresent());
                if (losesTarget && !keepsTarget) {
                    add(Kind.NO_ADDRESS, "leaf cluster " + Messages.sanitize(leaf.name()), """
                            Leaf cluster `%s` would be disconnected: none of the servers that it connects to would
                            be up.""", leaf.name());
                }
            }
        }
    }

    private static @Nullable HostPort leafAddress(ServerModel server) {
        Integer port = server.ports().leaf();
        return port == null ? null : new HostPort(server.host(), port);
    }

    private void checkVersions() {
        Census census = Census.of(snapshot, Census.ExpectedServers.of(topology));
        if (census.hasMixedVersions() && !tolerances.contains(StopTolerance.MIXED_VERSIONS)) {
            String versions = census.versions().stream().map(Object::toString).collect(Collectors.joining(", "));
            add(Kind.MIXED_VERSIONS, "cluster", """
                    The servers run different versions: %s. If an upgrade is in progress, pass `--mixed-versions`
                    and restart one server at a time.""", versions);
        }
    }

    @FormatMethod
    private void add(Kind kind, String subject, @FormatString String text, Object... values) {
        obstacles.add(new Obstacle(kind, subject, Messages.format(text, values)));
    }
}

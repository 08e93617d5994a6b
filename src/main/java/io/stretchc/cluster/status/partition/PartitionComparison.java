package io.stretchc.cluster.status.partition;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.cluster.status.membership.StandbyClassifier;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Distinguishes split-brain from a plain network partition, which heals without loss. Partitions have diverged if more
 * than one has a quorum of the same Raft group, or if one has failed over from servers that run in another.
 */
record PartitionComparison(StandbyClassifier standbys, List<Partition> partitions) {
    Optional<SplitBrain> detectSplitBrain() {
        if (partitions.size() < 2) {
            return Optional.empty();
        }
        List<String> streams = streamsWithTwoLeaders();
        List<String> replaced = partitions.stream()
                .flatMap(p -> disjointFrom(p).stream().flatMap(other -> findReplacedStreams(p, other).stream()))
                .distinct()
                .toList();
        long metaLeaders =
                partitions.stream().filter(p -> p.metaLeader().isPresent()).count();
        boolean failedOver =
                partitions.stream().anyMatch(p -> disjointFrom(p).stream().anyMatch(o -> hasReplacedServers(p, o)));
        if (streams.isEmpty() && metaLeaders < 2 && !failedOver) {
            return replaced.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new SplitBrain(sides(), replaced, SplitBrain.Origin.REPLACED_STREAMS));
        }
        if (partitions.stream().anyMatch(this::isUnconnectedCluster)) {
            return Optional.of(new SplitBrain(sides(), streams, SplitBrain.Origin.UNCONNECTED_CLUSTER));
        }
        return Optional.of(new SplitBrain(sides(), streams));
    }

    /** Returns whether a partition is a cluster of its own, whose servers are known to run without gateways. */
    private boolean isUnconnectedCluster(Partition partition) {
        List<String> otherClusters = partitions.stream()
                .filter(other -> !other.equals(partition))
                .flatMap(other -> other.servers().stream())
                .map(ServerState::cluster)
                .toList();
        return !partition.snapshot().memberClusters().isEmpty()
                && partition.servers().stream()
                        .allMatch(server -> server.live().settings() != null
                                && !server.hasGatewayListener()
                                && !otherClusters.contains(server.cluster()));
    }

    private List<SplitBrain.Side> sides() {
        return partitions.stream().map(this::toSide).toList();
    }

    /** Returns the streams that accept writes in a lost cluster, although a survivor has taken their subjects. */
    private static List<String> findReplacedStreams(Partition survivor, Partition lost) {
        if (survivor.metaLeader().isEmpty()
                || survivor.snapshot().memberClusters().isEmpty()) {
            return List.of();
        }
        return lost.writableStreams().stream()
                .filter(stream ->
                        survivor.writableStreams().stream().anyMatch(other -> hasTakenSubjects(other, stream)))
                .map(PartitionComparison::pathOf)
                .toList();
    }

    private static boolean hasTakenSubjects(StreamState replacement, StreamState origin) {
        return replacement.account().equals(origin.account())
                && !replacement.name().equals(origin.name())
                && origin.config().subjects().stream()
                        .anyMatch(subject -> replacement.config().subjects().stream()
                                .anyMatch(other -> Subjects.overlap(subject, other)));
    }

    /** Describes each cluster of a super-cluster that is cut off from the meta leader, and accepts writes. */
    List<String> describeWritableClusters() {
        var sentences = new ArrayList<String>();
        for (Partition partition : partitions) {
            boolean isCutOff = !partition.snapshot().memberClusters().isEmpty()
                    && partition.metaLeader().isEmpty()
                    && !disjointFrom(partition).isEmpty();
            if (isCutOff && !partition.writableStreams().isEmpty()) {
                sentences.add(Messages.format(
                        """
                        Cluster %s is running behind a partition, without a meta leader, and still accepts writes to %s.
                        Do not replace these streams while it runs. They keep their messages when the gateways reconnect.""",
                        partition.servers().stream()
                                .map(ServerState::cluster)
                                .distinct()
                                .toList(),
                        DisplayedNames.list(partition.writableStreams().stream()
                                .map(PartitionComparison::pathOf)
                                .toList())));
            }
        }
        return sentences;
    }

    private static String pathOf(StreamState stream) {
        return Messages.sanitize(stream.account()) + "/" + Messages.sanitize(stream.name());
    }

    /** Returns whether another partition has failed over from this one, but not vice versa. */
    boolean wasDeclaredLost(Partition partition) {
        return disjointFrom(partition).stream()
                .anyMatch(o -> hasFailedOver(o, partition) && !hasFailedOver(partition, o));
    }

    private boolean hasFailedOver(Partition survivor, Partition lost) {
        return hasReplacedServers(survivor, lost)
                || hasForcedQuorum(survivor)
                || !findReplacedStreams(survivor, lost).isEmpty();
    }

    /** Returns whether the survivor runs a stand-in for a server of the other partition, or has removed that peer. */
    private boolean hasReplacedServers(Partition survivor, Partition lost) {
        if (survivor.metaLeader().isEmpty()) {
            return false;
        }
        return lost.servers().stream()
                .filter(s -> !standbys.isStandIn(s))
                .anyMatch(s -> hasStandIn(survivor, s)
                        || (!survivor.snapshot().meta().hasMember(s.name()) && lost.holdsReplicas(s)));
    }

    private boolean hasStandIn(Partition partition, ServerState original) {
        return partition.servers().stream().anyMatch(s -> s.name().equals(original.name()) && standbys.isStandIn(s));
    }

    private boolean hasForcedQuorum(Partition partition) {
        return partition.metaLeader().isPresent()
                && (partition.isRescueActive() || partition.servers().stream().anyMatch(standbys::isArbiter));
    }

    private List<String> streamsWithTwoLeaders() {
        var writable = new TreeSet<String>();
        var twice = new TreeSet<String>();
        for (Partition partition : partitions) {
            for (StreamState stream : partition.snapshot().streams()) {
                String name = pathOf(stream);
                if (partition.acceptsWrites(stream) && !writable.add(name)) {
                    twice.add(name);
                }
            }
        }
        return List.copyOf(twice);
    }

    private SplitBrain.Side toSide(Partition partition) {
        List<SplitBrain.Server> servers =
                partition.servers().stream().map(this::toServer).toList();
        return new SplitBrain.Side(servers, partition.metaLeader().orElse(null), wasDeclaredLost(partition));
    }

    private SplitBrain.Server toServer(ServerState server) {
        boolean standIn = standbys.isStandIn(server);
        Optional<ServerModel> declared = standIn ? Optional.empty() : standbys.findRegular(server.name());
        return new SplitBrain.Server(
                server.name(),
                standIn,
                declared.map(ServerModel::host).orElse(null),
                declared.map(ServerModel::storeDir).orElse(null));
    }

    private List<Partition> disjointFrom(Partition partition) {
        return partitions.stream().filter(p -> !p.overlaps(partition)).toList();
    }
}

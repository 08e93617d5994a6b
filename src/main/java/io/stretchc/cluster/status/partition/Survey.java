package io.stretchc.cluster.status.partition;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.checks.KnownDefect;
import io.stretchc.cluster.status.membership.StandbyClassifier;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All partitions of a cluster that this machine can reach, whether or not they reach each other.
 *
 * @param partitions never empty; the first is that of the server to which the command connected
 * @param unqueried servers outside these partitions that accept connections, but could not be queried
 * @param previous a snapshot from moments before, which shows whether a stream is idle; null if there is none
 * @param defects those that further observations have confirmed
 */
public record Survey(
        ResolvedTopology topology,
        List<Partition> partitions,
        List<Unqueried> unqueried,
        @Nullable ClusterSnapshot previous,
        List<KnownDefect> defects) {
    public Survey(ResolvedTopology topology, List<Partition> partitions, List<Unqueried> unqueried) {
        this(topology, partitions, unqueried, null, List.of());
    }

    public Survey withDefects(List<KnownDefect> confirmed) {
        return new Survey(topology, partitions, unqueried, previous, confirmed);
    }

    /** Returns this survey together with a snapshot that was taken moments before it. */
    public Survey after(ClusterSnapshot earlier) {
        return new Survey(topology, partitions, unqueried, earlier, defects);
    }

    /** Returns this survey with a later state of the partition to which the command connected. */
    public Survey withConnected(ClusterSnapshot connected) {
        var updated = new ArrayList<>(partitions);
        updated.set(0, new Partition(connected));
        return new Survey(topology, updated, unqueried, previous, defects);
    }

    /** Returns this survey with gaps that concern all its partitions. */
    public Survey withFurtherGaps(List<Gap> gaps) {
        List<Partition> updated = partitions.stream()
                .map(partition -> new Partition(partition.snapshot().withFurtherGaps(gaps)))
                .toList();
        return new Survey(topology, updated, unqueried, previous, defects);
    }

    /**
     * A running server that could not be queried.
     *
     * @param reason a sentence
     */
    public record Unqueried(ServerName name, String reason) {}

    /** Creates the survey of a single snapshot. */
    public static Survey of(ResolvedTopology topology, ClusterSnapshot snapshot) {
        return new Survey(topology, List.of(new Partition(snapshot)), List.of());
    }

    public Optional<SplitBrain> splitBrain() {
        return comparison().detectSplitBrain();
    }

    /**
     * The cluster as seen from the first partition that was not declared lost. Servers of other partitions appear in it
     * as partitioned: running, with nothing known about their state.
     */
    public ClusterSnapshot snapshot() {
        if (partitions.size() == 1) {
            return partitions.get(0).snapshot();
        }
        PartitionComparison comparison = comparison();
        ClusterSnapshot main = partitions.stream()
                .filter(p -> !comparison.wasDeclaredLost(p))
                // In a super-cluster, only the side with the meta leader knows all streams.
                .min(Comparator.comparing(p -> !p.snapshot().memberClusters().isEmpty()
                        && p.metaLeader().isEmpty()))
                .orElse(partitions.get(0))
                .snapshot();
        var byId = new LinkedHashMap<String, ServerState>();
        main.servers().forEach(s -> byId.put(s.live().id(), s));
        partitions.stream()
                .flatMap(p -> p.servers().stream())
                .forEach(s -> byId.putIfAbsent(s.live().id(), asGreetingOnly(s)));
        return main.with(List.copyOf(byId.values()), main.meta(), main.streams());
    }

    /** Returns why nothing may be changed, with the remedy: there is a split-brain, or it cannot be ruled out. */
    public Optional<String> findRefusal() {
        return splitBrain().map(SplitBrain::refusal).or(this::describeUnqueried);
    }

    /** Returns a warning that split-brain cannot be ruled out; empty if every running server was queried. */
    public Optional<String> describeUnqueried() {
        if (unqueried.isEmpty()) {
            return Optional.empty();
        }
        List<ServerName> names = unqueried.stream().map(Unqueried::name).toList();
        return Optional.of(Messages.format("""
                Split-brain cannot be ruled out: %s [is|are] running outside the cluster and could not be queried.
                %s If any of these servers was declared lost, stop it and back up its store before you repair the
                network.""", names, unqueried.get(0).reason()));
    }

    /** Describes each cluster of a super-cluster that accepts writes although it is cut off from the meta leader. */
    public List<String> describeWritableClusters() {
        return comparison().describeWritableClusters();
    }

    private PartitionComparison comparison() {
        return new PartitionComparison(new StandbyClassifier(topology.backbone()), partitions);
    }

    static ServerState asGreetingOnly(ServerState server) {
        var live = new ServerState.Live(server.live().id(), null, null, null, 0, 0);
        return server.with(ServerState.JetStream.UNKNOWN, live);
    }
}

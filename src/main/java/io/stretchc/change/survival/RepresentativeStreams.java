package io.stretchc.change.survival;

import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Grouping;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A topology reduced to one stream of each class of streams that differ only in what the recovery from a loss does not
 * depend on, such as their subjects. A forecast plans one recovery per site, and needs no step for each stream.
 *
 * @param topology the topology with the first stream of each class
 * @param classes for each of these streams, those of its class
 */
record RepresentativeStreams(ResolvedTopology topology, Map<StreamId, List<StreamSpec>> classes) {
    static RepresentativeStreams of(ResolvedTopology topology, LossCase loss) {
        List<StreamSpec> streams = topology.source().streams();
        Set<String> originNames = new HashSet<>();
        streams.forEach(stream -> stream.config().origins().forEach(o -> originNames.add(o.name())));
        ClusterModel backbone = topology.backbone();
        boolean limitsAssets = backbone.all()
                .anyMatch(server -> ServerLimits.declaredBy(server).maxHaAssets() > 0);
        Set<String> hitClusters = backbone.all()
                .filter(server -> loss.servers().contains(server.name()))
                .map(ServerModel::cluster)
                .collect(Collectors.toSet());
        var classes = new ArrayList<List<StreamSpec>>();
        for (List<StreamSpec> similar :
                Grouping.byKey(streams, stream -> classify(stream, topology.source(), originNames))) {
            StreamSpec first = similar.get(0);
            boolean competeForRoom = (limitsAssets || first.config().maxBytes() > 0)
                    && (!backbone.isSuperCluster() || hitClusters.contains(topology.findClusterFor(first)));
            if (competeForRoom) {
                similar.forEach(stream -> classes.add(List.of(stream)));
            } else {
                classes.add(similar);
            }
        }
        var byFirst = new HashMap<StreamId, List<StreamSpec>>();
        classes.forEach(members -> byFirst.put(StreamId.of(members.get(0)), members));
        return new RepresentativeStreams(
                topology.withStreams(
                        classes.stream().map(members -> members.get(0)).toList()),
                byFirst);
    }

    private static Object classify(StreamSpec stream, Topology topology, Set<String> originNames) {
        StreamSpec.Config config = stream.config();
        if (!config.origins().isEmpty() || originNames.contains(stream.name().text())) {
            return StreamId.of(stream);
        }
        return Arrays.asList(
                stream.account(),
                stream.replicas(),
                stream.placement(),
                stream.placement() == null ? topology.placementCluster(stream) : Optional.empty(),
                config.storage(),
                config.retention(),
                config.maxBytes() > 0,
                config.settings().isSet(StreamRequest.SEALED),
                stream.presentConsumers().size());
    }

    /** Returns the number of steps for all streams, given a plan for the reduced topology. */
    int countSteps(Plan plan) {
        return plan.steps().stream()
                .map(step -> step.action().stream())
                .mapToInt(stream -> stream == null ? 1 : membersOf(stream).size())
                .sum();
    }

    /** Returns a plan for the reduced topology with the loss report of all streams. */
    Plan reportAllLosses(Plan plan) {
        return plan.withLosses(plan.losses().stream()
                .flatMap(loss -> membersOf(loss.id()).stream().map(loss::forStream))
                .toList());
    }

    private List<StreamId> membersOf(StreamId first) {
        List<StreamSpec> members = classes.get(first);
        return members == null
                ? List.of(first)
                : members.stream().map(StreamId::of).toList();
    }
}

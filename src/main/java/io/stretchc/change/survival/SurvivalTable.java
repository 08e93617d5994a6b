package io.stretchc.change.survival;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The losses that a cluster survives, and the recovery from those that it does not.
 *
 * @param memberClusters the clusters of a super-cluster; otherwise empty
 * @param metaGroupSharedWith the connected clusters that share its meta group, whose peers this table does not count
 * @param observed whether the streams and consumers are those of a snapshot, on their actual peers
 * @param version the version that the recoveries are planned for; null if the topology names none
 * @param losses the requested losses, or else the loss of each site and of each server
 * @param failures the loss of any one server, any two servers, and so on
 * @param breakingPoints the smallest losses that stop each group
 */
public record SurvivalTable(
        @JsonProperty("cluster") String cluster,
        @JsonIgnore List<String> memberClusters,
        @JsonProperty("meta_group_shared_with") List<String> metaGroupSharedWith,
        @JsonProperty("observed") boolean observed,
        @JsonProperty("version") @Nullable ServerVersion version,
        @JsonProperty("servers") int servers,
        @JsonProperty("sites") int sites,
        @JsonProperty("streams") int streams,
        @JsonProperty("consumers") int consumers,
        @JsonProperty("losses") List<Row> losses,
        @JsonProperty("any") List<ServerFailures> failures,
        @JsonProperty("groups") List<SurvivalAnalysis.BreakingPoint> breakingPoints) {
    /**
     * One loss in the table.
     *
     * @param recovery the recovery that the planner finds; null if every group survives
     */
    public record Row(
            @JsonProperty("effect") SurvivalAnalysis.Effect effect,
            @JsonProperty("recovery") @Nullable Recovery recovery,
            @JsonIgnore LostClusters lostClusters) {
        /** Returns the streams or consumers that are offline with their cluster. The effect counts them as lost. */
        public List<RaftGroup> offline(RaftGroup.Kind kind) {
            return effect.harmed().stream()
                    .filter(group -> group.kind() == kind && lostClusters.takesOffline(group))
                    .toList();
        }

        /** Returns why the planner refuses to recover from this loss; empty if it does not. */
        public Optional<String> recoveryObstacle() {
            return Optional.ofNullable(recovery).map(Recovery::obstacle);
        }
    }

    /**
     * The summary of a recovery.
     *
     * @param steps the number of steps of the plan; 0 if there is none
     * @param text the number of steps and the technique, or why there is no plan
     * @param method the text without the number of steps or the obstacle; empty for a plan without a technique
     * @param obstacle why the planner refuses the recovery; null if it does not
     */
    public record Recovery(
            @JsonProperty("steps") int steps,
            @JsonProperty("text") String text,
            @JsonIgnore String method,
            @JsonIgnore @Nullable String obstacle) {
        static Recovery withoutPlan(String reason) {
            return new Recovery(0, reason, reason, null);
        }

        static Recovery refused(String obstacle) {
            return new Recovery(0, "no plan: " + obstacle, "no plan", obstacle);
        }
    }

    /**
     * Builds the table.
     *
     * @param losses the losses to show; empty for each site and each server
     * @param maxFailures the largest number of simultaneous server failures to enumerate
     * @param recovery plans the recovery from a loss; it is called only if a group does not survive
     */
    public static SurvivalTable of(
            ResolvedTopology topology,
            List<RaftGroup> groups,
            boolean observed,
            List<LossCase> losses,
            int maxFailures,
            Function<LossCase, Recovery> recovery) {
        var survival = new SurvivalAnalysis(groups);
        List<LossCase> sites = LossCase.ofSites(topology);
        List<LossCase> shown = losses.isEmpty()
                ? Stream.of(sites, LossCase.ofStretchedClusters(topology), LossCase.ofServers(topology))
                        .flatMap(List::stream)
                        .toList()
                : losses;
        List<ServerName> servers = ServerModel.names(topology.backbone().servers());
        var failures = new ArrayList<ServerFailures>();
        for (int count = 1; count <= Math.min(maxFailures, servers.size()); count++) {
            failures.add(survival.failures(servers, count));
        }
        return new SurvivalTable(
                topology.backbone().name(),
                topology.backbone().isSuperCluster() ? topology.backbone().clusterNames() : List.of(),
                observed ? List.of() : connectedClusters(topology.backbone()),
                observed,
                topology.backbone().version(),
                servers.size(),
                sites.size(),
                count(groups, RaftGroup.Kind.STREAM),
                count(groups, RaftGroup.Kind.CONSUMER),
                shown.stream()
                        .map(survival::effectOf)
                        .map(e -> new Row(
                                e,
                                e.harmed().isEmpty() ? null : recovery.apply(e.loss()),
                                LostClusters.of(topology.backbone(), e.loss())))
                        .toList(),
                failures,
                survival.breakingPoints(sites));
    }

    /** Returns the peers that are down before any loss. */
    public SortedSet<ServerName> unreachablePeers() {
        return breakingPoints.stream()
                .flatMap(breaking -> breaking.group().unreachable().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> connectedClusters(ClusterModel cluster) {
        return cluster.externalGateways().stream().map(GatewaySpec.Remote::name).toList();
    }

    private static int count(List<RaftGroup> groups, RaftGroup.Kind kind) {
        return (int) groups.stream().filter(g -> g.kind() == kind).count();
    }
}

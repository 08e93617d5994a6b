package io.stretchc.cluster.status.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.host.StoreVolume;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.partition.SplitBrain;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code stretchc status}: a live cluster compared with its topology.
 *
 * @param headline the name of the state, and its cause
 * @param servers the declared servers, then others that responded, each sorted by name
 * @param streams the number of observed streams
 * @param undeclaredStreams how many of them the topology does not declare
 * @param streamProblems the problems of streams, the most severe first
 * @param clusterProblems the problems of servers and of the meta group, the most severe first
 * @param warnings sentences about observation gaps, and about problems of any severity that the tables do not show
 * @param nextSteps the remedies, in the order in which to consider them
 * @param splitBrain null unless partitions have diverged; everything else then describes one side
 * @param accounts in operator mode, the accounts that have streams
 */
public record ClusterStatus(
        @JsonProperty("cluster") String cluster,
        @JsonProperty("state") ClusterState state,
        @JsonProperty("headline") String headline,
        @JsonProperty("meta") MetaStatus meta,
        @JsonProperty("sites") List<SiteStatus> sites,
        @JsonProperty("servers") List<ServerStatus> servers,
        @JsonProperty("streams") int streams,
        @JsonProperty("undeclared_streams") int undeclaredStreams,
        @JsonProperty("troubles") List<Problem> streamProblems,
        @JsonProperty("faults") List<Problem> clusterProblems,
        @JsonProperty("warnings") List<String> warnings,
        @JsonProperty("next") List<NextStep> nextSteps,
        @JsonProperty("split_brain") @Nullable SplitBrain splitBrain,
        @JsonProperty("accounts") List<AccountStatus> accounts,
        @JsonProperty("mirrors_and_sources") List<CopyStatus> copies,
        @JsonIgnore Overview overview,
        @JsonIgnore StoreInventory stores) {
    /** Returns this status with what the hosts keep, and with the warnings and the remedy that follow from it. */
    public ClusterStatus withStores(StoreInventory inventory, String clusterArguments) {
        List<String> risks = inventory.volumesAtRisk().stream()
                .map(StoreVolume::describeRisk)
                .toList();
        var steps = new ArrayList<>(nextSteps);
        if (!risks.isEmpty()) {
            steps.removeIf(step -> step.kind() == NextStep.Kind.VERIFY);
            steps.add(StoreAdvice.findNextStep(inventory, clusterArguments)
                    .orElse(NextStep.manual(
                            "Delete the listed directories that you no longer need, or enlarge the volume.")));
        }
        return new ClusterStatus(
                cluster,
                state,
                headline,
                meta,
                sites,
                servers,
                streams,
                undeclaredStreams,
                streamProblems,
                clusterProblems,
                Stream.concat(risks.stream(), warnings.stream()).toList(),
                steps,
                splitBrain,
                accounts,
                copies,
                overview,
                inventory);
    }
}

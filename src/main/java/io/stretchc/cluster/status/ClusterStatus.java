package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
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
        @JsonIgnore Overview overview) {}

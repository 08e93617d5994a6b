package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a live cluster compared with its topology.
 *
 * @param headline one sentence with the numbers, which starts with the name of the state
 * @param servers the servers of the topology, then others that answer, each sorted by name
 * @param streams number of streams that were seen
 * @param undeclaredStreams number of streams that the topology does not declare
 * @param troubles problems of streams, the worst first
 * @param faults problems of servers and of the meta group, the worst first
 * @param warnings sentences about anything unusual
 * @param next the next steps, in the order in which to consider them
 * @param splitBrain null unless partitions have diverged; everything else then describes one side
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
        @JsonProperty("troubles") List<Problem> troubles,
        @JsonProperty("faults") List<Problem> faults,
        @JsonProperty("warnings") List<String> warnings,
        @JsonProperty("next") List<NextStep> next,
        @JsonProperty("split_brain") @Nullable SplitBrain splitBrain) {}

package io.stretchc.cluster.status;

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
        String cluster,
        ClusterState state,
        String headline,
        MetaStatus meta,
        List<SiteStatus> sites,
        List<ServerStatus> servers,
        int streams,
        int undeclaredStreams,
        List<Problem> troubles,
        List<Problem> faults,
        List<String> warnings,
        List<NextStep> next,
        @Nullable SplitBrain splitBrain) {}

package io.stretchc.recovery.plan.maintenance;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.context.StreamAssessment;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Chooses the leader of each replicated stream, so that servers lead about equally many. A leader stays where it is
 * unless it may not lead there, or another peer leads at least two streams fewer.
 */
final class LeaderBalance {
    private final Map<ServerName, Integer> load = new HashMap<>();
    private final Map<StreamAssessment, ServerName> leaders = new LinkedHashMap<>();

    /**
     * Chooses the leaders.
     *
     * @param candidates the streams whose leaders can be moved, with the servers that may lead each
     * @param fixedLeaders the leader of each other replicated stream
     */
    LeaderBalance(Map<StreamAssessment, List<ServerName>> candidates, List<ServerName> fixedLeaders) {
        fixedLeaders.forEach(server -> load.merge(server, 1, Integer::sum));
        candidates.forEach((stream, servers) -> {
            ServerName current = stream.leader();
            if (current != null && servers.contains(current)) {
                assign(stream, current);
            }
        });
        candidates.forEach((stream, servers) -> {
            if (!leaders.containsKey(stream)) {
                assign(stream, leastLoaded(servers));
            }
        });
        Optional<StreamAssessment> next = findMostUneven(candidates);
        while (next.isPresent()) {
            assign(next.get(), leastLoaded(Objects.requireNonNull(candidates.get(next.get()))));
            next = findMostUneven(candidates);
        }
    }

    Map<StreamAssessment, ServerName> leaders() {
        return Collections.unmodifiableMap(leaders);
    }

    private Optional<StreamAssessment> findMostUneven(Map<StreamAssessment, List<ServerName>> candidates) {
        StreamAssessment found = null;
        int greatestGap = 1;
        for (Map.Entry<StreamAssessment, List<ServerName>> entry : candidates.entrySet()) {
            int gap =
                    loadOf(Objects.requireNonNull(leaders.get(entry.getKey()))) - loadOf(leastLoaded(entry.getValue()));
            if (gap > greatestGap) {
                greatestGap = gap;
                found = entry.getKey();
            }
        }
        return Optional.ofNullable(found);
    }

    private void assign(StreamAssessment stream, ServerName server) {
        ServerName former = leaders.put(stream, server);
        if (former != null) {
            load.merge(former, -1, Integer::sum);
        }
        load.merge(server, 1, Integer::sum);
    }

    private ServerName leastLoaded(List<ServerName> servers) {
        return Collections.min(servers, Comparator.comparing(this::loadOf));
    }

    private int loadOf(ServerName server) {
        return load.getOrDefault(server, 0);
    }
}

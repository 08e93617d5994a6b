package io.stretchc.change.survival;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The effect of losing any {@code count} servers at once, over all combinations.
 *
 * @param sets the number of combinations
 * @param metaStops the number of combinations that cost the meta group its quorum
 * @param streamsStop the number of combinations that cost a stream its quorum
 * @param streamsLost the number of combinations that take every replica of a stream
 * @param worst the first of the worst combinations; null if none does any harm
 */
public record ServerFailures(
        @JsonProperty("servers") int count,
        @JsonProperty("cases") long sets,
        @JsonProperty("meta_stops") long metaStops,
        @JsonProperty("a_stream_stops") long streamsStop,
        @JsonProperty("a_stream_is_lost") long streamsLost,
        @JsonProperty("worst") @Nullable LossCase worst) {
    /** The largest number of combinations that is enumerated. */
    public static final long MAX_COMBINATIONS = 5_000_000;

    /** Returns whether there are few enough combinations to enumerate. */
    public static boolean isFeasible(int servers, int count) {
        return Combinations.count(servers, count) <= MAX_COMBINATIONS;
    }

    static ServerFailures of(List<List<RaftGroup>> equivalentGroups, List<ServerName> servers, int count) {
        var indices = new HashMap<ServerName, Integer>();
        servers.forEach(server -> indices.put(server, indices.size()));
        var groups = new GroupsByServer(
                equivalentGroups.stream()
                        .map(g -> new IndexedGroups(g, indices))
                        .toList(),
                servers.size());
        long metaStops = 0;
        long streamsStop = 0;
        long streamsLost = 0;
        var worstSeverity = new LossSeverity(0, GroupOutcome.SURVIVES, 0, 0);
        int[] worst = {};
        for (Iterator<int[]> sets = Combinations.of(servers.size(), count).iterator(); sets.hasNext(); ) {
            int[] lost = sets.next();
            LossSeverity severity = severityOf(groups.meta, groups.findExposedTo(lost), lost);
            metaStops += severity.meta() == GroupOutcome.SURVIVES ? 0 : 1;
            streamsStop += severity.streamsLost() + severity.streamsStopped() > 0 ? 1 : 0;
            streamsLost += severity.streamsLost() > 0 ? 1 : 0;
            if (severity.compareTo(worstSeverity) > 0) {
                worstSeverity = severity;
                worst = lost;
            }
        }
        List<ServerName> first = Arrays.stream(worst).mapToObj(servers::get).toList();
        LossCase loss = first.isEmpty() ? null : LossCase.of(first);
        return new ServerFailures(
                count, Combinations.count(servers.size(), count), metaStops, streamsStop, streamsLost, loss);
    }

    private static LossSeverity severityOf(IndexedGroups meta, List<IndexedGroups> exposed, int[] lost) {
        int streamsLost = 0;
        int streamsStopped = 0;
        int consumersHarmed = 0;
        for (IndexedGroups groups : exposed) {
            GroupOutcome outcome = groups.outcomeOf(lost);
            if (outcome != GroupOutcome.SURVIVES) {
                switch (groups.first.kind()) {
                    case META -> {}
                    case CONSUMER -> consumersHarmed += groups.count;
                    case STREAM -> {
                        streamsLost += outcome == GroupOutcome.LOST ? groups.count : 0;
                        streamsStopped += outcome == GroupOutcome.LOST ? 0 : groups.count;
                    }
                }
            }
        }
        return new LossSeverity(streamsLost, meta.outcomeOf(lost), streamsStopped, consumersHarmed);
    }

    /** Finds the groups that a loss can harm, so that a combination need not check all groups. */
    private static final class GroupsByServer {
        private final IndexedGroups meta;
        private final List<IndexedGroups> withoutQuorum = new ArrayList<>();
        private final List<List<IndexedGroups>> byServer = new ArrayList<>();

        GroupsByServer(List<IndexedGroups> all, int servers) {
            meta = all.get(0);
            for (int server = 0; server < servers; server++) {
                byServer.add(new ArrayList<>());
            }
            for (IndexedGroups groups : all.subList(1, all.size())) {
                if (groups.outcomeOf(new int[0]) == GroupOutcome.SURVIVES) {
                    IntStream.range(0, servers)
                            .filter(groups::mayBeOn)
                            .forEach(server -> byServer.get(server).add(groups));
                } else {
                    withoutQuorum.add(groups);
                }
            }
        }

        List<IndexedGroups> findExposedTo(int[] lost) {
            var exposed = new ArrayList<>(withoutQuorum);
            for (int i = 0; i < lost.length; i++) {
                for (IndexedGroups groups : byServer.get(lost[i])) {
                    if (!groups.mayBeOnAny(lost, i)) {
                        exposed.add(groups);
                    }
                }
            }
            return exposed;
        }
    }

    /**
     * Groups with the same outcome in every loss. Servers are indices, because there can be millions of combinations.
     */
    private static final class IndexedGroups {
        private final RaftGroup first;
        private final int count;
        /** For each server, the index of its placement slot; -1 if no peer can be on it. */
        private final int[] slotByServer;

        private final boolean[] isSlotDown;
        private final int peersUp;

        IndexedGroups(List<RaftGroup> groups, Map<ServerName, Integer> servers) {
            first = groups.get(0);
            count = groups.size();
            slotByServer = new int[servers.size()];
            Arrays.fill(slotByServer, -1);
            isSlotDown = new boolean[first.slots().size()];
            peersUp = first.peersUp();
            for (int place = 0; place < first.slots().size(); place++) {
                isSlotDown[place] = first.isDown(first.slots().get(place));
                for (ServerName server : first.slots().get(place)) {
                    Integer index = servers.get(server);
                    if (index != null) {
                        slotByServer[index] = place;
                    }
                }
            }
        }

        boolean mayBeOn(int server) {
            return slotByServer[server] >= 0;
        }

        /** Looks at the first {@code length} of these servers. */
        boolean mayBeOnAny(int[] servers, int length) {
            for (int i = 0; i < length; i++) {
                if (mayBeOn(servers[i])) {
                    return true;
                }
            }
            return false;
        }

        GroupOutcome outcomeOf(int[] lost) {
            int hits = 0;
            int stopped = 0;
            for (int i = 0; i < lost.length; i++) {
                int place = slotByServer[lost[i]];
                boolean hit = place >= 0;
                for (int j = 0; j < i; j++) {
                    hit &= slotByServer[lost[j]] != place;
                }
                hits += hit ? 1 : 0;
                stopped += hit && !isSlotDown[place] ? 1 : 0;
            }
            return first.outcome(hits, Math.max(0, peersUp - stopped));
        }
    }
}

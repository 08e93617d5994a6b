package io.stretchc.change.survival;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The loss of any {@code count} servers at once, over all sets of them.
 *
 * @param sets number of sets
 * @param metaStops number of sets whose loss stops the meta group
 * @param streamsStop number of sets whose loss stops a stream
 * @param streamsLost number of sets whose loss takes every copy of a stream
 * @param worst the first of the worst sets; null if no set harms anything
 */
public record Failures(
        @JsonProperty("servers") int count,
        @JsonProperty("cases") long sets,
        @JsonProperty("meta_stops") long metaStops,
        @JsonProperty("a_stream_stops") long streamsStop,
        @JsonProperty("a_stream_is_lost") long streamsLost,
        @JsonProperty("worst") @Nullable LossCase worst) {
    /** The number of sets up to which all are tried. */
    public static final long MOST_SETS = 5_000_000;

    /** Returns whether so many sets can be tried. */
    public static boolean feasible(int servers, int count) {
        return Sets.count(servers, count) <= MOST_SETS;
    }

    static Failures of(List<List<Group>> alike, List<ServerName> servers, int count) {
        List<Alike> groups = alike.stream().map(g -> new Alike(g, servers)).toList();
        long metaStops = 0;
        long streamsStop = 0;
        long streamsLost = 0;
        var most = new Harm(0, GroupFate.SURVIVES, 0, 0);
        int[] worst = {};
        for (Iterator<int[]> sets = Sets.of(servers.size(), count).iterator(); sets.hasNext(); ) {
            int[] lost = sets.next();
            Harm harm = harm(groups, lost);
            metaStops += harm.meta() == GroupFate.SURVIVES ? 0 : 1;
            streamsStop += harm.streamsLost() + harm.streamsStopped() > 0 ? 1 : 0;
            streamsLost += harm.streamsLost() > 0 ? 1 : 0;
            if (harm.compareTo(most) > 0) {
                most = harm;
                worst = lost;
            }
        }
        List<ServerName> first = Arrays.stream(worst).mapToObj(servers::get).toList();
        LossCase loss = first.isEmpty() ? null : LossCase.of(first);
        return new Failures(count, Sets.count(servers.size(), count), metaStops, streamsStop, streamsLost, loss);
    }

    private static Harm harm(List<Alike> all, int[] lost) {
        int streamsLost = 0;
        int streamsStopped = 0;
        int consumersHarmed = 0;
        for (Alike groups : all) {
            GroupFate fate = groups.fate(lost);
            if (fate != GroupFate.SURVIVES) {
                switch (groups.first.kind()) {
                    case META -> {}
                    case CONSUMER -> consumersHarmed += groups.count;
                    case STREAM -> {
                        streamsLost += fate == GroupFate.LOST ? groups.count : 0;
                        streamsStopped += fate == GroupFate.LOST ? 0 : groups.count;
                    }
                }
            }
        }
        return new Harm(streamsLost, all.get(0).fate(lost), streamsStopped, consumersHarmed);
    }

    /** Groups that have the same fate in every loss, with numbers for servers and places, since there can be millions of sets. */
    private static final class Alike {
        private final Group first;
        private final int count;
        /** For each server, the place that it is part of; -1 if no member can be on it. */
        private final int[] places;

        Alike(List<Group> groups, List<ServerName> servers) {
            first = groups.get(0);
            count = groups.size();
            places = new int[servers.size()];
            Arrays.fill(places, -1);
            for (int place = 0; place < first.places().size(); place++) {
                for (ServerName server : first.places().get(place)) {
                    int at = servers.indexOf(server);
                    if (at >= 0) {
                        places[at] = place;
                    }
                }
            }
        }

        GroupFate fate(int[] lost) {
            int hits = 0;
            for (int i = 0; i < lost.length; i++) {
                int place = places[lost[i]];
                boolean hit = place >= 0;
                for (int j = 0; j < i; j++) {
                    hit &= places[lost[j]] != place;
                }
                hits += hit ? 1 : 0;
            }
            return first.fate(Math.max(0, first.size() - hits));
        }
    }
}

package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The name of a site: a data centre, and the unit of failure that a stretched cluster should survive. */
public record SiteName(@JsonValue String text) implements Comparable<SiteName> {
    /**
     * Returns the smallest number of sites that a stream can span after it gains replicas. The meta leader chooses the
     * servers without regard to sites, so this assumes the worst choice.
     *
     * @param keptSites the sites of the replicas that stay
     * @param candidateSites the site of each server that can take a new replica
     * @param addedReplicas the number of new replicas
     */
    public static int fewest(Collection<String> keptSites, Collection<String> candidateSites, int addedReplicas) {
        var occupiedSites = new HashSet<>(keptSites);
        long unplaced = addedReplicas
                - candidateSites.stream().filter(occupiedSites::contains).count();
        Map<String, Long> capacityOfOtherSites = candidateSites.stream()
                .filter(site -> !occupiedSites.contains(site))
                .collect(Collectors.groupingBy(site -> site, Collectors.counting()));
        List<Long> largestFirst = capacityOfOtherSites.values().stream()
                .sorted(Comparator.reverseOrder())
                .toList();
        int siteCount = occupiedSites.size();
        for (long capacity : largestFirst) {
            if (unplaced > 0) {
                siteCount++;
                unplaced -= capacity;
            }
        }
        return siteCount;
    }

    @Override
    public int compareTo(SiteName other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}

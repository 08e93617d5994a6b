package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.stream.Collectors;

/** The name of a site: a data centre, which can be lost as a whole. */
public record SiteName(@JsonValue String text) implements Comparable<SiteName> {
    /**
     * The fewest sites that a stream can end up in, since the meta leader chooses its servers.
     *
     * @param stay the sites of replicas that stay
     * @param candidates the site of each server that can take a further one
     * @param added the number of further replicas
     */
    public static int fewest(Collection<String> stay, Collection<String> candidates, int added) {
        var sites = new HashSet<>(stay);
        Map<String, Long> room = candidates.stream().collect(Collectors.groupingBy(s -> s, Collectors.counting()));
        long left = added - candidates.stream().filter(sites::contains).count();
        room.keySet().removeAll(sites);
        int found = sites.size();
        for (long size :
                room.values().stream().sorted(Comparator.reverseOrder()).toList()) {
            found += left > 0 ? 1 : 0;
            left -= size;
        }
        return found;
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

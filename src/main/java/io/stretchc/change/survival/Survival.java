package io.stretchc.change.survival;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What losses do to the groups of a cluster. For a group of which only the possible places are known, the worst of them
 * count.
 */
public final class Survival {
    private final List<List<Group>> equivalentGroups;

    /** For groups of which the first is the meta group. */
    public Survival(List<Group> groups) {
        equivalentGroups = Group.groupByEquivalence(groups);
    }

    /**
     * The effect of one loss.
     *
     * @param harm numbers of streams and consumers by fate, those with none left out
     * @param harmed the groups that do not survive, the meta group among them
     */
    public record Effect(
            @JsonProperty("loss") LossCase loss,
            @JsonProperty("meta") GroupFate meta,
            @JsonProperty("voters_left") int votersLeft,
            @JsonProperty("harm") Map<Group.Kind, Map<GroupFate, Integer>> harm,
            @JsonProperty("harmed") List<Group> harmed) {
        /** The number of groups of a kind with a fate. */
        public int count(Group.Kind kind, GroupFate outcome) {
            return harm.getOrDefault(kind, Map.of()).getOrDefault(outcome, 0);
        }
    }

    /** The effect of one loss. */
    public Effect effectOf(LossCase loss) {
        Map<Group.Kind, Map<GroupFate, Integer>> harm = new EnumMap<>(Group.Kind.class);
        var harmed = new ArrayList<Group>();
        for (List<Group> groups : equivalentGroups) {
            Group group = groups.get(0);
            GroupFate outcome = group.fate(loss.servers());
            if (group.kind() != Group.Kind.META) {
                harm.computeIfAbsent(group.kind(), k -> new EnumMap<>(GroupFate.class))
                        .merge(outcome, groups.size(), Integer::sum);
            }
            if (outcome != GroupFate.SURVIVES) {
                harmed.addAll(groups);
            }
        }
        Group meta = equivalentGroups.get(0).get(0);
        return new Effect(loss, meta.fate(loss.servers()), meta.left(loss.servers()), harm, harmed);
    }

    /**
     * What it takes to stop a group.
     *
     * @param groups the group, and the others that have the same fate in every loss
     * @param servers the smallest number of its servers that stops it
     * @param losses the smallest sets of sites that stop it, all of the same size; empty if no set of sites does
     */
    public record Breaking(
            @JsonProperty("groups") List<Group> groups,
            @JsonProperty("servers") int servers,
            @JsonProperty("losses") List<LossCase> losses) {
        /** The first of the groups. */
        public Group group() {
            return groups.get(0);
        }
    }

    /**
     * What it takes to stop each group.
     *
     * @param sites the loss of each site
     */
    public List<Breaking> breakingPoints(List<LossCase> sites) {
        return equivalentGroups.stream()
                .map(groups -> breakingPoint(groups, sites))
                .toList();
    }

    private static Breaking breakingPoint(List<Group> groups, List<LossCase> sites) {
        Group group = groups.get(0);
        int servers = group.size() - Quorum.of(group.size()) + 1;
        for (int size = 1; size <= sites.size(); size++) {
            List<LossCase> found = Combinations.of(sites.size(), size)
                    .map(chosen -> union(sites, chosen))
                    .filter(loss -> group.fate(loss.servers()) != GroupFate.SURVIVES)
                    .toList();
            if (!found.isEmpty()) {
                return new Breaking(groups, servers, found);
            }
        }
        return new Breaking(groups, servers, List.of());
    }

    private static LossCase union(List<LossCase> losses, int[] chosen) {
        List<LossCase> selected = Arrays.stream(chosen).mapToObj(losses::get).toList();
        List<SiteName> sites =
                selected.stream().flatMap(l -> l.sites().stream()).toList();
        Set<ServerName> servers =
                selected.stream().flatMap(l -> l.servers().stream()).collect(Collectors.toSet());
        return new LossCase(sites, Set.of(), servers);
    }

    /** Any {@code count} servers at once: what the loss of each such set does. */
    public Failures failures(List<ServerName> servers, int count) {
        return Failures.of(equivalentGroups, servers, count);
    }
}

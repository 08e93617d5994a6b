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
 * Analyses what losses do to the Raft groups of a cluster. A group whose peers are unknown is judged by its worst
 * possible placement.
 */
public final class Survival {
    private final List<List<Group>> equivalentGroups;

    /** Creates an analysis of groups, of which the first must be the meta group. */
    public Survival(List<Group> groups) {
        equivalentGroups = Group.groupByEquivalence(groups);
    }

    /**
     * The effect of one loss.
     *
     * @param harm the numbers of streams and consumers by outcome; outcomes that do not occur are left out
     * @param harmed the groups that do not survive, which may include the meta group
     */
    public record Effect(
            @JsonProperty("loss") LossCase loss,
            @JsonProperty("meta") GroupFate meta,
            @JsonProperty("voters_left") int votersLeft,
            @JsonProperty("harm") Map<Group.Kind, Map<GroupFate, Integer>> harm,
            @JsonProperty("harmed") List<Group> harmed) {
        public int count(Group.Kind kind, GroupFate outcome) {
            return harm.getOrDefault(kind, Map.of()).getOrDefault(outcome, 0);
        }
    }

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
     * The smallest losses that cost a group its quorum.
     *
     * @param groups the group, and the others that have the same outcome in every loss
     * @param servers the smallest number of its servers whose loss stops it
     * @param losses the smallest sets of sites whose loss stops it, all of the same size; empty if no set does
     */
    public record Breaking(
            @JsonProperty("groups") List<Group> groups,
            @JsonProperty("servers") int servers,
            @JsonProperty("losses") List<LossCase> losses) {
        /** Returns the group that represents the others. */
        public Group group() {
            return groups.get(0);
        }
    }

    /**
     * Returns the breaking point of each class of groups.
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

    /** Analyses the loss of every combination of {@code count} servers. */
    public Failures failures(List<ServerName> servers, int count) {
        return Failures.of(equivalentGroups, servers, count);
    }
}

package io.stretchc.change.survival;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Analyses what losses do to the Raft groups of a cluster. A group whose peers are unknown is judged by its worst
 * possible placement.
 */
public final class SurvivalAnalysis {
    /** The number of sets of sites that a breaking point lists. All of them would grow exponentially with the sites. */
    private static final int MAX_LISTED_LOSSES = 20;

    private final List<List<RaftGroup>> equivalentGroups;

    /** Creates an analysis of groups, of which the first must be the meta group. */
    public SurvivalAnalysis(List<RaftGroup> groups) {
        equivalentGroups = RaftGroup.groupByEquivalence(groups);
    }

    /**
     * The effect of one loss.
     *
     * @param harm the numbers of streams and consumers by outcome; outcomes that do not occur are left out
     * @param harmed the groups that do not survive, which may include the meta group
     */
    public record Effect(
            @JsonProperty("loss") LossCase loss,
            @JsonProperty("meta") GroupOutcome meta,
            @JsonProperty("voters_left") int votersLeft,
            @JsonProperty("harm") Map<RaftGroup.Kind, Map<GroupOutcome, Integer>> harm,
            @JsonProperty("harmed") List<RaftGroup> harmed) {
        public int count(RaftGroup.Kind kind, GroupOutcome outcome) {
            return harm.getOrDefault(kind, Map.of()).getOrDefault(outcome, 0);
        }
    }

    public Effect effectOf(LossCase loss) {
        Map<RaftGroup.Kind, Map<GroupOutcome, Integer>> harm = new EnumMap<>(RaftGroup.Kind.class);
        var harmed = new ArrayList<RaftGroup>();
        for (List<RaftGroup> groups : equivalentGroups) {
            RaftGroup group = groups.get(0);
            GroupOutcome outcome = group.outcome(loss.servers());
            if (group.kind() != RaftGroup.Kind.META) {
                harm.computeIfAbsent(group.kind(), k -> new EnumMap<>(GroupOutcome.class))
                        .merge(outcome, groups.size(), Integer::sum);
            }
            if (outcome != GroupOutcome.SURVIVES) {
                harmed.addAll(groups);
            }
        }
        RaftGroup meta = equivalentGroups.get(0).get(0);
        return new Effect(loss, meta.outcome(loss.servers()), meta.survivorsAtWorst(loss.servers()), harm, harmed);
    }

    /**
     * The smallest losses that cost a group its quorum.
     *
     * @param groups the group, and the others that have the same outcome in every loss
     * @param servers the smallest number of its servers whose loss stops it; 0 if it has no quorum already
     * @param losses the smallest sets of sites whose loss stops it, all of the same size; empty if no set does
     * @param hasMoreLosses whether there are further such sets
     */
    public record BreakingPoint(
            @JsonProperty("groups") List<RaftGroup> groups,
            @JsonProperty("servers") int servers,
            @JsonProperty("losses") List<LossCase> losses,
            @JsonProperty("more_losses") boolean hasMoreLosses) {
        /** Returns the group that represents the others. */
        public RaftGroup group() {
            return groups.get(0);
        }
    }

    /**
     * Returns the breaking point of each class of groups.
     *
     * @param sites the loss of each site
     */
    public List<BreakingPoint> breakingPoints(List<LossCase> sites) {
        return equivalentGroups.stream()
                .map(groups -> breakingPoint(groups, sites))
                .toList();
    }

    private static BreakingPoint breakingPoint(List<RaftGroup> groups, List<LossCase> sites) {
        RaftGroup group = groups.get(0);
        List<LossCase> losses = StoppingLosses.find(group, sites, MAX_LISTED_LOSSES + 1);
        return new BreakingPoint(
                groups,
                group.peersToStop(),
                losses.stream().limit(MAX_LISTED_LOSSES).toList(),
                losses.size() > MAX_LISTED_LOSSES);
    }

    /** Analyses the loss of every combination of {@code count} servers. */
    public ServerFailures failures(List<ServerName> servers, int count) {
        return ServerFailures.of(equivalentGroups, servers, count);
    }
}

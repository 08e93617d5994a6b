package io.stretchc.render.survival;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.RaftGroup;
import io.stretchc.change.survival.ServerFailures;
import io.stretchc.change.survival.SurvivalAnalysis;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders a survival table as JSON. */
public final class JsonSurvival {
    private JsonSurvival() {}

    record Document(
            @JsonProperty("cluster") String cluster,
            @JsonProperty("meta_group_shared_with") List<String> metaGroupSharedWith,
            @JsonProperty("observed") boolean observed,
            @JsonProperty("version") @Nullable ServerVersion version,
            @JsonProperty("servers") int servers,
            @JsonProperty("sites") int sites,
            @JsonProperty("streams") int streams,
            @JsonProperty("consumers") int consumers,
            @JsonProperty("losses") List<LossJson> losses,
            @JsonProperty("any") List<FailuresJson> failures,
            @JsonProperty("groups") List<GroupLimitsJson> groups) {}

    /** One loss and its effect. */
    public record LossJson(
            @JsonUnwrapped LostServersJson lost,
            @JsonProperty("meta") MetaGroupJson meta,
            @JsonProperty("streams") Map<String, Integer> streams,
            @JsonProperty("consumers") Map<String, Integer> consumers,
            @JsonProperty("harmed") List<AffectedGroupJson> affectedGroups,
            @JsonProperty("recovery") Optional<SurvivalTable.Recovery> recovery,

            @JsonProperty("offline") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            OfflineJson offline) {}

    /** The clusters of a super-cluster that are lost as a whole, and their streams, which also count as lost. */
    record OfflineJson(
            @JsonProperty("clusters") List<String> clusters,
            @JsonProperty("streams") List<String> streams) {}

    record LostServersJson(
            @JsonProperty("sites") List<SiteName> sites,
            @JsonProperty("servers") Set<ServerName> servers) {}

    record MetaGroupJson(
            @JsonProperty("fate") GroupOutcome outcome,
            @JsonProperty("left") int remainingPeers) {}

    record GroupJson(
            @JsonProperty("kind") RaftGroup.Kind kind,
            @JsonProperty("account") String account,
            @JsonProperty("name") String name,
            @JsonProperty("size") int size,
            @JsonProperty("placed") boolean placed,
            @JsonProperty("servers") Collection<ServerName> servers) {}

    record AffectedGroupJson(
            @JsonUnwrapped GroupJson group,
            @JsonProperty("fate") GroupOutcome outcome,
            @JsonProperty("left") int remainingReplicas,
            @JsonProperty("left_at_best") int remainingReplicasAtBest) {}

    /** The effects of losing any set of servers of one size. */
    record FailuresJson(
            @JsonProperty("servers") int servers,
            @JsonProperty("cases") long cases,
            @JsonProperty("meta_stops") long metaStops,
            @JsonProperty("a_stream_stops") long streamStops,
            @JsonProperty("a_stream_is_lost") long streamIsLost,
            @JsonProperty("worst") LostServersJson worst) {}

    /** A Raft group and the smallest losses that cost it its quorum. */
    record GroupLimitsJson(
            @JsonUnwrapped GroupJson group,
            @JsonProperty("servers_that_stop_it") int serversThatStopIt,
            @JsonProperty("sites_that_stop_it") List<List<SiteName>> sitesThatStopIt,
            @JsonProperty("more_sites_stop_it") boolean moreSitesStopIt) {}

    public static String render(SurvivalTable table) {
        return JsonResult.document(toDocument(table));
    }

    static Document toDocument(SurvivalTable table) {
        return new Document(
                table.cluster(),
                table.metaGroupSharedWith(),
                table.observed(),
                table.version(),
                table.servers(),
                table.sites(),
                table.streams(),
                table.consumers(),
                toLosses(table),
                table.failures().stream().map(JsonSurvival::toFailures).toList(),
                table.breakingPoints().stream()
                        .flatMap(JsonSurvival::toGroupLimits)
                        .toList());
    }

    public static List<LossJson> toLosses(SurvivalTable table) {
        return table.losses().stream().map(JsonSurvival::toLoss).toList();
    }

    private static LossJson toLoss(SurvivalTable.Row row) {
        SurvivalAnalysis.Effect effect = row.effect();
        Set<ServerName> lost = effect.loss().servers();
        List<AffectedGroupJson> affectedGroups = effect.harmed().stream()
                .map(group -> new AffectedGroupJson(
                        toGroup(group), group.outcome(lost), group.survivorsAtWorst(lost), group.survivorsAtBest(lost)))
                .toList();
        return new LossJson(
                toLostServers(effect.loss()),
                new MetaGroupJson(effect.meta(), effect.votersLeft()),
                countByOutcome(effect, RaftGroup.Kind.STREAM),
                countByOutcome(effect, RaftGroup.Kind.CONSUMER),
                affectedGroups,
                Optional.ofNullable(row.recovery()),
                toOffline(row));
    }

    private static @Nullable OfflineJson toOffline(SurvivalTable.Row row) {
        List<String> streams = row.offline(RaftGroup.Kind.STREAM).stream()
                .map(SurvivalDescriptions::nameOf)
                .toList();
        return row.lostClusters().names().isEmpty()
                ? null
                : new OfflineJson(row.lostClusters().names(), streams);
    }

    private static Map<String, Integer> countByOutcome(SurvivalAnalysis.Effect effect, RaftGroup.Kind kind) {
        var counts = new LinkedHashMap<String, Integer>();
        for (GroupOutcome outcome : GroupOutcome.values()) {
            counts.put(JsonResult.word(outcome), effect.count(kind, outcome));
        }
        return counts;
    }

    private static FailuresJson toFailures(ServerFailures failures) {
        return new FailuresJson(
                failures.count(),
                failures.sets(),
                failures.metaStops(),
                failures.streamsStop(),
                failures.streamsLost(),
                toLostServers(failures.worst()));
    }

    private static LostServersJson toLostServers(@Nullable LossCase loss) {
        return loss == null
                ? new LostServersJson(List.of(), Collections.emptySortedSet())
                : new LostServersJson(loss.sites(), loss.servers());
    }

    private static Stream<GroupLimitsJson> toGroupLimits(SurvivalAnalysis.BreakingPoint breaking) {
        List<List<SiteName>> sites =
                breaking.losses().stream().map(LossCase::sites).toList();
        return breaking.groups().stream()
                .map(group -> new GroupLimitsJson(toGroup(group), breaking.servers(), sites, breaking.hasMoreLosses()));
    }

    private static GroupJson toGroup(RaftGroup group) {
        return new GroupJson(
                group.kind(), group.account(), group.name(), group.size(), group.isPlacementKnown(), group.servers());
    }
}

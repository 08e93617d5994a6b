package io.stretchc.render.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.partition.SplitBrain;
import io.stretchc.cluster.status.report.AccountStatus;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.CopyStatus;
import io.stretchc.cluster.status.report.MetaStatus;
import io.stretchc.cluster.status.report.ServerStatus;
import io.stretchc.cluster.status.report.SiteStatus;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders the status of a cluster as the JSON that {@code schema/status.schema.json} describes. */
public final class JsonStatus {
    private JsonStatus() {}

    /** The problems of servers have no key of their own, because the warnings describe them. */
    private record Document(
            @JsonProperty("cluster") String cluster,
            @JsonProperty("state") String state,
            @JsonProperty("headline") String headline,
            @JsonProperty("meta") MetaStatus meta,
            @JsonProperty("sites") List<SiteStatus> sites,
            @JsonProperty("servers") List<ServerJson> servers,
            @JsonProperty("streams") int streams,
            @JsonProperty("undeclared_streams") int undeclaredStreams,
            @JsonProperty("accounts") List<AccountStatus> accounts,
            @JsonProperty("mirrors_and_sources") List<CopyStatus> copies,
            @JsonProperty("troubles") List<Problem> streamProblems,
            @JsonProperty("warnings") List<String> warnings,
            @JsonProperty("next") List<NextStep> next,
            @JsonProperty("split_brain") Optional<SplitBrain> splitBrain,
            @JsonProperty("stores") Optional<JsonStores> stores) {}

    private record ServerJson(
            @JsonProperty("name") ServerName name,
            @JsonProperty("role") @Nullable String role,
            @JsonProperty("site") @Nullable SiteName site,
            @JsonProperty("answers") boolean reachable,
            @JsonProperty("cut_off") boolean partitioned,
            @JsonProperty("unheard") boolean partiallyObserved,
            @JsonProperty("version") @Nullable ServerVersion version,
            @JsonProperty("jetstream") @Nullable JetStream jetstream,
            @JsonProperty("meta_leader") boolean metaLeader,
            @JsonProperty("meta_member") @Nullable Boolean metaMember,
            @JsonProperty("copies") int replicas,
            @JsonProperty("leads") int leaders,
            @JsonProperty("tags_lacking") List<String> missingTags,
            @JsonProperty("tags_beyond") List<String> extraTags) {}

    private record FailureDocument(
            @JsonProperty("state") String state,
            @JsonProperty("headline") String headline) {}

    public static String render(ClusterStatus status) {
        return JsonResult.document(toDocument(status));
    }

    /** Returns the same document, to be part of another. */
    static JsonNode toTree(ClusterStatus status) {
        return JsonText.parseOrMissing(render(status));
    }

    private static Document toDocument(ClusterStatus status) {
        return new Document(
                status.cluster(),
                status.state().title(),
                status.headline(),
                status.meta(),
                status.sites(),
                status.servers().stream().map(JsonStatus::toServer).toList(),
                status.streams(),
                status.undeclaredStreams(),
                status.accounts(),
                status.copies(),
                status.streamProblems(),
                status.warnings(),
                status.nextSteps(),
                Optional.ofNullable(status.splitBrain()),
                JsonStores.of(status.stores()));
    }

    /** Renders the document for a cluster that could not be observed. */
    public static String renderFailure(String state, String reason) {
        return JsonResult.document(new FailureDocument(state, reason));
    }

    private static ServerJson toServer(ServerStatus server) {
        return new ServerJson(
                server.name(),
                server.role() == null ? null : server.role().title(),
                server.site(),
                server.isReachable(),
                server.isPartitioned(),
                server.isPartiallyObserved(),
                server.version(),
                server.jetstream(),
                server.metaLeader(),
                server.metaMember(),
                server.replicaCount(),
                server.leaderCount(),
                server.missingTags(),
                server.extraTags());
    }
}

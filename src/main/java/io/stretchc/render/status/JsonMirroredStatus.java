package io.stretchc.render.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.recovery.mirroring.status.MirrorStatus;
import io.stretchc.recovery.mirroring.status.MirroredStatus;
import io.stretchc.recovery.mirroring.status.MirroringProblem;
import io.stretchc.recovery.mirroring.status.MirroringStatus;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders the status of mirrored clusters as the JSON that {@code schema/mirrored-status.schema.json} describes. */
public final class JsonMirroredStatus {
    private JsonMirroredStatus() {}

    private record Document(
            @JsonProperty("cluster") String cluster,
            @JsonProperty("state") String state,
            @JsonProperty("headline") String headline,
            @JsonProperty("mirroring") MirroringJson mirroring,
            @JsonProperty("sites") List<SiteJson> sites,
            @JsonProperty("next") List<NextStep> next) {}

    private record MirroringJson(
            @JsonProperty("primary") @Nullable SiteName primary,
            @JsonProperty("declared_primary") SiteName declaredPrimary,
            @JsonProperty("epoch") @Nullable Long epoch,
            @JsonProperty("streams") List<MirrorJson> streams,
            @JsonProperty("checkpoints") List<CheckpointJson> checkpoints,
            @JsonProperty("problems") List<ProblemJson> problems) {}

    private record MirrorJson(
            @JsonProperty("account") String account,
            @JsonProperty("stream") String stream,
            @JsonProperty("state") MirrorStatus.State state,
            @JsonProperty("lag_messages") @Nullable Long missing,
            @JsonProperty("lag_ms") @Nullable Duration lag) {}

    private record CheckpointJson(
            @JsonProperty("account") String account,
            @JsonProperty("time") @Nullable String time,
            @JsonProperty("age_ms") @Nullable Long ageMillis) {}

    record ProblemJson(
            @JsonProperty("kind") MirroringProblem.Kind kind,
            @JsonProperty("severity") String severity,
            @JsonProperty("account") Optional<String> account,
            @JsonProperty("stream") Optional<String> stream,
            @JsonProperty("messages") Optional<Long> messages,
            @JsonProperty("text") String text) {
        static ProblemJson of(MirroringProblem problem) {
            Optional<StreamId> stream = Optional.ofNullable(problem.stream());
            return new ProblemJson(
                    problem.kind(),
                    problem.severity().toString(),
                    stream.map(StreamId::account),
                    stream.map(StreamId::name),
                    Optional.of(problem.messages()).filter(count -> count > 0),
                    problem.text());
        }
    }

    private record SiteJson(
            @JsonProperty("name") SiteName name,
            @JsonProperty("role") MirroringStatus.SiteRole role,
            @JsonProperty("reachable") boolean reachable,
            @JsonProperty("failure") Optional<String> failure,
            @JsonProperty("status") Optional<JsonNode> status) {}

    public static String render(MirroredStatus status) {
        MirroringStatus mirroring = status.mirroring();
        List<SiteJson> sites = status.sites().stream()
                .map(site -> new SiteJson(
                        site.name(),
                        mirroring.roleOf(site.name()),
                        site.status() != null,
                        Optional.of(site.failure()).filter(failure -> !failure.isEmpty()),
                        Optional.ofNullable(site.status()).map(JsonStatus::toTree)))
                .toList();
        return JsonResult.document(new Document(
                status.name(), wordOf(status.health()), status.cause(), toJson(mirroring), sites, status.nextSteps()));
    }

    static String wordOf(Health health) {
        return switch (health) {
            case HEALTHY -> "healthy";
            case UNKNOWN -> "unknown";
            case MAINTENANCE -> "maintenance";
            case FAILED_OVER -> "failed_over";
            case RECOVERING -> "recovering";
            case DEGRADED -> "degraded";
            case CRITICAL -> "critical";
        };
    }

    private static MirroringJson toJson(MirroringStatus mirroring) {
        SiteRoles roles = mirroring.roles();
        return new MirroringJson(
                roles == null ? null : roles.primary(),
                mirroring.declaredPrimary(),
                roles == null ? null : roles.epoch(),
                mirroring.mirrors().stream()
                        .map(mirror -> new MirrorJson(
                                mirror.stream().account(),
                                mirror.stream().name(),
                                mirror.state(),
                                mirror.missing(),
                                mirror.lagAt(mirroring.time()).orElse(null)))
                        .toList(),
                mirroring.checkpoints().stream()
                        .map(saved -> toJson(saved, mirroring.time()))
                        .toList(),
                mirroring.problems().stream().map(ProblemJson::of).toList());
    }

    private static CheckpointJson toJson(MirroringStatus.SavedPositions saved, Instant now) {
        Instant time = saved.time();
        return time == null
                ? new CheckpointJson(saved.account(), null, null)
                : new CheckpointJson(
                        saved.account(),
                        time.toString(),
                        Math.max(0, Duration.between(time, now).toMillis()));
    }
}

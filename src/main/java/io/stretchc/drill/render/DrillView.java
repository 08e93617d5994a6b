package io.stretchc.drill.render;

import static io.stretchc.lab.render.AuditView.seconds;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.drill.report.ApplicationResult;
import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.DrillStage;
import io.stretchc.drill.report.Milestone;
import io.stretchc.drill.report.MirroredOperation;
import io.stretchc.drill.report.Rpo;
import io.stretchc.drill.report.Rto;
import io.stretchc.drill.report.TenantReport;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.recovery.journal.Entry;
import java.util.List;
import java.util.Optional;

/**
 * Renders drills as JSON, as {@code drill.schema.json} describes it. Durations are in seconds, and points in time are
 * seconds since the load began.
 */
public final class DrillView {
    private DrillView() {}

    private record DrillsJson(@JsonProperty("drills") List<DrillJson> drills) {}

    private record DrillJson(
            @JsonProperty("scenario") String scenario,
            @JsonProperty("cluster") String cluster,
            @JsonProperty("server_version") String version,
            @JsonProperty("technique") String technique,
            @JsonProperty("about") String subtitle,
            @JsonProperty("began") String startedAt,
            @JsonProperty("kill_apply") boolean killApply,
            @JsonProperty("rate") int rate,
            @JsonProperty("plan_reading_minutes") int planReadingMinutes,
            @JsonProperty("outcome") DrillReport.Outcome outcome,
            @JsonProperty("faults") List<String> failures,
            @JsonProperty("rto") Optional<RtoJson> rto,
            @JsonProperty("rpo") Optional<Rpo> rpo,
            @JsonProperty("marks") List<MilestoneJson> milestones,
            @JsonProperty("applied") List<AppliedPlanJson> appliedPlans,
            @JsonProperty("stages") List<StageJson> stages,
            @JsonProperty("streams") List<StreamJson> streams,
            @JsonProperty("applications") List<ApplicationResult> applications,
            @JsonProperty("tenants") Optional<TenantReport> tenants,
            @JsonProperty("operations") Optional<List<OperationJson>> operations) {}

    private record OperationJson(
            @JsonProperty("operation") MirroredOperation.Kind kind,
            @JsonProperty("primary") SiteName primary,
            @JsonProperty("rto_seconds") double rtoSeconds,
            @JsonProperty("writes_resumed") boolean writesResumed,
            @JsonProperty("rpo_seconds") Optional<Double> rpoSeconds,
            @JsonProperty("missing") Optional<Long> missing,
            @JsonProperty("saved") Optional<Long> saved,
            @JsonProperty("redelivered") Optional<Long> redelivered) {}

    private record RtoJson(
            @JsonProperty("total") double total,
            @JsonProperty("detection") double detection,
            @JsonProperty("decision") double planning,
            @JsonProperty("meta") double metaElection,
            @JsonProperty("streams") double streamRecovery,
            @JsonProperty("whole") double fullReplication,
            @JsonProperty("every_stream_back") boolean allStreamsRecovered) {}

    private record MilestoneJson(
            @JsonProperty("what") Milestone.Kind kind,
            @JsonProperty("at") double at) {}

    private record AppliedPlanJson(
            @JsonProperty("scenario") String scenario,
            @JsonProperty("seconds") double seconds,
            @JsonProperty("added_seconds") Optional<Double> overheadSeconds,
            @JsonProperty("kills") int kills,
            @JsonProperty("tries") int attempts,
            @JsonProperty("steps") List<StepJson> steps) {}

    private record StepJson(
            @JsonProperty("step") String step,
            @JsonProperty("seconds") double seconds,
            @JsonProperty("how") Entry.How completion) {}

    private record StageJson(
            @JsonProperty("name") String name,
            @JsonProperty("command") List<String> command,
            @JsonProperty("exit") int exitCode,
            @JsonProperty("as_expected") boolean asExpected,
            @JsonProperty("seconds") double seconds) {}

    private record StreamJson(
            @JsonProperty("name") String name,
            @JsonProperty("acked") long acked,
            @JsonProperty("longest_without_ack") OutageJson longestOutage,
            @JsonProperty("acks_per_second") List<Integer> acksPerSecond,
            @JsonProperty("failures_per_second") List<Integer> failuresPerSecond) {}

    private record OutageJson(
            @JsonProperty("seconds") double seconds,
            @JsonProperty("from") double from,
            @JsonProperty("ended") boolean ended) {}

    public static String json(DrillReport report) {
        return JsonResult.document(toJson(report));
    }

    public static String json(List<DrillReport> reports) {
        return JsonResult.document(
                new DrillsJson(reports.stream().map(DrillView::toJson).toList()));
    }

    private static DrillJson toJson(DrillReport report) {
        return new DrillJson(
                report.scenario(),
                report.cluster(),
                report.version(),
                report.technique(),
                report.subtitle(),
                report.startedAt(),
                report.killApply(),
                report.rate(),
                report.planReadingMinutes(),
                report.outcome(),
                report.failures(),
                Optional.ofNullable(report.rto()).map(DrillView::toJson),
                Optional.ofNullable(report.rpo()),
                report.milestones().stream().map(DrillView::toJson).toList(),
                report.appliedPlans().stream().map(DrillView::toJson).toList(),
                report.stages().stream().map(DrillView::toJson).toList(),
                report.streams().stream().map(DrillView::toJson).toList(),
                report.applications(),
                Optional.ofNullable(report.tenants()),
                Optional.of(report.operations().stream().map(DrillView::toJson).toList())
                        .filter(list -> !list.isEmpty()));
    }

    private static OperationJson toJson(MirroredOperation operation) {
        Optional<MirroredOperation.Effects> effects = Optional.ofNullable(operation.effects());
        return new OperationJson(
                operation.period().kind(),
                operation.period().primary(),
                seconds(operation.rto().nanos()),
                operation.rto().ended(),
                effects.map(known -> seconds(known.rpo())),
                effects.map(MirroredOperation.Effects::missing),
                effects.map(MirroredOperation.Effects::saved),
                effects.map(MirroredOperation.Effects::redelivered));
    }

    private static RtoJson toJson(Rto rto) {
        return new RtoJson(
                seconds(rto.total()),
                seconds(rto.detection()),
                seconds(rto.planning()),
                seconds(rto.metaElection()),
                seconds(rto.streamRecovery()),
                seconds(rto.fullReplication()),
                rto.allStreamsRecovered());
    }

    private static MilestoneJson toJson(Milestone milestone) {
        return new MilestoneJson(milestone.kind(), seconds(milestone.at()));
    }

    private static AppliedPlanJson toJson(AppliedPlan plan) {
        return new AppliedPlanJson(
                plan.scenario(),
                plan.millis() / 1e3,
                plan.isOverheadKnown() ? Optional.of(plan.addedMillis() / 1e3) : Optional.empty(),
                plan.kills(),
                /* attempts= */ 1,
                plan.steps().stream()
                        .map(step -> new StepJson(step.step(), step.millis() / 1e3, step.completion()))
                        .toList());
    }

    private static StageJson toJson(DrillStage stage) {
        return new StageJson(
                stage.name(), stage.command(), stage.exitCode(), stage.asExpected(), seconds(stage.nanos()));
    }

    private static StreamJson toJson(StreamTimeline stream) {
        StreamTimeline.Outage outage = stream.longestOutage();
        return new StreamJson(
                stream.name(),
                stream.acked(),
                new OutageJson(seconds(outage.nanos()), seconds(outage.from()), outage.ended()),
                stream.acksPerSecond(),
                stream.failuresPerSecond());
    }
}

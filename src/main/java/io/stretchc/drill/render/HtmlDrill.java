package io.stretchc.drill.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.drill.report.ApplicationResult;
import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.DrillStage;
import io.stretchc.drill.report.Milestone;
import io.stretchc.drill.report.Rto;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.HtmlTemplate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a drill as one HTML page: how long clients waited and for what, what was lost, and the commands to repeat it.
 * The records are the values that {@code drill.html.j2} reads. Their text is formatted, and not yet escaped.
 */
public final class HtmlDrill {
    private HtmlDrill() {}

    /**
     * The page.
     *
     * @param badge the CSS class of the outcome
     * @param recovery one element if servers were lost, and otherwise none
     * @param tenants one element if the drill has tenants, and otherwise none
     * @param streams the chart of each stream, the longest outage first
     */
    private record Page(
            @JsonProperty("headline") String headline,
            @JsonProperty("scenario") String scenario,
            @JsonProperty("cluster") String cluster,
            @JsonProperty("version") String version,
            @JsonProperty("technique") String technique,
            @JsonProperty("started_at") String startedAt,
            @JsonProperty("rate") int rate,
            @JsonProperty("kill_apply") boolean killApply,
            @JsonProperty("outcome") String outcome,
            @JsonProperty("passed") boolean passed,
            @JsonProperty("badge") String badge,
            @JsonProperty("failures") List<String> failures,
            @JsonProperty("rpo") String rpo,
            @JsonProperty("rpo_explanation") String rpoExplanation,
            @JsonProperty("recovery") List<DrillCharts.RecoveryChart> recovery,
            @JsonProperty("tenants") List<TenantTables.Summary> tenants,
            @JsonProperty("operations") List<OperationTable.Row> operations,
            @JsonProperty("milestones") List<MilestoneRow> milestones,
            @JsonProperty("streams") List<DrillCharts.StreamChart> streams,
            @JsonProperty("applications") List<ApplicationResult> applications,
            @JsonProperty("plans") List<PlanRow> plans,
            @JsonProperty("stages") List<StageBlock> stages) {}

    /** A milestone, with its time since the disruption began. */
    private record MilestoneRow(
            @JsonProperty("number") int number,
            @JsonProperty("title") String title,
            @JsonProperty("after") String after) {}

    /** An applied plan, with its time split into what the cluster needed and the overhead of stretchc. */
    private record PlanRow(
            @JsonProperty("scenario") String scenario,
            @JsonProperty("summary") String summary,
            @JsonProperty("cluster_time") String clusterTime,
            @JsonProperty("overhead") String overhead,
            @JsonProperty("steps") List<StepRow> steps) {}

    /** A step of an applied plan. */
    private record StepRow(
            @JsonProperty("step") String step,
            @JsonProperty("seconds") String seconds,
            @JsonProperty("result") String result) {}

    /** A stage. Its output is shown only if it did not go as expected. */
    private record StageBlock(
            @JsonProperty("name") String name,
            @JsonProperty("command") String command,
            @JsonProperty("exit_code") int exitCode,
            @JsonProperty("as_expected") boolean asExpected,
            @JsonProperty("seconds") String seconds,
            @JsonProperty("output") List<String> output) {}

    public static String render(DrillReport report, HtmlTemplate template) {
        Rto rto = report.rto();

        List<DrillCharts.StreamChart> streams = report.streams().stream()
                .sorted(Comparator.comparingLong(
                        stream -> -stream.longestOutage().nanos()))
                .map(stream -> DrillCharts.streamChart(report.account(), stream, report.milestones()))
                .toList();
        var page = new Page(
                "Drill: " + Messages.escapeControls(report.subtitle()),
                report.scenario(),
                Messages.escapeControls(report.cluster()),
                report.version(),
                report.technique().isEmpty() ? "none" : report.technique(),
                report.startedAt().replaceFirst("\\.\\d+Z$", "Z"),
                report.rate(),
                report.killApply(),
                report.outcome().title(),
                report.outcome().isSuccess(),
                report.outcome().isSuccess() ? "safe" : "failed",
                report.failures().stream()
                        .map(failure -> Messages.escapeControls(failure.replace('\n', ' ')))
                        .toList(),
                DrillText.formatRpo(report),
                DrillText.explainRpo(report),
                rto == null ? List.of() : List.of(DrillCharts.recoveryChart(rto)),
                Stream.ofNullable(report.tenants()).map(TenantTables::summarize).toList(),
                report.operations().stream().map(OperationTable::row).toList(),
                milestoneRows(report.milestones()),
                streams,
                report.applications(),
                report.appliedPlans().stream().map(HtmlDrill::planRow).toList(),
                report.stages().stream().map(HtmlDrill::stageBlock).toList());
        return template.render(JsonResult.toMap(page));
    }

    private static List<MilestoneRow> milestoneRows(List<Milestone> milestones) {
        long disruptionAt = Milestone.disruptionTime(milestones).orElse(0L);
        var rows = new ArrayList<MilestoneRow>();
        for (Milestone milestone : milestones) {
            String after = Messages.formatSeconds(milestone.at() - disruptionAt);
            rows.add(new MilestoneRow(rows.size() + 1, milestone.kind().title(), after));
        }
        return rows;
    }

    private static PlanRow planRow(AppliedPlan plan) {
        long overheadMillis = Math.max(0, plan.addedMillis());
        return new PlanRow(
                plan.scenario(),
                DrillText.describeApply(plan),
                formatMillis(Math.max(0, plan.millis() - overheadMillis)),
                plan.isOverheadKnown() ? formatMillis(overheadMillis) : "unknown",
                plan.steps().stream().map(HtmlDrill::stepRow).toList());
    }

    private static StepRow stepRow(AppliedPlan.StepTime step) {
        String result = switch (step.completion()) {
            case CALLED, SEEN -> "ok";
            case HELD -> "skipped (no change)";

            case DECLINED -> "skipped (declined)";
            case DELETED -> "skipped (stream deleted)";
        };
        return new StepRow(Messages.escapeControls(step.step()), formatMillis(step.millis()), result);
    }

    private static StageBlock stageBlock(DrillStage stage) {
        return new StageBlock(
                stage.name(),
                stage.command().stream().map(DisplayedArgument::quote).collect(Collectors.joining(" ")),
                stage.exitCode(),
                stage.asExpected(),
                Messages.formatSeconds(stage.nanos()),
                stage.asExpected()
                        ? List.of()
                        : stage.output().stream().map(Messages::escapeControls).toList());
    }

    private static String formatMillis(long millis) {
        return String.format(Locale.ROOT, "%.2f s", millis / 1e3);
    }
}

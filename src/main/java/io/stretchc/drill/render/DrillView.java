package io.stretchc.drill.render;

import static io.stretchc.lab.render.AuditView.seconds;
import static io.stretchc.lab.render.AuditView.timed;
import static io.stretchc.platform.json.JsonResult.all;
import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.Stage;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.platform.json.JsonResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders drills as JSON. Times are in seconds; points in time are relative to the start of the load. */
public final class DrillView {
    private DrillView() {}

    /** One drill as a JSON document. {@code format} increases when readers have to change. */
    public static String json(DrillReport report) {
        return JsonResult.text("", drill(report));
    }

    /** Many drills as a JSON document. */
    public static String json(List<DrillReport> reports) {
        return JsonResult.text("drills", all(reports, DrillView::drill));
    }

    private static Map<String, @Nullable Object> drill(DrillReport r) {
        return fields(
                "", r,
                "rto",
                        Optional.ofNullable(r.rto())
                                .map(rto -> timed(
                                        "total", rto.total(),
                                        "", rto,
                                        "ended", Optional.empty(),
                                        "every_stream_back", rto.allStreamsRecovered())),
                "rpo", Optional.ofNullable(r.rpo()),
                "marks", all(r.marks(), m -> fields("what", m.kind(), "at", seconds(m.at()))),
                "applied", all(r.appliedPlans(), DrillView::applied),
                "stages", all(r.stages(), DrillView::stage),
                "streams", all(r.streams(), DrillView::stream));
    }

    private static Map<String, @Nullable Object> applied(AppliedPlan a) {
        return fields(
                "scenario", a.scenario(),
                "seconds", a.millis() / 1e3,
                "added_seconds", a.addedMillis() < 0 ? Optional.empty() : a.addedMillis() / 1e3,
                "kills", a.kills(),
                "tries", a.attempts(),
                "steps",
                        all(
                                a.steps(),
                                s -> fields("step", s.step(), "seconds", s.millis() / 1e3, "how", s.completion())));
    }

    private static Map<String, @Nullable Object> stage(Stage s) {
        return fields(
                "name", s.name(),
                "command", s.command(),
                "exit", s.exitCode(),
                "as_expected", s.asExpected(),
                "seconds", seconds(s.nanos()));
    }

    private static Map<String, @Nullable Object> stream(StreamTimeline s) {
        StreamTimeline.Outage outage = s.longestOutage();
        return fields(
                "name", s.name(),
                "acked", s.acked(),
                "longest_without_ack", timed("seconds", outage.nanos(), "from", outage.from(), "ended", outage.ended()),
                "acks_per_second", s.acksPerSecond(),
                "failures_per_second", s.failuresPerSecond());
    }
}

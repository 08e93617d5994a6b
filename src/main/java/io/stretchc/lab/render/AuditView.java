package io.stretchc.lab.render;

import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.lab.ledger.AckGap;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.FloorBack;
import io.stretchc.lab.ledger.Interval;
import io.stretchc.lab.ledger.Intervals;
import io.stretchc.lab.ledger.StreamAudit;
import io.stretchc.platform.json.JsonResult;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders an audit as JSON. Times are in seconds; points in time are relative to the start of the run. */
public final class AuditView {
    private AuditView() {}

    /** One JSON document. {@code format} increases when readers have to change. */
    public static String json(AuditReport report) {
        return JsonResult.text(
                "run", report.header().run(),
                "started", report.header().started(),
                "cluster", Optional.of(report.header().cluster()).filter(c -> !c.isEmpty()),
                "verdict", report.verdict(),
                "lost", report.lostMessages(),
                "nothing_here", report.isLoadAbsent(),
                "ledger_complete", report.ledgerComplete(),
                "ledger_torn", report.ledgerTorn(),
                "streams", report.streams().stream().map(AuditView::stream).toList(),
                "connections",
                        report.connections().stream().map(m -> timed("", m)).toList());
    }

    /** Converts nanoseconds to seconds with milliseconds. */
    public static double seconds(long nanos) {
        return Math.round(nanos / 1e6) / 1e3;
    }

    /** An object in which every long number is a time in nanoseconds, which is written in seconds. */
    public static Map<String, @Nullable Object> timed(@Nullable Object... fields) {
        Map<String, @Nullable Object> object = fields(fields);
        object.replaceAll((key, value) -> value instanceof Long nanos ? seconds(nanos) : value);
        return object;
    }

    private static Map<String, @Nullable Object> stream(StreamAudit s) {
        AckGap silence = s.longestAckGap();
        return fields(
                "name", s.stream().name(),
                "kind", s.stream().kind(),
                "replicas", s.stream().replicas(),
                "leader", s.leader(),
                "", s.counts(),
                "lost", lost(s),
                "longest_without_ack", timed("seconds", silence.nanos(), "from", silence.from()),
                "duplicated", intervals(s.duplicated()),
                "unexpected", intervals(s.unexpected()),
                "diverged", s.divergences(),
                "behind", s.behind(),
                "ack_floors_back", s.floorsBack().stream().map(AuditView::floor).toList(),
                "copies", s.messagesByServer(),
                "unread", s.unread());
    }

    private static Map<String, @Nullable Object> lost(StreamAudit s) {
        var lost = new LinkedHashMap<Object, @Nullable Object>();
        s.lost().forEach((loss, intervals) -> lost.put(loss, intervals(intervals)));
        return fields(
                "messages",
                s.lostMessages(),
                "",
                lost,
                "held_by",
                s.lostButHeld(),
                "rpo_seconds",
                seconds(s.rpoNanos()));
    }

    private static Map<String, @Nullable Object> floor(FloorBack f) {
        return fields(
                "consumer", f.consumer(),
                "highest", f.highest(),
                "found", f.found(),
                "at", f.lasting() ? Optional.empty() : seconds(f.at()),
                "lasting", f.lasting());
    }

    private static Map<String, @Nullable Object> intervals(Intervals intervals) {
        return fields(
                "messages", intervals.messages(),
                "intervals", intervals.list().stream().map(Interval::toString).toList(),
                "omitted", Optional.of(intervals.omitted()).filter(o -> o > 0));
    }
}

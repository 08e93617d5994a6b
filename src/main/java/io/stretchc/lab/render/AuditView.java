package io.stretchc.lab.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.stretchc.lab.ledger.AckFloorRegression;
import io.stretchc.lab.ledger.AckGap;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.Divergence;
import io.stretchc.lab.ledger.Interval;
import io.stretchc.lab.ledger.Intervals;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LossPosition;
import io.stretchc.lab.ledger.StreamAudit;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.platform.json.JsonResult;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Renders an audit as JSON, as {@code lab-audit.schema.json} describes it. Durations are in seconds, and points in time
 * are seconds since the load began.
 */
public final class AuditView {
    private AuditView() {}

    private record AuditJson(
            @JsonProperty("run") String run,
            @JsonProperty("started") Instant started,
            @JsonProperty("cluster") Optional<String> cluster,
            @JsonProperty("verdict") AuditReport.Verdict verdict,
            @JsonProperty("lost") long lostMessages,
            @JsonProperty("nothing_here") boolean loadAbsent,
            @JsonProperty("ledger_complete") boolean ledgerComplete,
            @JsonProperty("ledger_torn") boolean ledgerTorn,
            @JsonProperty("streams") List<StreamJson> streams,
            @JsonProperty("connections") List<ConnectionJson> connections) {}

    private record StreamJson(
            @JsonProperty("name") String name,
            @JsonProperty("kind") StreamKind kind,
            @JsonProperty("replicas") int replicas,
            @JsonProperty("leader") @Nullable String leader,
            @JsonUnwrapped StreamAudit.Counts counts,
            @JsonProperty("lost") LostJson lost,
            @JsonProperty("longest_without_ack") AckGapJson longestAckGap,
            @JsonProperty("duplicated") IntervalsJson duplicated,
            @JsonProperty("unexpected") IntervalsJson unexpected,
            @JsonProperty("diverged") List<Divergence> divergences,
            @JsonProperty("behind") Map<String, Long> behind,
            @JsonProperty("ack_floors_back") List<RegressionJson> ackFloorRegressions,
            @JsonProperty("copies") Map<String, Integer> messagesByServer,
            @JsonProperty("unread") Map<String, String> unread) {}

    private record LostJson(
            @JsonProperty("messages") long messages,
            @JsonProperty("prefix") IntervalsJson prefix,
            @JsonProperty("middle") IntervalsJson middle,
            @JsonProperty("postfix") IntervalsJson postfix,
            @JsonProperty("held_by") Map<String, Long> heldBy,
            @JsonProperty("rpo_seconds") double rpoSeconds) {}

    private record IntervalsJson(
            @JsonProperty("messages") long messages,
            @JsonProperty("intervals") List<String> intervals,
            @JsonProperty("omitted") Optional<Long> omitted) {}

    private record AckGapJson(
            @JsonProperty("seconds") double seconds,
            @JsonProperty("from") double from) {}

    private record RegressionJson(
            @JsonProperty("consumer") String consumer,
            @JsonProperty("highest") long highest,
            @JsonProperty("found") long found,
            @JsonProperty("at") Optional<Double> at,
            @JsonProperty("lasting") boolean lasting) {}

    private record ConnectionJson(
            @JsonProperty("at") double at,
            @JsonProperty("site") String site,
            @JsonProperty("server") String server,
            @JsonProperty("home") boolean inOwnSite) {}

    public static String json(AuditReport report) {
        LedgerHeader header = report.header();
        return JsonResult.document(new AuditJson(
                header.run(),
                header.started(),
                Optional.of(header.cluster()).filter(cluster -> !cluster.isEmpty()),
                report.verdict(),
                report.lostMessages(),
                report.isLoadAbsent(),
                report.ledgerComplete(),
                report.ledgerTorn(),
                report.streams().stream().map(AuditView::toJson).toList(),
                report.connections().stream().map(AuditView::toJson).toList()));
    }

    /** Converts nanoseconds to seconds, rounded to milliseconds. */
    public static double seconds(long nanos) {
        return Math.round(nanos / 1e6) / 1e3;
    }

    private static StreamJson toJson(StreamAudit audit) {
        var lost = new LostJson(
                audit.lostMessages(),
                toJson(audit.lostAt(LossPosition.PREFIX)),
                toJson(audit.lostAt(LossPosition.MIDDLE)),
                toJson(audit.lostAt(LossPosition.POSTFIX)),
                audit.lostButHeld(),
                seconds(audit.rpoNanos()));
        AckGap gap = audit.longestAckGap();
        return new StreamJson(
                audit.stream().name(),
                audit.stream().kind(),
                audit.stream().replicas(),
                audit.leader(),
                audit.counts(),
                lost,
                new AckGapJson(seconds(gap.nanos()), seconds(gap.from())),
                toJson(audit.duplicated()),
                toJson(audit.unexpected()),
                audit.divergences(),
                audit.behind(),
                audit.ackFloorRegressions().stream().map(AuditView::toJson).toList(),
                audit.messagesByServer(),
                audit.unread());
    }

    private static IntervalsJson toJson(Intervals intervals) {
        return new IntervalsJson(
                intervals.messages(),
                intervals.list().stream().map(Interval::toString).toList(),
                Optional.of(intervals.omitted()).filter(omitted -> omitted > 0));
    }

    private static RegressionJson toJson(AckFloorRegression regression) {
        return new RegressionJson(
                regression.consumer(),
                regression.highest(),
                regression.found(),
                regression.isLasting() ? Optional.empty() : Optional.of(seconds(regression.at())),
                regression.isLasting());
    }

    private static ConnectionJson toJson(LedgerEntry.Connected connection) {
        return new ConnectionJson(
                seconds(connection.at()), connection.site(), connection.server(), connection.inOwnSite());
    }
}

package io.stretchc.lab.render;

import io.stretchc.lab.ledger.AckFloorRegression;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.Divergence;
import io.stretchc.lab.ledger.Interval;
import io.stretchc.lab.ledger.Intervals;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.StreamAudit;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import io.stretchc.render.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Renders an audit for a terminal: the verdict, a table of the streams, and the findings of each stream. */
public final class AuditText {
    private static final int MAX_LISTED = 8;

    private AuditText() {}

    public static String of(AuditReport report, Screen screen) {
        var text = new TextLines();
        if (report.isLoadAbsent()) {
            text.addLine("""
                    No message of the load `%s` is in any of its streams: perhaps this is another cluster or account.
                    """, report.header().run());
        }
        text.addLine("%s", describeVerdict(report));
        if (!report.ledgerComplete()) {
            String within = report.ledgerTorn() ? ", within its last line" : "";
            text.addLine("The ledger is cut off%s: messages sent after its last line are not in the figures.", within);
        }
        text.add("\n" + table(report, screen));
        for (StreamAudit stream : report.streams()) {
            List<String> findings = findings(stream);
            if (!findings.isEmpty()) {
                text.add("\n" + Messages.sanitize(stream.stream().name()) + " (" + describeReplicas(stream) + ")\n");
                findings.forEach(finding -> text.add("  " + finding + "\n"));
            }
        }
        List<LedgerEntry.Connected> remoteConnections = report.connections().stream()
                .filter(connection -> !connection.inOwnSite())
                .limit(MAX_LISTED)
                .toList();
        if (!remoteConnections.isEmpty()) {
            text.add("\n");
        }
        for (LedgerEntry.Connected connection : remoteConnections) {
            text.addLine(
                    "At %s the writers of `%s` connected to `%s` in another site",
                    Messages.formatSeconds(connection.at()), connection.site(), connection.server());
        }
        return screen.wrapLines(text.toString());
    }

    private static String table(AuditReport report, Screen screen) {
        TextTable table = screen.newTable()
                .addRow(
                        "stream",
                        "sent",
                        "acked",
                        "read",
                        "lost",
                        "twice",
                        "recovered",
                        "unknown",
                        "refusals",
                        "no ack for");
        for (StreamAudit stream : report.streams()) {
            StreamAudit.Counts counts = stream.counts();
            table.addRow(
                    Messages.sanitize(stream.stream().name()),
                    Long.toString(counts.messages()),
                    Long.toString(counts.acked()),
                    ifLeaderWasRead(stream, counts.ok() + counts.overwritten()),
                    ifLeaderWasRead(stream, stream.lostMessages()),
                    ifLeaderWasRead(stream, stream.duplicated().messages()),
                    ifLeaderWasRead(stream, counts.recovered()),
                    Long.toString(counts.unknown() + counts.undetermined()),
                    Long.toString(counts.refusals()),
                    String.format(Locale.ROOT, "%.2f s", stream.longestAckGap().nanos() / 1e9));
        }
        return table.render("");
    }

    private static String ifLeaderWasRead(StreamAudit stream, long count) {
        return stream.leader() == null ? "?" : Long.toString(count);
    }

    private static String describeVerdict(AuditReport report) {
        return switch (report.verdict()) {
            case PASSED ->
                report.undeterminedMessages() > 0
                        ? "0 acknowledged messages are known to be lost; the fate of " + report.undeterminedMessages()
                                + " is unknown."
                        : "0 acknowledged messages are lost; every promise was kept.";
            case INCONCLUSIVE -> "0 acknowledged messages are known to be lost, but not every stream could be read.";
            case VIOLATED ->
                report.lostMessages() == 0
                        ? "0 acknowledged messages are lost, but a promise was broken: " + describeViolations(report)
                                + "."
                        : Messages.format(
                                "%s acknowledged [message is|messages are] lost; a promise was broken.",
                                report.lostMessages());
        };
    }

    /** Summarizes the violations other than lost messages. */
    private static String describeViolations(AuditReport report) {
        long duplicated = sum(report, stream -> stream.duplicated().messages());
        long diverged = sum(report, stream -> stream.divergences().size());
        long regressions = sum(
                report,
                stream -> stream.ackFloorRegressions().stream()
                        .filter(AckFloorRegression::isLasting)
                        .count());
        long unexpected = sum(report, stream -> stream.unexpected().messages());
        var parts = new StringJoiner(", ");
        if (duplicated > 0) {
            parts.add(Messages.format("%s [message|messages] stored twice", duplicated));
        }
        if (diverged > 0) {
            parts.add(Messages.format("%s [replica differs from its|replicas differ from their] leader", diverged));
        }
        if (regressions > 0) {
            parts.add(Messages.format("%s ack [floor|floors] went back", regressions));
        }
        if (unexpected > 0) {
            parts.add(Messages.format("%s [message|messages] unknown to the ledger", unexpected));
        }
        return parts.toString();
    }

    private static long sum(AuditReport report, ToLongFunction<StreamAudit> count) {
        return report.streams().stream().mapToLong(count).sum();
    }

    private static List<String> findings(StreamAudit stream) {
        var findings = new ArrayList<String>();
        addLosses(findings, stream);
        addIntervals(findings, "stored twice", stream.duplicated());
        addIntervals(findings, "unexpected, not in the ledger", stream.unexpected());
        addReplicaDifferences(findings, stream);
        addAckFloorRegressions(findings, stream.ackFloorRegressions());
        addRemarks(findings, stream);
        stream.unread()
                .forEach((server, reason) ->
                        findings.add(Messages.format("not read: `%s`: %s", server, Messages.sanitizeSentence(reason))));
        return findings;
    }

    private static void addLosses(List<String> findings, StreamAudit stream) {
        stream.lost().forEach((position, lost) -> addIntervals(findings, "lost, " + position.title(), lost));
        if (stream.lostMessages() > 0) {
            findings.add(Messages.format("""
                    RPO: %s messages, %s (from the sending of the first lost message to the ack of the last)
                    """, stream.lostMessages(), Messages.formatSeconds(stream.rpoNanos())));
        }
        stream.lostButHeld()
                .forEach((server, count) ->
                        findings.add(Messages.format("`%s` still has %s of the lost messages", server, count)));
    }

    private static void addReplicaDifferences(List<String> findings, StreamAudit stream) {
        for (Divergence divergence : stream.divergences()) {
            String first = "the leader has " + Messages.sanitize(divergence.atLeader()) + ", it has "
                    + Messages.sanitize(divergence.atServer());
            findings.add(Messages.format(
                    "`%s` has diverged from the leader `%s` at %s sequences; the first is %s: %s",
                    divergence.server(), stream.leader(), divergence.sequences(), divergence.firstSequence(), first));
        }
        stream.behind()
                .forEach((server, count) ->
                        findings.add(Messages.format("`%s` is behind by %s messages", server, count)));
    }

    private static void addAckFloorRegressions(List<String> findings, List<AckFloorRegression> regressions) {
        List<AckFloorRegression> temporary = regressions.stream()
                .filter(regression -> !regression.isLasting())
                .toList();
        if (!temporary.isEmpty()) {
            AckFloorRegression first = temporary.get(0);
            findings.add(Messages.format(
                    "the ack floor of `%s` went back for a while (%s times, first from %s to %s at %s)",
                    first.consumer(),
                    temporary.size(),
                    first.highest(),
                    first.found(),
                    Messages.formatSeconds(first.at())));
        }
        for (AckFloorRegression regression : regressions) {
            if (regression.isLasting()) {
                findings.add(Messages.format(
                        "the ack floor of `%s` went back from %s to %s",
                        regression.consumer(), regression.highest(), regression.found()));
            }
        }
    }

    /** Adds the counts that explain missing or extra messages without being violations. */
    private static void addRemarks(List<String> findings, StreamAudit stream) {
        StreamAudit.Counts counts = stream.counts();
        if (counts.refused() > 0) {
            findings.add(Messages.format("%s [message|messages] refused at every attempt", counts.refused()));
        }
        if (counts.overwritten() > 0) {
            findings.add(Messages.format("%s were replaced by later values of their keys", counts.overwritten()));
        }
        if (counts.undetermined() > 0) {
            String cause = stream.stream().hasLimits()
                    ? "limits of the stream (age, count or bytes) or a later consumer may have removed them"
                    : "a consumer may have removed them after the end of the ledger";
            findings.add(Messages.format(
                    "it is unknown whether %s acknowledged messages are lost: %s", counts.undetermined(), cause));
        }
        if (counts.beyondLedger() > 0) {
            findings.add(Messages.format("%s were sent after the end of the ledger", counts.beyondLedger()));
        }
        if (counts.foreign() > 0) {
            findings.add(Messages.format("%s messages are from another sender", counts.foreign()));
        }
    }

    private static void addIntervals(List<String> findings, String label, Intervals messages) {
        if (messages.messages() == 0) {
            return;
        }
        List<Interval> intervals = messages.list();
        String listed =
                intervals.stream().limit(MAX_LISTED).map(Interval::toString).collect(Collectors.joining(", "));
        String more = intervals.size() > MAX_LISTED || messages.omitted() > 0 ? " and more" : "";
        findings.add(Messages.format(
                "%s: %s: %s%s", label, Messages.formatCount(messages.messages(), "message"), listed, more));
    }

    /** Lists the number of messages on each replica that was read. */
    private static String describeReplicas(StreamAudit stream) {
        var replicas = new StringJoiner("; ").setEmptyValue("no copy was read");
        stream.messagesByServer()
                .forEach((server, count) -> replicas.add(
                        Messages.sanitize(server) + (server.equals(stream.leader()) ? ", leader: " : ": ") + count));
        return replicas.toString();
    }
}

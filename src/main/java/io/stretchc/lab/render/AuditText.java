package io.stretchc.lab.render;

import io.stretchc.lab.ledger.AckFloorRegression;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.Divergence;
import io.stretchc.lab.ledger.Interval;
import io.stretchc.lab.ledger.Intervals;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.StreamAudit;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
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
        text.addLine("%s", describeVerdict(report));
        if (report.isLoadAbsent()) {
            text.addLine(
                    "No stream has any message of run `%s`. Check that this is the right cluster and account.",
                    report.header().run());
        }
        if (!report.ledgerComplete()) {
            String within = report.ledgerTorn() ? " in the middle of a line" : "";
            text.addLine("The ledger is truncated%s. Messages published after that are not audited.", within);
        }
        text.add("\n" + table(report, screen));
        for (StreamAudit stream : report.streams()) {
            List<String> findings = findings(stream);
            if (!findings.isEmpty()) {
                text.add("\n" + label(report, stream) + "\n  " + describeReplicas(stream) + "\n");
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
                    "At %s, publishers in site `%s` connected to server `%s` in another site.",
                    Messages.formatSeconds(connection.at()), connection.site(), connection.server());
        }
        return screen.wrapLines(text.toString());
    }

    private static String table(AuditReport report, Screen screen) {
        TextTable table = screen.newTable()
                .addRow(
                        "STREAM",
                        "SENT",
                        "ACKED",
                        "FOUND",
                        "LOST",
                        "DUPS",
                        "FOUND UNACKED",
                        "UNKNOWN",
                        "REJECTED",
                        "OUTAGE");
        for (StreamAudit stream : report.streams()) {
            StreamAudit.Counts counts = stream.counts();
            table.addRow(
                    label(report, stream),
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

    private static String label(AuditReport report, StreamAudit stream) {
        return Messages.sanitize(
                StreamPath.of(report.header().account(), stream.stream().name()));
    }

    private static String describeVerdict(AuditReport report) {
        return switch (report.verdict()) {
            case PASSED ->
                report.undeterminedMessages() > 0
                        ? Messages.format(
                                "PASS: no message loss found; %s acknowledged [message|messages] could not be checked.",
                                report.undeterminedMessages())
                        : "PASS: no acknowledged messages were lost.";
            case INCONCLUSIVE -> "INCONCLUSIVE: no message loss found, but some streams could not be read.";
            case VIOLATED ->
                report.lostMessages() == 0
                        ? "FAIL: " + describeViolations(report) + ". No acknowledged messages were lost."
                        : Messages.format(
                                "FAIL: %s acknowledged [message was|messages were] lost.", report.lostMessages());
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
            parts.add(Messages.format("%s duplicated [message|messages]", duplicated));
        }
        if (diverged > 0) {
            parts.add(Messages.format("%s diverged [replica|replicas]", diverged));
        }
        if (regressions > 0) {
            parts.add(Messages.format("%s ack floor [regression|regressions]", regressions));
        }
        if (unexpected > 0) {
            parts.add(Messages.format("%s unexpected [message|messages]", unexpected));
        }
        return parts.toString();
    }

    private static long sum(AuditReport report, ToLongFunction<StreamAudit> count) {
        return report.streams().stream().mapToLong(count).sum();
    }

    private static List<String> findings(StreamAudit stream) {
        var findings = new ArrayList<String>();
        addLosses(findings, stream);
        addIntervals(findings, "Duplicated", stream.duplicated());
        addIntervals(findings, "Not in the ledger", stream.unexpected());
        addReplicaDifferences(findings, stream);
        addAckFloorRegressions(findings, stream.ackFloorRegressions());
        addRemarks(findings, stream);
        stream.unread()
                .forEach((server, reason) -> findings.add(
                        Messages.format("Could not read `%s`: %s", server, Messages.sanitizeSentence(reason))));
        return findings;
    }

    private static void addLosses(List<String> findings, StreamAudit stream) {
        stream.lost().forEach((position, lost) -> addIntervals(findings, "Lost " + position.title(), lost));
        if (stream.lostMessages() > 0) {
            findings.add(Messages.format(
                    "RPO: %s, %s [message|messages]",
                    Messages.formatSeconds(stream.rpoNanos()), stream.lostMessages()));
        }
        stream.lostButHeld()
                .forEach((server, count) ->
                        findings.add(Messages.format("Replica `%s` still has %s of the lost messages", server, count)));
    }

    private static void addReplicaDifferences(List<String> findings, StreamAudit stream) {
        for (Divergence divergence : stream.divergences()) {
            findings.add(Messages.format(
                    "Replica `%s` differs from leader `%s` at %s [sequence|sequences], first at %s"
                            + " (leader: %s, replica: %s)",
                    divergence.server(),
                    stream.leader(),
                    divergence.sequences(),
                    divergence.firstSequence(),
                    Messages.sanitize(divergence.atLeader()),
                    Messages.sanitize(divergence.atServer())));
        }
        stream.behind()
                .forEach((server, count) ->
                        findings.add(Messages.format("Replica `%s` lags by %s [message|messages]", server, count)));
    }

    private static void addAckFloorRegressions(List<String> findings, List<AckFloorRegression> regressions) {
        List<AckFloorRegression> temporary = regressions.stream()
                .filter(regression -> !regression.isLasting())
                .toList();
        if (!temporary.isEmpty()) {
            AckFloorRegression first = temporary.get(0);
            findings.add(Messages.format(
                    "The ack floor of consumer `%s` moved backwards temporarily (%s [time|times], first"
                            + " from %s to %s at %s)",
                    first.consumer(),
                    temporary.size(),
                    first.highest(),
                    first.found(),
                    Messages.formatSeconds(first.at())));
        }
        for (AckFloorRegression regression : regressions) {
            if (regression.isLasting()) {
                findings.add(Messages.format(
                        "The ack floor of consumer `%s` moved backwards from %s to %s",
                        regression.consumer(), regression.highest(), regression.found()));
            }
        }
    }

    /** Adds the counts that explain missing or extra messages without being violations. */
    private static void addRemarks(List<String> findings, StreamAudit stream) {
        StreamAudit.Counts counts = stream.counts();
        if (counts.refused() > 0) {
            findings.add(Messages.format("%s [message was|messages were] rejected on every attempt", counts.refused()));
        }
        if (counts.overwritten() > 0) {
            findings.add(Messages.format(
                    "%s [value was|values were] overwritten by later writes to the same key", counts.overwritten()));
        }
        if (counts.undetermined() > 0) {
            String cause = stream.stream().hasLimits()
                    ? "a stream limit (age, count or bytes) or a later consumer may have removed them"
                    : "a consumer may have removed them after the ledger ended";
            findings.add(Messages.format(
                    "%s acknowledged [message|messages] could not be checked: %s", counts.undetermined(), cause));
        }
        if (counts.beyondLedger() > 0) {
            findings.add(Messages.format(
                    "%s [message was|messages were] published after the ledger ended", counts.beyondLedger()));
        }
        if (counts.foreign() > 0) {
            findings.add(Messages.format("%s [message is|messages are] from another publisher", counts.foreign()));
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
                "%s: %s (%s%s)", label, Messages.formatCount(messages.messages(), "message"), listed, more));
    }

    /** Lists the number of messages on each replica that was read. */
    private static String describeReplicas(StreamAudit stream) {
        var replicas = new StringJoiner(", ", "Messages per replica: ", "").setEmptyValue("No replica could be read");
        stream.messagesByServer()
                .forEach((server, count) -> replicas.add(
                        Messages.sanitize(server) + (server.equals(stream.leader()) ? " (leader): " : ": ") + count));
        return replicas.toString();
    }
}

package io.stretchc.lab.render;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.Divergence;
import io.stretchc.lab.ledger.FloorBack;
import io.stretchc.lab.ledger.Interval;
import io.stretchc.lab.ledger.Intervals;
import io.stretchc.lab.ledger.StreamAudit;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.render.Columns;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders an audit for people: the verdict, a table of the streams, then each finding. */
public final class AuditText {
    private static final int MAX_LISTED = 8;

    private final TextLines text = new TextLines();

    /** What was found in the stream that is looked at. */
    private final TextLines found = new TextLines();

    private AuditText() {}

    /** The text. */
    public static String of(AuditReport report, Screen screen) {
        return screen.lines(new AuditText().render(report, screen));
    }

    private String render(AuditReport report, Screen screen) {
        if (report.isLoadAbsent()) {
            text.line("""
                    No message of the load `%s` is in any of its streams: perhaps this is another cluster or account.
                    """, report.header().run());
        }
        text.line("%s", verdict(report));
        if (!report.ledgerComplete()) {
            String within = report.ledgerTorn() ? ", within its last line" : "";
            text.line("The ledger is cut off%s: messages sent after its last line are not in the figures.", within);
        }
        Columns table = screen.table();
        table.add("stream|sent|acked|read|lost|twice|recovered|unknown|refusals|no ack for".split("\\|", -1));
        for (StreamAudit stream : report.streams()) {
            StreamAudit.Counts counts = stream.counts();
            var cells = new ArrayList<String>();
            cells.add(Messages.plain(stream.stream().name()));
            cells.add(Long.toString(counts.messages()));
            cells.add(Long.toString(counts.acked()));
            long twice = stream.duplicated().messages();
            LongStream.of(counts.ok() + counts.overwritten(), stream.lostMessages(), twice, counts.recovered())
                    .forEach(n -> cells.add(stream.leader() == null ? "?" : Long.toString(n)));
            cells.add(Long.toString(counts.unknown() + counts.undetermined()));
            cells.add(Long.toString(counts.refusals()));
            cells.add(
                    String.format(Locale.ROOT, "%.2f s", stream.longestAckGap().nanos() / 1e9));
            table.add(cells.toArray(String[]::new));
        }
        text.add("\n" + table.text(""));
        for (StreamAudit stream : report.streams()) {
            String findings = findings(stream);
            text.add(
                    findings.isEmpty()
                            ? ""
                            : "\n" + Messages.plain(stream.stream().name()) + " (" + describeReplicas(stream) + ")\n"
                                    + findings);
        }
        var remoteConnections = report.connections().stream()
                .filter(m -> !m.inOwnSite())
                .limit(MAX_LISTED)
                .toList();
        text.add(remoteConnections.isEmpty() ? "" : "\n");
        remoteConnections.forEach(m -> text.line(
                "At %s the writers of `%s` connected to `%s` in another site",
                Messages.seconds(m.at()), m.site(), m.server()));
        return text.toString();
    }

    private static String verdict(AuditReport report) {
        return switch (report.verdict()) {
            case KEPT ->
                report.undeterminedMessages() > 0
                        ? "0 acknowledged messages are known to be lost; the fate of " + report.undeterminedMessages()
                                + " is unknown."
                        : "0 acknowledged messages are lost; every promise was kept.";
            case OPEN -> "0 acknowledged messages are known to be lost, but not every stream could be read.";
            case BROKEN ->
                report.lostMessages() == 0
                        ? "0 acknowledged messages are lost, but a promise was broken: " + describeViolations(report)
                                + "."
                        : Messages.text(
                                "%s acknowledged [message is|messages are] lost; a promise was broken.",
                                report.lostMessages());
        };
    }

    /** The broken promises other than losses. */
    private static String describeViolations(AuditReport report) {
        long twice = sum(report, s -> s.duplicated().messages());
        long diverged = sum(report, s -> s.divergences().size());
        long floors = sum(
                report, s -> s.floorsBack().stream().filter(FloorBack::lasting).count());
        long unexpected = sum(report, s -> s.unexpected().messages());
        return Stream.of(
                        Messages.text("%s [message|messages] stored twice", twice),
                        Messages.text("%s [replica differs from its|replicas differ from their] leader", diverged),
                        Messages.text("%s ack [floor|floors] went back", floors),
                        Messages.text("%s [message|messages] unknown to the ledger", unexpected))
                .filter(p -> !p.startsWith("0 "))
                .collect(Collectors.joining(", "));
    }

    private static long sum(AuditReport report, ToLongFunction<StreamAudit> count) {
        return report.streams().stream().mapToLong(count).sum();
    }

    private String findings(StreamAudit s) {
        found.clear();
        StreamAudit.Counts c = s.counts();
        s.lost().forEach((loss, lost) -> addIntervals("lost, " + JsonResult.word(loss), lost));
        when(s.lostMessages() > 0, """
                RPO: %s messages, %s (from the sending of the first lost message to the ack of the last)
                """, s.lostMessages(), Messages.seconds(s.rpoNanos()));
        s.lostButHeld().forEach((server, n) -> when(n > 0, "`%s` still has %s of the lost messages", server, n));
        addIntervals("stored twice", s.duplicated());
        addIntervals("unexpected, not in the ledger", s.unexpected());
        for (Divergence d : s.divergences()) {
            String first =
                    "the leader has " + Messages.plain(d.atLeader()) + ", it has " + Messages.plain(d.atServer());
            when(true, """
                    `%s` has diverged from the leader `%s` at %s sequences; the first is %s: %s
                    """, d.server(), s.leader(), d.sequences(), d.firstSequence(), first);
        }
        s.behind().forEach((server, n) -> when(true, "`%s` is behind by %s messages", server, n));
        List<FloorBack> dips = s.floorsBack().stream().filter(f -> !f.lasting()).toList();
        dips.stream()
                .limit(1)
                .forEach(f ->
                        when(true, """
                the ack floor of `%s` went back for a while (%s times, first from %s to %s at %s)
                """, f.consumer(), dips.size(), f.highest(), f.found(), Messages.seconds(f.at())));
        s.floorsBack().stream()
                .filter(FloorBack::lasting)
                .forEach(f -> when(
                        true, "the ack floor of `%s` went back from %s to %s", f.consumer(), f.highest(), f.found()));
        when(c.refused() > 0, "%s [message|messages] refused at every attempt", c.refused());
        when(c.overwritten() > 0, "%s were replaced by later values of their keys", c.overwritten());
        String removed = s.stream().hasLimits()
                ? "limits of the stream (age, count or bytes) or a later consumer may have removed them"
                : "a consumer may have removed them after the end of the ledger";
        when(
                c.undetermined() > 0,
                "it is unknown whether %s acknowledged messages are lost: %s",
                c.undetermined(),
                removed);
        when(c.beyondLedger() > 0, "%s were sent after the end of the ledger", c.beyondLedger());
        when(c.foreign() > 0, "%s messages are from another sender", c.foreign());
        s.unread().forEach((server, why) -> when(true, "not read: `%s`: %s", server, Messages.sentence(why)));
        return found.toString();
    }

    @FormatMethod
    private void when(boolean so, @FormatString String line, @Nullable Object... values) {
        if (so) {
            found.add("  " + Messages.text(line, values) + "\n");
        }
    }

    private void addIntervals(String what, Intervals messages) {
        List<Interval> list = messages.list();
        String shown = list.stream().limit(MAX_LISTED).map(Object::toString).collect(Collectors.joining(", "));
        String more = list.size() > MAX_LISTED || messages.omitted() > 0 ? " and more" : "";
        when(
                messages.messages() > 0,
                "%s: %s: %s%s",
                what,
                Messages.count(messages.messages(), "message"),
                shown,
                more);
    }

    private static String describeReplicas(StreamAudit stream) {
        String replicas = stream.messagesByServer().entrySet().stream()
                .map(e -> Messages.plain(e.getKey())
                        + (e.getKey().equals(stream.leader()) ? ", leader: " : ": ")
                        + e.getValue())
                .collect(Collectors.joining("; "));
        return replicas.isEmpty() ? "no copy was read" : replicas;
    }
}

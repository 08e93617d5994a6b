package io.stretchc.drill.render;

import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.Rpo;
import io.stretchc.drill.report.Rto;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import io.stretchc.render.TextTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Renders a drill for a terminal, and many drills as a table. */
public final class DrillText {
    private DrillText() {}

    public static String of(DrillReport report, Screen screen) {
        var text = new TextLines();
        String subtitle = Messages.escapeControls(report.subtitle());
        String outcome = report.outcome().title();
        text.addLine(
                "%s, nats-server %s, %s %s: %s.",
                Messages.escapeControls(report.cluster()), report.version(), report.scenario(), subtitle, outcome);
        report.failures().forEach(f -> text.add(screen.wrapParagraph("  ! ", "    ", Messages.escapeControls(f))));
        var columns = screen.newTable().addRow("technique", report.technique().isEmpty() ? "none" : report.technique());
        Rto rto = report.rto();
        if (rto != null) {
            String qualifier = rto.allStreamsRecovered() ? "" : "more than ";
            columns.addRow(
                    "RTO",
                    qualifier + Messages.formatSeconds(rto.total()) + " until every stream accepted messages again");
            columns.addRow(
                    "",
                    "detection " + Messages.formatSeconds(rto.detection()) + ", plan "
                            + Messages.formatSeconds(rto.planning())
                            + ", meta leader " + Messages.formatSeconds(rto.metaElection()) + ", streams "
                            + Messages.formatSeconds(rto.streamRecovery()));
            columns.addRow("healthy again", Messages.formatSeconds(rto.fullReplication()) + " after the loss");
        }
        Rpo rpo = report.rpo();
        if (rpo != null) {
            columns.addRow("RPO", describeRpo(rpo));
        }
        report.appliedPlans().forEach(a -> columns.addRow("apply " + a.scenario(), describeApply(a)));
        text.add(columns.render("  "));
        for (StreamTimeline stream : report.streams()) {
            String name = Messages.escapeControls(stream.name());
            text.addLine(
                    "  %s: %s acknowledged, longest without an ack %s", name, stream.acked(), describeOutage(stream));
        }
        return screen.wrapLines(text.toString());
    }

    /** Renders a table with one row for each drill, followed by their failures. */
    public static String table(List<DrillReport> reports, Screen screen) {
        TextTable table = screen.newTable();
        table.addRow(
                "version",
                "scenario",
                "technique",
                "outcome",
                "detect",
                "plan",
                "meta",
                "streams",
                "RTO",
                "whole",
                "lost",
                "added");
        for (DrillReport report : reports) {
            var cells = new ArrayList<>(List.of(report.version(), report.scenario()));
            cells.add(report.technique().isEmpty() ? "-" : report.technique());
            cells.add(report.outcome().title());
            Rto rto = report.rto();
            if (rto == null) {
                cells.addAll(Collections.nCopies(6, "-"));
            } else {
                Stream.of(
                                rto.detection(),
                                rto.planning(),
                                rto.metaElection(),
                                rto.streamRecovery(),
                                rto.total(),
                                rto.fullReplication())
                        .forEach(t -> cells.add(Messages.formatSeconds(t)));
            }
            cells.add(report.rpo() == null ? "-" : String.valueOf(report.rpo().lost()));
            long addedMillis = report.appliedPlans().isEmpty()
                    ? AppliedPlan.UNKNOWN
                    : report.appliedPlans().get(0).addedMillis();
            cells.add(addedMillis < 0 ? "-" : addedMillis + " ms");
            table.addRow(cells.toArray(String[]::new));
        }
        var text = new StringBuilder(table.render(""));
        for (DrillReport report : reports) {
            String drill = report.version() + " " + report.scenario() + ": ";
            report.failures()
                    .forEach(
                            f -> text.append(screen.wrapParagraph("  ! ", "    ", drill + Messages.escapeControls(f))));
        }
        return text.toString();
    }

    private static String describeRpo(Rpo rpo) {
        if (rpo.lost() == 0) {
            return "0 messages lost";
        }
        return Messages.format(
                "%s messages lost, %s; survivors held or acknowledged %s of them",
                rpo.lost(), Messages.formatSeconds(Math.round(rpo.seconds() * 1e9)), rpo.lostUnexpectedly());
    }

    static String describeApply(AppliedPlan apply) {
        return Messages.formatSeconds(apply.millis() * 1_000_000) + " in "
                + apply.steps().size() + " steps"
                + (apply.isOverheadKnown() ? "; stretchc added " + apply.addedMillis() + " ms" : "")
                + (apply.kills() == 0 ? "" : ", killed " + apply.kills() + " times")
                + (apply.attempts() < 2 ? "" : ", in " + apply.attempts() + " tries");
    }

    static String describeOutage(StreamTimeline stream) {
        return Messages.formatSeconds(stream.longestOutage().nanos())
                + (stream.longestOutage().ended() ? "" : ", until the end");
    }
}

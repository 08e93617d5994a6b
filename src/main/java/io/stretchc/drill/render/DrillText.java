package io.stretchc.drill.render;

import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.Rpo;
import io.stretchc.drill.report.Rto;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.language.diag.Messages;
import io.stretchc.render.Columns;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Renders a drill for a terminal, and many drills as a table. */
public final class DrillText {
    private DrillText() {}

    public static String of(DrillReport report, Screen screen) {
        var text = new TextLines();
        String subtitle = Messages.shown(report.subtitle());
        String outcome = report.outcome().title();
        text.line(
                "%s, nats-server %s, %s %s: %s.",
                Messages.shown(report.cluster()), report.version(), report.scenario(), subtitle, outcome);
        report.failures().forEach(f -> text.add(screen.paragraph("  ! ", "    ", Messages.shown(f))));
        var columns = screen.table().add("technique", report.technique().isEmpty() ? "none" : report.technique());
        Rto rto = report.rto();
        if (rto != null) {
            String qualifier = rto.allStreamsRecovered() ? "" : "more than ";
            columns.add(
                    "RTO", qualifier + Messages.seconds(rto.total()) + " until every stream accepted messages again");
            columns.add(
                    "",
                    "detection " + Messages.seconds(rto.detection()) + ", plan " + Messages.seconds(rto.planning())
                            + ", meta leader " + Messages.seconds(rto.metaElection()) + ", streams "
                            + Messages.seconds(rto.streamRecovery()));
            columns.add("healthy again", Messages.seconds(rto.fullReplication()) + " after the loss");
        }
        Rpo rpo = report.rpo();
        if (rpo != null) {
            columns.add("RPO", describeRpo(rpo));
        }
        report.appliedPlans().forEach(a -> columns.add("apply " + a.scenario(), describeApply(a)));
        text.add(columns.text("  "));
        for (StreamTimeline stream : report.streams()) {
            String name = Messages.shown(stream.name());
            text.line("  %s: %s acknowledged, longest without an ack %s", name, stream.acked(), describeOutage(stream));
        }
        return screen.lines(text.toString());
    }

    /** Renders a table with one row for each drill, followed by their failures. */
    public static String table(List<DrillReport> reports, Screen screen) {
        Columns table = screen.table();
        table.add(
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
                        .forEach(t -> cells.add(Messages.seconds(t)));
            }
            cells.add(report.rpo() == null ? "-" : String.valueOf(report.rpo().lost()));
            long addedMillis = report.appliedPlans().isEmpty()
                    ? AppliedPlan.UNKNOWN
                    : report.appliedPlans().get(0).addedMillis();
            cells.add(addedMillis < 0 ? "-" : addedMillis + " ms");
            table.add(cells.toArray(String[]::new));
        }
        var text = new StringBuilder(table.text(""));
        for (DrillReport report : reports) {
            String drill = report.version() + " " + report.scenario() + ": ";
            report.failures().forEach(f -> text.append(screen.paragraph("  ! ", "    ", drill + Messages.shown(f))));
        }
        return text.toString();
    }

    private static String describeRpo(Rpo rpo) {
        if (rpo.lost() == 0) {
            return "0 messages lost";
        }
        return Messages.text(
                "%s messages lost, %s; survivors held or acknowledged %s of them",
                rpo.lost(), Messages.seconds(Math.round(rpo.seconds() * 1e9)), rpo.lostUnexpectedly());
    }

    static String describeApply(AppliedPlan apply) {
        return Messages.seconds(apply.millis() * 1_000_000) + " in "
                + apply.steps().size() + " steps"
                + (apply.isOverheadKnown() ? "; stretchc added " + apply.addedMillis() + " ms" : "")
                + (apply.kills() == 0 ? "" : ", killed " + apply.kills() + " times")
                + (apply.attempts() < 2 ? "" : ", in " + apply.attempts() + " tries");
    }

    static String describeOutage(StreamTimeline stream) {
        return Messages.seconds(stream.longestOutage().nanos())
                + (stream.longestOutage().ended() ? "" : ", until the end");
    }
}

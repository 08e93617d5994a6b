package io.stretchc.drill.render;

import io.stretchc.drill.report.Applied;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.Rpo;
import io.stretchc.drill.report.Rto;
import io.stretchc.lab.ledger.StreamView;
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

    /** One drill. */
    public static String of(DrillReport r, Screen screen) {
        var text = new TextLines();
        String about = Messages.shown(r.about());
        String outcome = r.outcome().title();
        text.line(
                "%s, nats-server %s, %s %s: %s.",
                Messages.shown(r.cluster()), r.version(), r.scenario(), about, outcome);
        r.faults().forEach(f -> text.add(screen.paragraph("  ! ", "    ", Messages.shown(f))));
        var columns = screen.table().add("technique", r.technique().isEmpty() ? "none" : r.technique());
        Rto rto = r.rto();
        if (rto != null) {
            String more = rto.ended() ? "" : "more than ";
            columns.add("RTO", more + Messages.seconds(rto.total()) + " until every stream accepted messages again");
            columns.add(
                    "",
                    "detection " + Messages.seconds(rto.detection()) + ", plan " + Messages.seconds(rto.decision())
                            + ", meta leader " + Messages.seconds(rto.meta()) + ", streams "
                            + Messages.seconds(rto.streams()));
            columns.add("healthy again", Messages.seconds(rto.whole()) + " after the loss");
        }
        if (r.rpo() != null) {
            columns.add("RPO", lost(r));
        }
        r.applied().forEach(a -> columns.add("apply " + a.scenario(), applied(a)));
        text.add(columns.text("  "));
        for (StreamView s : r.streams()) {
            String name = Messages.shown(s.name());
            text.line("  %s: %s acknowledged, longest without an ack %s", name, s.acked(), outage(s));
        }
        return screen.lines(text.toString());
    }

    /** Many drills, one line each. */
    public static String table(List<DrillReport> reports, Screen screen) {
        Columns table = screen.table();
        table.add("version scenario technique outcome detect plan meta streams RTO whole lost added".split(" "));
        for (DrillReport r : reports) {
            var cells = new ArrayList<>(List.of(r.version(), r.scenario()));
            cells.add(r.technique().isEmpty() ? "-" : r.technique());
            cells.add(r.outcome().title());
            Rto rto = r.rto();
            if (rto == null) {
                cells.addAll(Collections.nCopies(6, "-"));
            } else {
                Stream.of(rto.detection(), rto.decision(), rto.meta(), rto.streams(), rto.total(), rto.whole())
                        .forEach(t -> cells.add(Messages.seconds(t)));
            }
            cells.add(r.rpo() == null ? "-" : String.valueOf(r.rpo().lost()));
            long added = r.applied().isEmpty() ? -1 : r.applied().get(0).addedMillis();
            cells.add(added < 0 ? "-" : added + " ms");
            table.add(cells.toArray(String[]::new));
        }
        var text = new StringBuilder(table.text(""));
        for (DrillReport r : reports) {
            String drill = r.version() + " " + r.scenario() + ": ";
            r.faults().forEach(f -> text.append(screen.paragraph("  ! ", "    ", drill + Messages.shown(f))));
        }
        return text.toString();
    }

    static String lost(DrillReport r) {
        Rpo rpo = r.rpo();
        return rpo == null
                ? "unknown"
                : rpo.lost() == 0
                        ? "0 messages lost"
                        : Messages.text(
                                "%s messages lost, %s; survivors held or acknowledged %s of them",
                                rpo.lost(), Messages.seconds(Math.round(rpo.seconds() * 1e9)), rpo.promised());
    }

    static String applied(Applied a) {
        return Messages.seconds(a.millis() * 1_000_000) + " in " + a.steps().size() + " steps"
                + (a.addedMillis() < 0 ? "" : "; stretchc added " + a.addedMillis() + " ms")
                + (a.kills() == 0 ? "" : ", killed " + a.kills() + " times")
                + (a.tries() < 2 ? "" : ", in " + a.tries() + " tries");
    }

    /** The longest time without an ack. */
    static String outage(StreamView s) {
        return Messages.seconds(s.outage().nanos()) + (s.outage().ended() ? "" : ", until the end");
    }
}

package io.stretchc.drill.render;

import io.stretchc.drill.report.ApplicationResult;
import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.Rpo;
import io.stretchc.drill.report.Rto;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.render.Screen;
import io.stretchc.render.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a drill for a terminal, and many drills as a table. All times are in seconds. */
public final class DrillText {
    private static final String NOT_APPLICABLE = "-";

    private DrillText() {}

    /** Renders the outcome, the RTO and the RPO, then the details and the failures. */
    public static String of(DrillReport report, Screen screen) {
        String headline = "Drill " + report.outcome().title() + ": " + Messages.escapeControls(report.subtitle());
        return Stream.of(
                        screen.wrapLines(headline + "\n"),
                        objectives(report, screen),
                        details(report, screen),
                        streams(report, screen),
                        applications(report, screen),
                        failures("", report, screen))
                .filter(section -> !section.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private static String objectives(DrillReport report, Screen screen) {
        if (report.tenants() != null) {
            return TenantTables.text(report.tenants(), screen);
        }
        if (!report.operations().isEmpty()) {
            return OperationTable.text(report.operations(), screen);
        }
        TextTable table = screen.newTable();
        Rto rto = report.rto();
        if (rto != null) {
            table.addRow("RTO", formatRto(rto), explainRto(rto));
        }
        return table.addRow("RPO", formatRpo(report), explainRpo(report)).render("");
    }

    private static String details(DrillReport report, Screen screen) {
        TextTable table = screen.newTable();
        table.addRow("Scenario:", report.scenario());
        table.addRow("Cluster:", Messages.escapeControls(report.cluster()) + " (nats-server " + report.version() + ")");
        if (report.tenants() != null) {
            table.addRow("Workload:", TenantTables.summarize(report.tenants()).workload());
        }
        if (!report.technique().isEmpty()) {
            table.addRow("Quorum technique:", report.technique());
        }
        Rto rto = report.rto();
        if (rto != null) {
            table.addRow("RTO breakdown:", describePhases(rto));
        }
        if (rto != null && report.outcome().isSuccess()) {
            table.addRow("Fully replicated:", Messages.formatSeconds(rto.fullReplication()) + " after the failure");
        }
        report.appliedPlans().forEach(plan -> table.addRow("Plan " + plan.scenario() + ":", describeApply(plan)));
        return table.render("");
    }

    private static String describePhases(Rto rto) {
        return Messages.format(
                "detection %s, plan %s, election %s, streams %s",
                Messages.formatSeconds(rto.detection()),
                Messages.formatSeconds(rto.planning()),
                Messages.formatSeconds(rto.metaElection()),
                Messages.formatSeconds(rto.streamRecovery()));
    }

    private static String streams(DrillReport report, Screen screen) {
        if (report.streams().isEmpty()) {
            return "";
        }
        TextTable table = screen.newTable().addRow("STREAM", "ACKED", "LONGEST WRITE OUTAGE");
        for (StreamTimeline stream : report.streams()) {
            table.addRow(
                    Messages.escapeControls(StreamPath.of(report.account(), stream.name())),
                    Messages.formatNumber(stream.acked()),
                    describeOutage(stream));
        }
        return table.render("");
    }

    private static String applications(DrillReport report, Screen screen) {
        if (report.applications().isEmpty()) {
            return "";
        }
        TextTable table = screen.newTable().addRow("APPLICATION", "STARTED", "FAILED TO START", "LONGEST OUTAGE");
        for (ApplicationResult application : report.applications()) {
            table.addRow(
                    application.name(),
                    Messages.formatNumber(application.succeeded()),
                    Messages.formatNumber(application.failed()),
                    application.longestOutageSeconds() + " s");
        }
        return table.render("");
    }

    /** Renders each failure, with the command output that belongs to it indented below. */
    private static String failures(String prefix, DrillReport report, Screen screen) {
        var text = new StringBuilder();
        for (String failure : report.failures()) {
            text.append("FAIL: ")
                    .append(prefix)
                    .append(failure.lines().map(Messages::escapeControls).collect(Collectors.joining("\n    ")))
                    .append('\n');
        }
        return screen.wrapLines(text.toString());
    }

    /** Renders a table with one row for each drill, followed by their failures. */
    public static String table(List<DrillReport> reports, Screen screen) {
        TextTable table = screen.newTable()
                .addRow("VERSION", "SCENARIO", "RESULT", "RTO", "RPO", "LOST", "FULLY REPLICATED", "TECHNIQUE");
        var failures = new ArrayList<String>();
        for (DrillReport report : reports) {
            Rto rto = report.rto();
            Rpo rpo = report.rpo();
            table.addRow(
                    report.version(),
                    report.scenario(),
                    report.outcome().title(),
                    rto == null
                            ? OperationTable.longestRto(report.operations()).orElse(NOT_APPLICABLE)
                            : formatRto(rto),
                    report.tenants() == null ? formatRpo(report) : NOT_APPLICABLE,
                    rpo == null ? NOT_APPLICABLE : Messages.formatNumber(rpo.lost()),
                    rto == null || !report.outcome().isSuccess()
                            ? NOT_APPLICABLE
                            : Messages.formatSeconds(rto.fullReplication()),
                    report.technique().isEmpty() ? NOT_APPLICABLE : report.technique());
            if (!report.failures().isEmpty()) {
                failures.add("\n" + failures(report.scenario() + " on " + report.version() + ": ", report, screen));
            }
        }
        return table.render("") + String.join("", failures);
    }

    static String formatRto(Rto rto) {
        return (rto.allStreamsRecovered() ? "" : "over ") + Messages.formatSeconds(rto.total());
    }

    static String explainRto(Rto rto) {
        return rto.allStreamsRecovered()
                ? "from the failure until all streams accepted writes again"
                : "some streams still rejected writes when the drill ended";
    }

    static String formatRpo(DrillReport report) {
        Rpo rpo = report.rpo();
        return rpo == null ? "unknown" : Messages.formatSeconds(Math.round(rpo.seconds() * 1e9));
    }

    static String explainRpo(DrillReport report) {
        Rpo rpo = report.rpo();
        if (rpo == null) {
            return "the drill stopped before the audit";
        }
        String lost = Messages.formatNumber(rpo.lost()) + " of " + Messages.formatNumber(report.acknowledgedMessages())
                + " acknowledged messages lost";
        if (rpo.lostUnexpectedly() > 0) {
            return lost + ", " + Messages.formatNumber(rpo.lostUnexpectedly()) + " unexpectedly";
        }
        return rpo.lost() == 0 ? lost : lost + "; no surviving replica had them";
    }

    static String describeApply(AppliedPlan apply) {
        return Messages.formatCount(apply.steps().size(), "step") + " in " + formatMillis(apply.millis())
                + (apply.isOverheadKnown() ? " (stretchc overhead " + formatMillis(apply.addedMillis()) + ")" : "")
                + (apply.kills() == 0 ? "" : ", " + Messages.formatCount(apply.kills(), "interruption"));
    }

    static String describeOutage(StreamTimeline stream) {
        return Messages.formatSeconds(stream.longestOutage().nanos())
                + (stream.longestOutage().ended() ? "" : " (until the end of the drill)");
    }

    private static String formatMillis(long millis) {
        return Messages.formatSeconds(Duration.ofMillis(millis).toNanos());
    }
}

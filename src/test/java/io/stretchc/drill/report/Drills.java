package io.stretchc.drill.report;

import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.ClientView;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerException;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerIndex;
import io.stretchc.lab.ledger.MirroredAudit;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Entry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Builds ledgers, audits and reports of fictitious drills. */
public final class Drills {
    public static final long SECOND = 1_000_000_000L;

    private Drills() {}

    /** Creates an empty ledger for the streams A and B, with the writers {@code a} and {@code b}. */
    public static ClientView load() {
        var header = new LedgerHeader(
                "r",
                Instant.EPOCH,
                "APP",
                "",
                List.of(
                        new LedgerHeader.Stream("A", StreamKind.LOG, 3, 0, null, false),
                        new LedgerHeader.Stream("B", StreamKind.LOG, 3, 0, null, false)),
                List.of(new LedgerHeader.Writer("a", "us", "A"), new LedgerHeader.Writer("b", "us", "B")));
        try {
            return new ClientView(new LedgerIndex(header));
        } catch (LedgerException e) {
            throw new AssertionError(e);
        }
    }

    /** Adds an attempt, and its outcome at the same time. */
    static void add(ClientView view, LedgerEntry.Sent entry) {
        try {
            view.ledger().add(new LedgerEntry.Attempt(entry.at(), entry.writer(), entry.counter()));
            view.ledger().add(entry);
        } catch (LedgerException e) {
            throw new AssertionError(e);
        }
    }

    /** Adds acks of a writer at the given seconds, with counters and sequences from 1. */
    public static ClientView acked(ClientView view, String writer, double... seconds) {
        for (int i = 0; i < seconds.length; i++) {
            add(
                    view,
                    new LedgerEntry.Ack(
                            at(seconds[i]), writer, i + 1, writer.toUpperCase(java.util.Locale.ROOT), i + 1, false));
        }
        return view;
    }

    /** Creates an audit in which stream A has lost messages, of which only one interval is listed. */
    static AuditOutput audit(long lost, String named, double seconds, AuditOutput.Floor... floors) {
        var none = new AuditOutput.Messages(0, List.of());
        var lostMessages =
                new AuditOutput.Lost(lost, none, new AuditOutput.Messages(lost, List.of(named)), none, seconds);
        return new AuditOutput(
                AuditReport.Verdict.VIOLATED,
                List.of(new AuditOutput.Stream("A", lostMessages, none, none, List.of(), List.of(floors))));
    }

    public static long at(double seconds) {
        return (long) (seconds * SECOND);
    }

    /** Creates a report that uses every field, with the given text in all names that a user can choose. */
    public static DrillReport report(DrillReport.Outcome outcome, String text) {
        ClientView view = load();
        for (int i = 0; i < 400; i++) {
            double at = 0.1 * i;
            if (at < 10 || at > 24) {
                add(view, new LedgerEntry.Ack(at(at), "a", i + 1, "A", i + 1, false));
            } else {
                add(view, new LedgerEntry.Refused(at(at), "a", i + 1, "503"));
            }
            add(view, new LedgerEntry.Ack(at(at), "b", i + 1, "B", i + 1, false));
        }
        List<Milestone> marks = List.of(
                new Milestone(Milestone.Kind.KILLED, at(10)),
                new Milestone(Milestone.Kind.DETECTED, at(12.5)),
                new Milestone(Milestone.Kind.PLANNED, at(13)),
                new Milestone(Milestone.Kind.META_LEADER_ELECTED, at(20)),
                new Milestone(Milestone.Kind.APPLIED, at(26)),
                new Milestone(Milestone.Kind.FAILBACK_PLANNED, at(29)),
                new Milestone(Milestone.Kind.FAILBACK_APPLIED, at(36)),
                new Milestone(Milestone.Kind.VERIFIED, at(37)),
                new Milestone(Milestone.Kind.LOAD_ENDED, at(40)));
        var streams = new ArrayList<>(view.streams(at(10), at(26)));
        streams.add(new StreamTimeline(
                text,
                5,
                streams.get(0).acksPerSecond(),
                streams.get(0).failuresPerSecond(),
                streams.get(0).longestOutage(),
                streams.get(0).recoveredAt()));
        var held = new TreeMap<String, Long>();
        held.put("A", 90L);
        AuditOutput audit = audit(9, "a:92-100", 0.9);
        return new DrillReport(
                "recover",
                text,
                "APP",
                "2.10.27",
                "arbiter",
                "permanent loss of site us",
                "2026-01-01T00:00:00Z",
                true,
                20,
                3,
                outcome,
                outcome.isSuccess() ? List.of() : List.of("What went wrong: " + text + "\nthe end of the output"),
                Rto.of(marks, streams).orElseThrow(),
                Rpo.of(audit, view, List.of(new Rpo.SurvivingData(held, at(10)))),
                marks,
                List.of(new AppliedPlan(
                        "recover",
                        13_000,
                        420,
                        3,
                        List.of(
                                new AppliedPlan.StepTime("census", 210, Entry.How.CALLED),
                                new AppliedPlan.StepTime("await-leader", 6300, Entry.How.HELD)))),
                List.of(
                        new DrillStage(
                                "lab",
                                List.of("stretchc", "lab", "up", "topologies/stretch.yaml"),
                                0,
                                true,
                                at(2),
                                List.of("ready")),
                        new DrillStage("detection", List.of(), 0, true, at(2.5), List.of()),
                        new DrillStage(
                                "plan recover",
                                List.of("stretchc", "plan", "recover", "--lost", "us", text),
                                outcome.isSuccess() ? 0 : 4,
                                outcome.isSuccess(),
                                at(0.5),
                                List.of(text))),
                streams,
                List.of(new ApplicationResult("readers", 1200, 9, 18), new ApplicationResult("jobs", 5, 2, 20)),
                null,
                List.of());
    }

    /** Returns the report of a drill with tenants, one of whose streams has the given name. */
    public static DrillReport reportWithTenants(String stream) {
        List<TenantReport.Unavailable> lost =
                List.of(new TenantReport.Unavailable(UnavailabilityCause.NO_REPLICA, List.of(stream)));
        List<TenantReport.Step> steps = List.of(
                new TenantReport.Step(TenantReport.Event.CREATED, "", 30, List.of()),
                new TenantReport.Step(TenantReport.Event.LOST, "us", 29, lost),
                new TenantReport.Step(
                        TenantReport.Event.RESTORED,
                        "us",
                        29,
                        lost,
                        Optional.of(new TenantReport.Losses(1200, 5, 2, 3)),
                        Optional.of(new TenantReport.Losses(25, 1, 0, 0)),
                        Optional.of(new TenantReport.Spread(20, 19, 1))));
        return new DrillReport(
                "tenants",
                "STRETCH",
                "",
                "2.10.27",
                "arbiter",
                "permanent loss of site us",
                "",
                /* killApply= */ false,
                0,
                3,
                DrillReport.Outcome.GUARANTEE_VIOLATED,
                List.of("What went wrong."),
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new TenantReport(3, 1, 30, 30, 1, steps),
                List.of());
    }

    /** Measures a switchover, a failover and a failback, in which writes pause for 2, 6 and 3 seconds. */
    static List<MirroredOperation> mirroredOperations(@Nullable MirroredAudit audit) {
        ClientView view = load();
        acked(
                view,
                "a",
                IntStream.rangeClosed(1, 32)
                        .filter(s -> s != 4 && (s < 13 || s > 17))
                        .asDoubleStream()
                        .toArray());
        acked(
                view,
                "b",
                IntStream.rangeClosed(1, 32)
                        .filter(s -> s != 25 && s != 26)
                        .asDoubleStream()
                        .toArray());
        var east = new SiteName("east");
        var west = new SiteName("west");
        return MirroredOperation.measure(
                List.of(
                        new MirroredOperation.Period(MirroredOperation.Kind.SWITCHOVER, west, at(2), at(8)),
                        new MirroredOperation.Period(MirroredOperation.Kind.FAILOVER, east, at(10), at(20)),
                        new MirroredOperation.Period(MirroredOperation.Kind.FAILBACK, west, at(22), at(30))),
                view,
                audit);
    }

    /** Returns the report of a drill with mirrored clusters, whose failover has lost two messages that were saved. */
    public static DrillReport reportWithMirroredClusters() {
        var audit = new MirroredAudit(
                List.of(
                        new MirroredAudit.MissingMessage(at(11), at(11), /* isSaved= */ true),
                        new MirroredAudit.MissingMessage(at(12), at(12), /* isSaved= */ true)),
                List.of(at(19)),
                0,
                0);
        List<MirroredOperation> operations = mirroredOperations(audit);
        return new DrillReport(
                "mirrored",
                "SHOP",
                "APP",
                "2.15.4",
                "",
                "switchover, failover and failback of mirrored clusters",
                "",
                /* killApply= */ false,
                2,
                0,
                DrillReport.Outcome.PASSED,
                List.of(),
                null,
                new MirroredVerdict(operations, audit).rpo(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null,
                operations);
    }
}

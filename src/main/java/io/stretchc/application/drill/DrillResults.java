package io.stretchc.application.drill;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.drill.report.AuditOutput;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.DrillReport.Outcome;
import io.stretchc.drill.report.Milestone;
import io.stretchc.drill.report.Rpo;
import io.stretchc.drill.report.Rto;
import io.stretchc.lab.ledger.ClientView;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.PlanTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The results of a drill so far, and the report of them. */
final class DrillResults {
    private final List<Event> events = new ArrayList<>();
    private final List<DataLoss> losses = new ArrayList<>();
    final List<AppliedPlan> appliedPlans = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private @Nullable AuditOutput audit;
    private String technique = "";
    private int readingMinutes;
    private int planCount;
    private boolean guaranteeViolated;
    private boolean recordExpectedRefusal;

    private record Event(Milestone.Kind kind, Instant at) {}

    /** The last sequence that was left of each stream that may lose messages, and when the rest was lost. */
    private record DataLoss(SortedMap<String, Long> survivingSequences, Instant at) {}

    void mark(Milestone.Kind kind, Instant at) {
        events.add(new Event(kind, at));
    }

    /** The number of the next plan, for the name of its file. */
    int nextPlanNumber() {
        return ++planCount;
    }

    /** Records of the first plan its technique, and how long a person reads it. */
    void recordFirstPlan(Plan plan) {
        if (technique.isEmpty()) {
            readingMinutes = PlanTime.reading(plan);
            technique = plan.strategy().technique() == null
                    ? "none needed"
                    : plan.strategy().technique().title();
        }
    }

    /** Records from the loss report of a plan what survivors or a backup hold; a stream that kept its majority must not lose anything. */
    void recordLossReport(Plan plan) {
        var survivingSequences = new TreeMap<String, Long>();
        for (LossEntry loss : plan.losses()) {
            if (!loss.fate().whole()) {
                Backup backup = loss.backup();
                survivingSequences.put(loss.stream(), backup == null ? loss.lastSequence() : backup.lastSequence());
            }
        }
        losses.clear();
        events.stream()
                .filter(m -> m.kind() == Milestone.Kind.KILLED || m.kind() == Milestone.Kind.DETECTED)
                .forEach(m -> losses.add(
                        new DataLoss(survivingSequences, m.at()))); // acks still arrive while the site is being killed
    }

    /**
     * Records what the loss of servers left of each stream that lost its majority with them, as every survivor reports it itself.
     *
     * @param lostServers the servers that were lost
     * @param disks whether their disks are lost too; otherwise only what was in memory is
     */
    void recordServerLoss(
            ClusterSnapshot before,
            ClusterSnapshot after,
            Collection<ServerName> lostServers,
            boolean disks,
            Instant at) {
        var survivingSequences = new TreeMap<String, Long>();
        for (StreamState stream : before.streams()) {
            long alive = stream.members().stream()
                    .filter(m -> m.keepsUp() && !m.on(lostServers))
                    .count();
            if (stream.members().stream().anyMatch(m -> m.on(lostServers))
                    && alive * 2 <= stream.members().size()
                    && (disks || stream.config().storage().equals("memory"))) {
                survivingSequences.put(
                        stream.name(),
                        after.streams().stream()
                                .filter(s -> s.name().equals(stream.name()))
                                .flatMap(s -> s.now().copies().stream())
                                .filter(c -> !lostServers.contains(c.server()))
                                .mapToLong(StreamState.Copy::lastSequence)
                                .max()
                                .orElse(0));
            }
        }
        losses.add(new DataLoss(survivingSequences, at));
    }

    /**
     * Records what streams forgot that only one server had, in memory, since a plan restarted it. The plan says so before.
     *
     * @param before the cluster before the plan was carried out
     */
    void recordMemoryStreamsLostByRestart(ClusterSnapshot before, DrillApply apply) {
        var moved = new HashSet<StreamId>();
        for (Step step : apply.plan.steps()) {
            if (step.action().is(CHANGES_REPLICAS) && step.action().stream() != null) {
                moved.add(step.action().stream());
            }
            var survivingSequences = new TreeMap<String, Long>();
            before.streams().stream()
                    .filter(s -> !moved.contains(StreamId.of(s)))
                    .filter(s -> s.onlyInMemory()
                            .filter(c -> c.server().equals(step.action().restarts()))
                            .isPresent())
                    .forEach(s -> survivingSequences.put(s.name(), 0L));
            if (!survivingSequences.isEmpty()) {
                apply.completionTime(step.id()).ifPresent(at -> losses.add(new DataLoss(survivingSequences, at)));
            }
        }
    }

    void recordAudit(AuditOutput output) {
        audit = output;
    }

    /** Records that something failed or, with {@code breaks}, that an invariant or a promise is broken. */
    void fault(String sentence, boolean breaks) {
        failures.add(sentence);
        guaranteeViolated |= breaks;
    }

    /** Records that the plan was refused, as this version must. */
    void recordExpectedRefusal() {
        recordExpectedRefusal = true;
    }

    boolean wasRefused() {
        return recordExpectedRefusal;
    }

    /** Reports a drill that is over. */
    DrillReport report(DrillSession session, String scenario, String subtitle) {
        Optional<ClientView> load = session.readClientView();
        Instant loadStart = load.map(ClientView::started).orElse(Instant.EPOCH);
        List<Milestone> marks = load.isEmpty()
                ? List.of()
                : events.stream()
                        .map(m -> new Milestone(
                                m.kind(), Duration.between(loadStart, m.at()).toNanos()))
                        .sorted(Comparator.comparingLong(Milestone::at).thenComparing(Milestone::kind))
                        .toList();
        long disruptionAt = Milestone.disruptionTime(marks).orElse(0L);
        long recoveredAt = marks.stream()
                .filter(m -> m.kind() == Milestone.Kind.APPLIED || m.kind() == Milestone.Kind.STARTED_MANUALLY)
                .mapToLong(Milestone::at)
                .reduce(disruptionAt, Math::max);
        List<StreamTimeline> streams =
                load.map(v -> v.streams(disruptionAt, recoveredAt)).orElse(List.of());
        Rpo rpo = audit == null || load.isEmpty() ? null : computeRpo(audit, load.get(), loadStart);
        Outcome outcome = guaranteeViolated
                ? Outcome.BROKEN
                : !failures.isEmpty()
                        ? Outcome.STOPPED
                        : recordExpectedRefusal ? Outcome.REFUSED_AS_IT_MUST : Outcome.PASSED;
        return new DrillReport(
                scenario,
                session.topology().backbone().name(),
                session.version().toString(),
                technique,
                subtitle,
                load.isEmpty() ? "" : loadStart.toString(),
                session.options().killApply(),
                session.options().rate(),
                readingMinutes,
                outcome,
                failures,
                Rto.of(marks, streams).orElse(null),
                rpo,
                marks,
                appliedPlans,
                session.shell().stages(),
                streams);
    }

    private Rpo computeRpo(AuditOutput output, ClientView load, Instant loadStart) {
        List<Rpo.SurvivingData> survivingData = losses.stream()
                .map(l -> new Rpo.SurvivingData(
                        l.survivingSequences(),
                        Duration.between(loadStart, l.at()).toNanos()))
                .toList();
        Rpo rpo = Rpo.of(output, load, survivingData);
        if (rpo.lostUnexpectedly() > 0) {
            fault(
                    rpo.lostUnexpectedly()
                            + " acknowledged messages are lost although a survivor held them or they were sent after"
                            + " the loss.",
                    true);
        }
        if (rpo.otherViolations() > 0) {
            fault("The audit found " + rpo.otherViolations() + " other broken promises; audit.json lists them.", true);
        }
        return rpo;
    }
}

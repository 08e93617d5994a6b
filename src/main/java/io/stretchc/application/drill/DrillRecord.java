package io.stretchc.application.drill;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.report.Applied;
import io.stretchc.drill.report.AuditFacts;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.DrillReport.Outcome;
import io.stretchc.drill.report.Mark;
import io.stretchc.drill.report.Rpo;
import io.stretchc.drill.report.Rto;
import io.stretchc.lab.ledger.ClientView;
import io.stretchc.lab.ledger.StreamView;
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
final class DrillRecord {
    private final List<Moment> moments = new ArrayList<>();
    private final List<Loss> losses = new ArrayList<>();
    final List<Applied> applied = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private @Nullable AuditFacts audit;
    private String technique = "";
    private int reading;
    private int plans;
    private boolean broken;
    private boolean refused;

    private record Moment(Mark.Kind kind, Instant at) {}

    /** The last sequence that was left of each stream that may lose messages, and when the rest was lost. */
    private record Loss(SortedMap<String, Long> held, Instant at) {}

    void mark(Mark.Kind kind, Instant at) {
        moments.add(new Moment(kind, at));
    }

    /** The number of the next plan, for the name of its file. */
    int nextPlan() {
        return ++plans;
    }

    /** Records of the first plan its technique, and how long a person reads it. */
    void first(Plan plan) {
        if (technique.isEmpty()) {
            reading = PlanTime.reading(plan);
            technique = plan.strategy().technique() == null
                    ? "none needed"
                    : plan.strategy().technique().title();
        }
    }

    /** Records from the loss report of a plan what survivors or a backup hold; a stream that kept its majority must not lose anything. */
    void lossReport(Plan plan) {
        var held = new TreeMap<String, Long>();
        for (LossEntry loss : plan.losses()) {
            if (!loss.fate().whole()) {
                Backup backup = loss.backup();
                held.put(loss.stream(), backup == null ? loss.lastSequence() : backup.lastSequence());
            }
        }
        losses.clear();
        moments.stream()
                .filter(m -> m.kind() == Mark.Kind.KILLED || m.kind() == Mark.Kind.DETECTED)
                .forEach(m -> losses.add(new Loss(held, m.at()))); // acks still arrive while the site is being killed
    }

    /**
     * Records what the loss of servers left of each stream that lost its majority with them, as every survivor reports it itself.
     *
     * @param gone the servers that were lost
     * @param disks whether their disks are lost too; otherwise only what was in memory is
     */
    void lost(ClusterSnapshot before, ClusterSnapshot after, Collection<ServerName> gone, boolean disks, Instant at) {
        var held = new TreeMap<String, Long>();
        for (StreamState stream : before.streams()) {
            long alive = stream.members().stream()
                    .filter(m -> m.keepsUp() && !m.on(gone))
                    .count();
            if (stream.members().stream().anyMatch(m -> m.on(gone))
                    && alive * 2 <= stream.members().size()
                    && (disks || stream.config().storage().equals("memory"))) {
                held.put(
                        stream.name(),
                        after.streams().stream()
                                .filter(s -> s.name().equals(stream.name()))
                                .flatMap(s -> s.now().copies().stream())
                                .filter(c -> !gone.contains(c.server()))
                                .mapToLong(StreamState.Copy::lastSequence)
                                .max()
                                .orElse(0));
            }
        }
        losses.add(new Loss(held, at));
    }

    /**
     * Records what streams forgot that only one server had, in memory, since a plan restarted it. The plan says so before.
     *
     * @param before the cluster before the plan was carried out
     */
    void forgotten(ClusterSnapshot before, DrillApply apply) {
        var moved = new HashSet<StreamId>();
        for (Step step : apply.plan.steps()) {
            if (step.action().is(CHANGES_REPLICAS) && step.action().stream() != null) {
                moved.add(step.action().stream());
            }
            var held = new TreeMap<String, Long>();
            before.streams().stream()
                    .filter(s -> !moved.contains(StreamId.of(s)))
                    .filter(s -> s.onlyInMemory()
                            .filter(c -> c.server().equals(step.action().restarts()))
                            .isPresent())
                    .forEach(s -> held.put(s.name(), 0L));
            if (!held.isEmpty()) {
                apply.done(step.id()).ifPresent(at -> losses.add(new Loss(held, at)));
            }
        }
    }

    void audit(AuditFacts facts) {
        audit = facts;
    }

    /** Records that something failed or, with {@code breaks}, that an invariant or a promise is broken. */
    void fault(String sentence, boolean breaks) {
        faults.add(sentence);
        broken |= breaks;
    }

    /** Records that the plan was refused, as this version must. */
    void refused() {
        refused = true;
    }

    boolean wasRefused() {
        return refused;
    }

    /** Reports a drill that is over. */
    DrillReport report(DrillSession night, String scenario, String about) {
        Optional<ClientView> load = night.load();
        Instant zero = load.map(ClientView::started).orElse(Instant.EPOCH);
        List<Mark> marks = load.isEmpty()
                ? List.of()
                : moments.stream()
                        .map(m -> new Mark(
                                m.kind(), Duration.between(zero, m.at()).toNanos()))
                        .sorted(Comparator.comparingLong(Mark::at).thenComparing(Mark::kind))
                        .toList();
        long killed = Mark.beginning(marks).orElse(0L);
        long over = marks.stream()
                .filter(m -> m.kind() == Mark.Kind.APPLIED || m.kind() == Mark.Kind.STARTED)
                .mapToLong(Mark::at)
                .reduce(killed, Math::max);
        List<StreamView> streams = load.map(v -> v.streams(killed, over)).orElse(List.of());
        Rpo rpo = audit == null || load.isEmpty() ? null : rpo(audit, load.get(), zero);
        Outcome outcome = broken
                ? Outcome.BROKEN
                : !faults.isEmpty() ? Outcome.STOPPED : refused ? Outcome.REFUSED_AS_IT_MUST : Outcome.PASSED;
        return new DrillReport(
                scenario,
                night.topology().backbone().name(),
                night.version().toString(),
                technique,
                about,
                load.isEmpty() ? "" : zero.toString(),
                night.options().killApply(),
                night.options().rate(),
                reading,
                outcome,
                faults,
                Rto.of(marks, streams).orElse(null),
                rpo,
                marks,
                applied,
                night.shell().stages(),
                streams);
    }

    private Rpo rpo(AuditFacts found, ClientView load, Instant zero) {
        List<Rpo.Left> left = losses.stream()
                .map(l -> new Rpo.Left(l.held(), Duration.between(zero, l.at()).toNanos()))
                .toList();
        Rpo rpo = Rpo.of(found, load, left);
        if (rpo.promised() > 0) {
            fault(
                    rpo.promised()
                            + " acknowledged messages are lost although a survivor held them or they were sent after"
                            + " the loss.",
                    true);
        }
        if (rpo.otherwise() > 0) {
            fault("The audit found " + rpo.otherwise() + " other broken promises; audit.json lists them.", true);
        }
        return rpo;
    }
}

package io.stretchc.application.drill;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.report.ApplicationResult;
import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.drill.report.AuditOutput;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.DrillReport.Outcome;
import io.stretchc.drill.report.Milestone;
import io.stretchc.drill.report.MirroredOperation;
import io.stretchc.drill.report.MirroredVerdict;
import io.stretchc.drill.report.Rpo;
import io.stretchc.drill.report.Rto;
import io.stretchc.drill.report.TenantReport;
import io.stretchc.lab.ledger.ClientView;
import io.stretchc.lab.ledger.MirroredAudit;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.render.plan.PlanTimeEstimate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects the measurements and failures of a running drill, and builds its report. */
final class DrillResults {
    private final List<Event> events = new ArrayList<>();
    private final List<DataLoss> losses = new ArrayList<>();
    private final List<AppliedPlan> appliedPlans = new ArrayList<>();
    private final List<Plan> approvedPlans = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private List<ApplicationResult> applications = List.of();
    private @Nullable AuditOutput audit;
    private @Nullable TenantReport tenants;
    private final List<Operation> operations = new ArrayList<>();
    private @Nullable MirroredAudit mirroredAudit;
    private String technique = "";
    private int readingMinutes;
    private int planCount;
    private boolean guaranteeViolated;
    private boolean refusedAsExpected;

    /** What happened to the disks of servers that were killed. */
    enum Disks {
        /** The servers return with their stores, so only streams in memory lose messages. */
        KEPT,
        LOST
    }

    private record Event(Milestone.Kind kind, Instant at) {}

    private record Operation(MirroredOperation.Kind kind, SiteName primary, Instant from, Instant to) {
        MirroredOperation.Period since(Instant loadStart) {
            return new MirroredOperation.Period(
                    kind,
                    primary,
                    Duration.between(loadStart, from).toNanos(),
                    Duration.between(loadStart, to).toNanos());
        }
    }

    /**
     * An event that may legitimately lose acknowledged messages.
     *
     * @param survivingSequences the last sequence that survived, for each stream that may lose messages
     */
    private record DataLoss(SortedMap<String, Long> survivingSequences, Instant at) {}

    void mark(Milestone.Kind kind, Instant at) {
        events.add(new Event(kind, at));
    }

    boolean hasFailures() {
        return !failures.isEmpty();
    }

    /** Returns the number for the file name of the next plan. */
    int nextPlanNumber() {
        return ++planCount;
    }

    /** Records the quorum technique and the reading time of a plan, unless an earlier plan has set them. */
    void recordFirstPlan(Plan plan) {
        if (technique.isEmpty()) {
            readingMinutes = PlanTimeEstimate.estimateReadingMinutes(plan);
            technique = plan.strategy().technique() == null
                    ? "none needed"
                    : plan.strategy().technique().title();
        }
    }

    void recordAppliedPlan(AppliedPlan plan) {
        appliedPlans.add(plan);
    }

    /**
     * Replaces the expected losses by those in the loss report of a recovery plan. A stream that kept its quorum must
     * not lose anything.
     */
    void recordLossReport(Plan plan) {
        var survivingSequences = new TreeMap<String, Long>();
        for (LossEntry loss : plan.losses()) {
            if (!loss.impact().keepsAllMessages()) {
                Backup backup = loss.backup();
                survivingSequences.put(loss.stream(), backup == null ? loss.lastSequence() : backup.lastSequence());
            }
        }
        losses.clear();
        // Acks still arrive while the site is being killed, so the loss lasts until it is detected.
        for (Event event : events) {
            if (event.kind() == Milestone.Kind.KILLED || event.kind() == Milestone.Kind.DETECTED) {
                losses.add(new DataLoss(survivingSequences, event.at()));
            }
        }
    }

    /** Records what the surviving replicas hold of each stream that lost its quorum with the given servers. */
    void recordServerLoss(
            ClusterSnapshot before,
            ClusterSnapshot after,
            Collection<ServerName> lostServers,
            Disks disks,
            Instant at) {
        var survivingSequences = new TreeMap<String, Long>();
        for (StreamState stream : before.streams()) {
            boolean losesData = disks == Disks.LOST || stream.config().isMemoryStorage();
            if (losesData && losesQuorum(stream, lostServers)) {
                survivingSequences.put(stream.name(), lastSurvivingSequence(after, stream.name(), lostServers));
            }
        }
        losses.add(new DataLoss(survivingSequences, at));
    }

    private static boolean losesQuorum(StreamState stream, Collection<ServerName> lostServers) {
        long currentSurvivors = stream.members().stream()
                .filter(member -> member.keepsUp() && !member.isAnyOf(lostServers))
                .count();
        return stream.members().stream().anyMatch(member -> member.isAnyOf(lostServers))
                && !Quorum.isReached(currentSurvivors, stream.members().size());
    }

    private static long lastSurvivingSequence(
            ClusterSnapshot snapshot, String streamName, Collection<ServerName> lostServers) {
        return snapshot.streams().stream()
                .filter(stream -> stream.name().equals(streamName))
                .flatMap(stream -> stream.live().replicas().stream())
                .filter(replica -> !lostServers.contains(replica.server()))
                .mapToLong(StreamState.Replica::lastSequence)
                .max()
                .orElse(0);
    }

    /**
     * Records the streams that lost their messages because a plan restarted the only server that had them in memory.
     * The plan warns of this.
     *
     * @param before the cluster before the plan was applied
     */
    void recordMemoryStreamsLostByRestart(ClusterSnapshot before, DrillApply apply) {
        var moved = new HashSet<StreamId>();
        for (Step step : apply.plan().steps()) {
            if (step.action().is(CHANGES_REPLICAS) && step.action().stream() != null) {
                moved.add(step.action().stream());
            }
            var survivingSequences = new TreeMap<String, Long>();
            for (StreamState stream : before.streams()) {
                boolean restartsOnlyReplica = stream.findSoleMemoryReplica()
                        .filter(replica -> replica.server().equals(step.action().restartedServer()))
                        .isPresent();
                if (restartsOnlyReplica && !moved.contains(StreamId.of(stream))) {
                    survivingSequences.put(stream.name(), 0L);
                }
            }
            if (!survivingSequences.isEmpty()) {
                apply.completionTime(step.id()).ifPresent(at -> losses.add(new DataLoss(survivingSequences, at)));
            }
        }
    }

    /** Returns when messages may have been lost, of the events whose affected streams pass a test. */
    List<Instant> findLossTimes(Predicate<Set<String>> affects) {
        return losses.stream()
                .filter(loss -> affects.test(loss.survivingSequences().keySet()))
                .map(DataLoss::at)
                .toList();
    }

    void recordApprovedPlan(Plan plan) {
        approvedPlans.add(plan);
    }

    /** Returns the plans that were passed to {@code apply} since the last call. */
    List<Plan> takeApprovedPlans() {
        List<Plan> plans = List.copyOf(approvedPlans);
        approvedPlans.clear();
        return plans;
    }

    void recordApplications(List<ApplicationResult> results) {
        applications = results;
    }

    void recordTenants(TenantReport report) {
        tenants = report;
    }

    void recordAudit(AuditOutput output) {
        audit = output;
    }

    void recordAudit(MirroredAudit output) {
        mirroredAudit = output;
    }

    void recordOperation(MirroredOperation.Kind kind, SiteName primary, Instant from, Instant to) {
        operations.add(new Operation(kind, primary, from, to));
    }

    /** Records why the drill ended early. */
    void recordFailure(DrillException failure) {
        failures.add(failure.getMessage());
        guaranteeViolated |= failure.isViolation();
    }

    /** Records a violated invariant or guarantee. The drill continues. */
    void recordViolation(String sentence) {
        failures.add(sentence);
        guaranteeViolated = true;
    }

    /** Records that a temporary failover was refused on a server version that does not support one. */
    void recordExpectedRefusal() {
        refusedAsExpected = true;
    }

    boolean wasRefused() {
        return refusedAsExpected;
    }

    /** Builds the report of a drill that has ended. All times in it are relative to the start of the load. */
    DrillReport report(DrillSession session, String scenario, String subtitle) {
        Optional<ClientView> load = session.readClientView();
        List<Milestone> milestones =
                load.map(view -> milestonesSince(view.started())).orElse(List.of());
        long disruptionAt = Milestone.disruptionTime(milestones).orElse(0L);
        long lastMilestoneAt = milestones.stream().mapToLong(Milestone::at).reduce(disruptionAt, Math::max);
        long recoveredAt = milestones.stream()
                .filter(m -> m.kind() == Milestone.Kind.APPLIED || m.kind() == Milestone.Kind.STARTED_MANUALLY)
                .mapToLong(Milestone::at)
                .max()
                .orElse(lastMilestoneAt); // The drill stopped before the recovery ended.
        List<StreamTimeline> streams =
                load.map(view -> view.streams(disruptionAt, recoveredAt)).orElse(List.of());
        Rpo rpo = null;
        if (audit != null && load.isPresent()) {
            rpo = computeRpo(audit, load.get());
            recordViolationsOf(rpo);
        }
        List<MirroredOperation> measured = load.map(this::measureOperations).orElse(List.of());
        if (mirroredAudit != null) {
            var verdict = new MirroredVerdict(measured, mirroredAudit);
            rpo = verdict.rpo();
            verdict.violations().forEach(this::recordViolation);
        }
        return new DrillReport(
                scenario,
                session.topology().name(),
                load.map(view -> view.ledger().header().account()).orElse(""),
                session.version().toString(),
                technique,
                subtitle,
                load.map(view -> view.started().toString()).orElse(""),
                session.options().killApply(),
                tenants == null ? session.options().rate() : 0,
                readingMinutes,
                outcome(),
                failures,
                measured.isEmpty() ? Rto.of(milestones, streams).orElse(null) : null,
                rpo,
                milestones,
                appliedPlans,
                session.shell().stages(),
                streams,
                applications,
                tenants,
                measured);
    }

    private List<MirroredOperation> measureOperations(ClientView load) {
        return MirroredOperation.measure(
                operations.stream()
                        .map(operation -> operation.since(load.started()))
                        .toList(),
                load,
                mirroredAudit);
    }

    private List<Milestone> milestonesSince(Instant loadStart) {
        return events.stream()
                .map(event -> new Milestone(
                        event.kind(), Duration.between(loadStart, event.at()).toNanos()))
                .sorted(Comparator.comparingLong(Milestone::at).thenComparing(Milestone::kind))
                .toList();
    }

    private Outcome outcome() {
        if (guaranteeViolated) {
            return Outcome.GUARANTEE_VIOLATED;
        }
        if (!failures.isEmpty()) {
            return Outcome.STOPPED;
        }
        return refusedAsExpected ? Outcome.REFUSED_AS_EXPECTED : Outcome.PASSED;
    }

    private Rpo computeRpo(AuditOutput output, ClientView load) {
        List<Rpo.SurvivingData> survivingData = losses.stream()
                .map(loss -> new Rpo.SurvivingData(
                        loss.survivingSequences(),
                        Duration.between(load.started(), loss.at()).toNanos()))
                .toList();
        return Rpo.of(output, load, survivingData);
    }

    private void recordViolationsOf(Rpo rpo) {
        if (rpo.lostUnexpectedly() > 0) {
            recordViolation(Messages.format(
                    "%s acknowledged [message was|messages were] lost unexpectedly: a surviving replica"
                            + " had [it|them], or the ack came after the failure.",
                    rpo.lostUnexpectedly()));
        }
        if (rpo.otherViolations() > 0) {
            recordViolation("The audit found " + Messages.formatCount(rpo.otherViolations(), "violation")
                    + " other than message loss. See audit.json.");
        }
    }
}

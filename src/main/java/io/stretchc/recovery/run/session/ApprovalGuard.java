package io.stretchc.recovery.run.session;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.membership.ConnectedClusters;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.ApprovalLimits.Allowance;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.flow.MessageForecast;
import io.stretchc.recovery.plan.flow.SkippedSources;
import io.stretchc.recovery.plan.risk.ConsumerResets;
import io.stretchc.recovery.plan.risk.MemoryLosses;
import io.stretchc.recovery.plan.risk.RetentionLosses;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.RecreatedStreams;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.run.approval.Risks;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RecordedValues;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds what a step would put at risk right before its call, and stops the run unless the {@link ApprovalCheck} covers
 * that. Applications keep creating streams, consumers and messages after the check that precedes the run.
 */
final class ApprovalGuard {

    /** How long an account may fail to list its streams, as it does right after an election, before the step continues. */
    private static final Duration STREAM_LISTING_TIMEOUT = Duration.ofSeconds(10);

    /** How long a step waits for a risk to pass: replicas catch up, and messages and consumers come and go. */
    private static final Duration PASSING_RISK_TIMEOUT = Duration.ofSeconds(10);

    private final ApplySession session;
    private final Plan plan;
    private final ApprovalCheck approval;
    private final ConsumerResets consumerResets;
    private final Map<StepId, ElapsedTimer> sinceRiskAppeared = new HashMap<>();
    private final Map<StreamId, List<Step>> stepsWithTarget = new LinkedHashMap<>();
    private final Set<String> warnings = new HashSet<>();
    private boolean hasListedAllLostStreams;

    ApprovalGuard(ApplySession session, ApprovalCheck approval) {
        this.session = session;
        this.plan = session.plan();
        this.approval = approval;
        this.consumerResets = new ConsumerResets(plan.version(), plan.steps());
        for (Step step : plan.steps()) {
            StreamId stream = step.action().stream();
            if (stream != null && step.targetCreated() != null) {
                stepsWithTarget.computeIfAbsent(stream, id -> new ArrayList<>()).add(step);
            }
        }
    }

    /**
     * Checks a step whose preconditions hold. After its first call, the data may already show the change, so only the
     * target is checked again.
     *
     * @param isRetry whether the step has made its call before in this run
     * @return whether the call may be made; false if that is not known yet
     */
    boolean permitsCall(Step step, boolean isRetry, StepWatchdog watchdog, ClusterSnapshot snapshot)
            throws ApplyFailure, QueryFault, RecorderFault {
        if (isRetry) {
            checkTargets(step, List.of(step), snapshot);
            return true;
        }
        checkTargets(step, findTargetsToCheck(step.action()), snapshot);
        return checkData(step, snapshot)
                && checkLostStreams(step, watchdog, snapshot)
                && checkMessageEffects(step, watchdog, snapshot);
    }

    /** Returns whether a rollback may empty a memory stream. It always follows the restart that was approved. */
    boolean allowsEmptyingAgain(StreamId stream) {
        return approval.showsEmptying(stream);
    }

    /** A restart or a move can hide that the target of a later step was replaced, so that is checked before them. */
    private List<Step> findTargetsToCheck(Action action) {
        return action.restartedServers().isEmpty()
                ? stepsWithTarget.getOrDefault(action.stream(), List.of())
                : stepsWithTarget.values().stream().flatMap(List::stream).toList();
    }

    private void checkTargets(Step step, List<Step> candidates, ClusterSnapshot snapshot) throws ApplyFailure {
        List<String> replaced = candidates.stream()
                .filter(other -> !session.progress.isDone(other.id()))
                .filter(other ->
                        RecordedValues.findLaterCreation(other, snapshot).isPresent())
                .flatMap(other -> approval.findReplacedTarget(other, findPendingSteps(), snapshot).stream())
                .toList();
        if (!replaced.isEmpty()) {
            throw stopBefore(step, Reason.BEYOND_APPROVAL, replaced);
        }
    }

    /**
     * Checks the risks that a snapshot shows. A failover never waits for the consumers that new peers put at risk: the
     * plan lists the declared ones, and the others are only named.
     */
    private boolean checkData(Step step, ClusterSnapshot snapshot) throws ApplyFailure, RecorderFault {
        MemoryLosses inMemory = MemoryLosses.of(step.action(), snapshot);
        List<ConsumerLoss> ofNewPeers =
                session.progress.wasCalled(step.id()) ? List.of() : consumerResets.findAt(step, snapshot);
        List<ConsumerLoss> consumers = Stream.concat(inMemory.consumers().stream(), ofNewPeers.stream())
                .toList();
        var present = new Risks(
                inMemory.isEmpty() ? List.of() : List.of(step),
                Stream.concat(inMemory.streams().stream(), RetentionLosses.of(step, plan.steps(), snapshot).stream())
                        .toList(),
                plan.allows(Allowance.ABANDON_UNLISTED_REPLICAS) ? inMemory.consumers() : consumers,
                SkippedSources.ofSteps(List.of(step), snapshot, plan.version()).getOrDefault(step.id(), List.of()));
        List<String> excesses = approval.findExcesses(present, List.of(step), snapshot);
        if (!excesses.isEmpty()) {
            if (hasRiskLasted(step)) {
                throw stopBefore(step, Reason.UNPLANNED_LOSS, excesses);
            }
            return false;
        }
        for (String warning : approval.describeUnnamedResets(consumers)) {
            if (warnings.add(warning)) {
                session.note(step, warning);
            }
        }
        return true;
    }

    private boolean checkMessageEffects(Step step, StepWatchdog watchdog, ClusterSnapshot snapshot)
            throws ApplyFailure, QueryFault {
        if (plan.allows(ApprovalLimits.Allowance.RISKS_OF_STAGE)
                || !MessageForecast.mayHaveEffects(plan, step.action())) {
            return true;
        }
        List<MessageEffect> uncovered;
        try {
            uncovered = approval.findUncoveredEffects(session.setup
                    .cluster()
                    .streamContents()
                    .map(contents -> new MessageForecast(session.setup.topology(), snapshot, contents))
                    .map(forecast -> forecast.findEffects(plan, List.of(step)))
                    .orElse(List.of()));
        } finally {
            session.poller.recordActivity();
        }
        if (uncovered.isEmpty()) {
            watchdog.restartTimeout(); // It limits the change, not the count.
            return true;
        }
        // An upper bound may only mean that a stream did not respond, or that a consumer has no leader.
        if (uncovered.stream().allMatch(effect -> effect.count().upperBound()) && !hasRiskLasted(step)) {
            return false;
        }
        throw stopBefore(
                step,
                Reason.BEYOND_APPROVAL,
                approval.findExcesses(Risks.ofMessageEffects(uncovered), List.of(), snapshot));
    }

    private boolean hasRiskLasted(Step step) {
        return sinceRiskAppeared
                .computeIfAbsent(step.id(), id -> new ElapsedTimer(session.clock()))
                .exceeds(PASSING_RISK_TIMEOUT);
    }

    private List<Step> findPendingSteps() {
        return plan.steps().stream()
                .filter(step -> !session.progress.isDone(step.id()))
                .toList();
    }

    private ApplyFailure stopBefore(Step step, Reason reason, List<String> excesses) {
        if (!session.progress.hasAnyCall()) {
            return ApplyFailure.stale(Reason.PLAN_STALE, excesses);
        }
        return ApplyFailure.stopped(reason, """
                step %s would affect data that the approval does not cover

                The plan is partly applied, and stopped before this change:%s

                Create and review a plan for the rest.""", StepLabels.idAndTitle(step), ApplyFailure.formatList(excesses));
    }

    // Streams that a failover has lost

    /**
     * Only a meta leader lists a stream without a reachable replica, and most failovers are planned while there is no
     * leader. Removing its servers abandons such a stream, and recreates it empty if other servers match its placement
     * (2.9.10, 2.10.27, 2.15.1). So this check precedes the first removal; after that it would prove nothing.
     */
    private boolean checkLostStreams(Step step, StepWatchdog watchdog, ClusterSnapshot snapshot)
            throws ApplyFailure, QueryFault, RecorderFault {
        if (hasListedAllLostStreams || !isFirstRemoval(step) || !plan.isFailover()) {
            return true;
        }
        Cluster.LostStreams withoutReplica = session.setup.cluster().findLostStreams();
        if (withoutReplica.streams().stream().anyMatch(stream -> hasMessagesIn(snapshot, StreamId.of(stream)))) {
            throw QueryFault.unreachable("A server has stopped responding while the streams were listed.");
        }
        refuseUnlistedLosses(withoutReplica.streams(), snapshot);
        var connected = new ConnectedClusters(session.setup.topology(), snapshot);
        for (StreamState stream : withoutReplica.streams()) {
            if (connected.mayBeIntact(stream)) {
                session.note(step, Messages.format("""
                        Warning: stream `%s` has no reachable replica. Do not delete it: it may be intact in a
                        connected cluster that is unreachable.""", StreamId.of(stream)));
            } else if (mayBeAbandoned(stream, snapshot)) {
                session.abandonedStreams.add(step, StreamId.of(stream));
            }
        }
        hasListedAllLostStreams = withoutReplica.unlistedAccounts().isEmpty();
        if (!hasListedAllLostStreams && watchdog.elapsed().compareTo(STREAM_LISTING_TIMEOUT) < 0) {
            return false;
        }
        for (String account : withoutReplica.unlistedAccounts()) {
            session.note(step, "Warning: streams that lost all replicas could not be listed in " + account);
        }
        return true;
    }

    private void refuseUnlistedLosses(List<StreamState> withoutReplica, ClusterSnapshot snapshot) throws ApplyFailure {
        List<String> unlisted = Stream.concat(
                        withoutReplica.stream(),
                        snapshot.streams().stream().filter(stream -> RecreatedStreams.hasLostQuorum(snapshot, stream)))
                .filter(stream -> !approval.shows(toLoss(stream)) && !mayBeAbandoned(stream, snapshot))
                .map(stream -> StreamId.of(stream).path())
                .distinct()
                .sorted()
                .toList();
        if (!unlisted.isEmpty()) {
            throw ApplyFailure.refused(Reason.UNPLANNED_LOSS, """
                    found %s [stream|streams] with data at risk that the plan does not list

                    Too few replicas survive of %s. [This stream|These streams] could not be listed when the plan
                    was created. No server was removed, because that would discard [it|them].

                    Create a new plan. It lists this data at risk, restores backups where it finds them, and
                    continues from the current state.""", unlisted.size(), unlisted);
        }
    }

    private static LossEntry toLoss(StreamState withoutQuorum) {
        List<ServerName> survivors =
                withoutQuorum.live().replicas().stream().map(Replica::server).toList();
        return new LossEntry(
                withoutQuorum.account(),
                withoutQuorum.name(),
                survivors.isEmpty() ? LossEntry.Impact.NONE_ALIVE : LossEntry.Impact.MINORITY_ALIVE,
                survivors,
                withoutQuorum.maxOverReplicas(Replica::messages),
                withoutQuorum.maxOverReplicas(Replica::lastSequence),
                "",
                null);
    }

    private boolean isFirstRemoval(Step step) {
        return step.action().removedMetaPeer() != null
                && plan.steps().stream()
                        .filter(other -> other.action().removedMetaPeer() != null)
                        .noneMatch(removal -> session.progress.wasCalled(removal.id()));
    }

    private static boolean hasMessagesIn(ClusterSnapshot snapshot, StreamId stream) {
        return stream.in(snapshot)
                .filter(state -> state.maxOverReplicas(Replica::lastSequence) > 0)
                .isPresent();
    }

    /**
     * A stream with surviving messages needs the steps of a successor instead, and another unreachable server may have
     * some. Until their removal, the meta leader also places new streams on the lost servers.
     */
    private boolean mayBeAbandoned(StreamState stream, ClusterSnapshot snapshot) {
        return approval.mayAbandonReplicasOf(StreamId.of(stream))
                && stream.maxOverReplicas(Replica::lastSequence) == 0
                && session.requiredServers().stream()
                        .allMatch(server -> snapshot.server(server).isPresent());
    }
}

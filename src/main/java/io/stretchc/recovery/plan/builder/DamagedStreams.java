package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.GapComparison;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.status.checks.InterestCleanup;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ReplicaEffect;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Decides what the steps of a plan mean for streams with a damaged or stopped replica. A plan that restores availability,
 * or that is the repair, lists the stream as data at risk. Any other plan is refused until the stream is repaired.
 */
public final class DamagedStreams {

    private static final int MAX_EXPLAINED_STREAMS = 8;

    private final PlanningContext context;
    private final Scenario scenario;
    private final List<Action> actions;

    DamagedStreams(PlanningContext context, Scenario scenario, List<Step> steps) {
        this.context = context;
        this.scenario = scenario;
        actions = steps.stream().map(Step::action).toList();
    }

    /** Returns whether a plan goes ahead although replicas differ. */
    public static boolean areTolerated(Scenario scenario) {
        return scenario instanceof Scenario.Refill || scenario.lost() != null;
    }

    List<Refusal> findRefusals() {
        if (areTolerated(scenario)) {
            return List.of();
        }
        return context.streams(stream -> !stream.isDegraded())
                .flatMap(stream -> refuseForStoppedReplica(stream).or(() -> refuseForDamage(stream)).stream())
                .limit(MAX_EXPLAINED_STREAMS)
                .toList();
    }

    private Optional<Refusal> refuseForStoppedReplica(StreamAssessment stream) {
        List<ServerName> stopped = context.snapshot().serversWithStoppedReplicaOf(stream.state());
        boolean needsThatReplica = !stopped.isEmpty()
                && (effectOn(stream) != ReplicaEffect.NONE
                        || actions.stream()
                                .flatMap(action -> action.restartedServers().stream())
                                .anyMatch(server -> stream.holders().contains(server) && !stopped.contains(server)));
        return needsThatReplica
                ? Optional.of(Refusal.of(Reason.REPLICA_DAMAGED, """
                        This plan would stall: %s [has|have] stopped stream `%s` after a write error.

                        Repair the stream first: `stretchc plan TOPOLOGY`.""", stopped, stream.id()))
                : Optional.empty();
    }

    private Optional<Refusal> refuseForDamage(StreamAssessment stream) {
        return ReplicaDamage.find(context.snapshot(), stream.state())
                .filter(damage -> effectOn(stream) != ReplicaEffect.NONE
                        || mayGetDamagedLeader(stream, damage)
                        || damage.forbidsRestartOf(findRestartedServers()))
                .filter(damage -> !isRepairedByStoppingStandIns(damage))
                .map(damage -> damage.completeServers().isEmpty()
                        ? refuseWithoutCompleteReplica(damage)
                        : Refusal.of(Reason.REPLICA_DAMAGED, """
                        This plan could lose messages of stream `%s`, or bring deleted ones back. %s

                        Repair the stream first: `stretchc plan TOPOLOGY`.""", stream.id(), damage.describe()));
    }

    /**
     * Returns whether the plan is the repair, because it stops the stand-ins that have the damaged replicas. Before the
     * failback, there may be no server that could take them over.
     */
    private boolean isRepairedByStoppingStandIns(ReplicaDamage damage) {
        return !damage.completeServers().isEmpty()
                && !damage.lacksCompleteLeader()
                && damage.damaged().stream()
                        .allMatch(server -> context.isRunningStandIn(server)
                                && actions.stream().anyMatch(action -> server.equals(action.stoppedServer())));
    }

    private List<ServerName> findRestartedServers() {
        return actions.stream()
                .flatMap(action -> action.restartedServers().stream())
                .toList();
    }

    /** Clients read what the leader has. */
    private boolean mayGetDamagedLeader(StreamAssessment stream, ReplicaDamage damage) {
        return !damage.completeServers().isEmpty()
                && actions.stream()
                        .filter(action ->
                                action.is(Trait.MOVES_LEADER) && stream.id().equals(action.stream()))
                        .anyMatch(action -> !Collections.disjoint(action.preferredLeaders(), damage.damaged()));
    }

    public static Refusal refuseWithoutCompleteReplica(ReplicaDamage damage) {
        if (!damage.unknownServers().isEmpty()) {
            return Refusal.of(
                    Reason.REPLICA_DAMAGED,
                    """
                    Stream `%s` cannot be repaired yet: %s [has|have] not caught up, and may show which replica is right. %s
                    Wait until `stretchc status` shows the stream and its consumers as current, and run this command again.""",
                    StreamId.of(damage.stream()),
                    damage.unknownServers(),
                    damage.describe());
        }
        return Refusal.of(
                Reason.REPLICA_DAMAGED,
                """
                Stream `%s` cannot be repaired without a loss: no replica is known to have all messages, so none is
                discarded. %s.
                Stop its publishers, and turn a copy of each of these stores into a backup with `stretchc salvage`. Then
                delete the stream, and restore the best backup with `stretchc restore-stream`.""",
                StreamId.of(damage.stream()),
                damage.stream().describeReplicas());
    }

    /** A repair discards nothing unsaved, and no request reads the memory of a follower. */
    public static Refusal refuseUnsavableSurplus(ReplicaDamage damage) {
        return Refusal.of(
                Reason.REPLICA_DAMAGED,
                """
                Stream `%s` is not repaired, because a plan cannot save messages that are only in memory. %s %s
                To read them, make such a server the leader with `nats stream cluster step-down`. To discard them,
                restart %s by hand, one server at a time, which also empties the other memory streams there.""",
                StreamId.of(damage.stream()),
                damage.describe(),
                damage.explainChoice(),
                damage.staleServers());
    }

    List<PlanWarning> findWarnings() {
        return Lists.concat(findUnrepeatableDeletions(), findUncomparableGaps());
    }

    /** Says in advance where {@code apply} can compare only counts before it discards a replica. */
    private List<PlanWarning> findUncomparableGaps() {
        var limits = new JetStreamLimits(context.topology(), context.snapshot());
        List<StreamId> streams = context.snapshot().streams().stream()
                .filter(GapComparison::isMissing)
                .filter(stream -> !GapComparison.isPossibleFor(context.snapshot(), stream, limits)
                        || !context.hasCredentialsFor(StreamId.of(stream)))
                .filter(stream ->
                        actions.stream().anyMatch(action -> ReplicaEffect.discardsUnlistedGaps(action, stream)))
                .map(StreamId::of)
                .toList();
        return streams.isEmpty() || scenario.lost() != null
                ? List.of()
                : List.of(new DataWarning.GapsNotComparable(streams));
    }

    /** Says in advance where a restart can leave a stale replica that {@code apply} cannot heal. */
    private List<PlanWarning> findUnrepeatableDeletions() {
        List<ServerName> restarted = findRestartedServers();
        List<String> accounts = context.snapshot().streams().stream()
                .filter(stream ->
                        stream.config().isFileStorage() && stream.members().size() > 1)
                .filter(stream -> restarted.stream().anyMatch(stream::hasMember))
                .filter(stream -> !context.hasCredentialsFor(StreamId.of(stream)))
                .map(stream -> context.snapshot().accountName(stream.account()))
                .distinct()
                .sorted()
                .toList();
        return accounts.isEmpty() || scenario.lost() != null
                ? List.of()
                : List.of(new DataWarning.DeletionsNotRepeatable(accounts));
    }

    List<LossEntry> findLosses() {
        return context.streams().stream()
                .flatMap(stream -> findAffectedDamage(stream).map(damage -> describeLoss(stream, damage)).stream())
                .toList();
    }

    private Optional<ReplicaDamage> findAffectedDamage(StreamAssessment stream) {
        return ReplicaDamage.find(context.snapshot(), stream.state())
                .or(() -> ReplicaDamage.ofLeaderBehind(stream.state())
                        .filter(damage -> !(scenario instanceof Scenario.Refill)))
                .or(() -> InterestCleanup.findOverdue(context.snapshot(), stream.state())
                        .filter(damage -> scenario instanceof Scenario.Refill))
                .filter(damage -> effectOn(stream) != ReplicaEffect.NONE);
    }

    private ReplicaEffect effectOn(StreamAssessment stream) {
        return actions.stream()
                .map(action -> ReplicaEffect.of(action, stream.state()))
                .max(Comparator.naturalOrder())
                .orElse(ReplicaEffect.NONE);
    }

    private LossEntry describeLoss(StreamAssessment stream, ReplicaDamage damage) {
        List<ServerName> sources = findPossibleSources(stream, damage);
        boolean discards = effectOn(stream) == ReplicaEffect.DISCARDS;
        long atRisk = discards ? damage.countAtRiskIfOnlyOneRemainsOf(sources) : 0;
        long restored = discards ? damage.countPossiblyRestoredBy(sources) : 0;
        var choice = new LossEntry.ReplicaChoice(
                sources,
                damage.damaged(),
                restored,
                Math.min(atRisk, maxOver(sources, damage::countKnownMissingOn)),
                Math.min(restored, maxOver(sources, damage::countKnownRestoredBy)));
        return LossReport.forDamagedReplica(stream, damage, choice, atRisk, describePrecaution(damage, sources));
    }

    private static long maxOver(List<ServerName> servers, ToLongFunction<ServerName> count) {
        return servers.stream().mapToLong(count).max().orElse(0);
    }

    private String describePrecaution(ReplicaDamage damage, List<ServerName> sources) {
        if (!damage.completeServers().containsAll(sources)) {
            return "If the stream is copied from a damaged replica, the messages that only the others have are lost. To"
                    + " keep them, first make a complete replica the leader, or back up its store.";
        }
        String risk = damage.staleServers().isEmpty()
                ? "The replica that is kept has gaps too, so a discarded one may have messages that it lacks."
                : "The messages that only the discarded replicas have leave the stream.";
        String alternative = damage.basis() == ReplicaDamage.Basis.LEADER
                ? " To keep another replica instead, make it the leader, and plan again."
                : "";
        if (!(scenario instanceof Scenario.Refill) || damage.stream().config().isMemoryStorage()) {
            return risk + alternative;
        }
        return risk + " Their stores are saved first, and `stretchc salvage` reads such a store." + alternative;
    }

    /** Returns the servers of which one decides what the stream has afterwards. */
    private List<ServerName> findPossibleSources(StreamAssessment stream, ReplicaDamage damage) {
        if (scenario instanceof Scenario.Refill && !damage.completeServers().isEmpty()) {
            return damage.completeServers();
        }
        boolean mayLoseLeader = actions.stream()
                .anyMatch(action ->
                        action.stream() == null && ReplicaEffect.of(action, stream.state()) != ReplicaEffect.NONE);
        return damage.lacksCompleteLeader() || mayLoseLeader
                ? stream.holders()
                : List.of(Objects.requireNonNull(stream.leader()));
    }
}

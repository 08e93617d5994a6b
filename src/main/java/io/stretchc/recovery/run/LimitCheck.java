package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.plan.ApprovalLimits.Allowance;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a successor plan would do beyond the approval of the original plan. A successor may move the replicas and
 * leaders of any stream. Every other step, every risk to data and every new value of a declared stream must be in the
 * approved plan, or be covered by one of its {@linkplain Allowance allowances}.
 */
final class LimitCheck {
    private final Plan approved;
    private final Set<StreamId> declaredStreams = new HashSet<>();
    private final Map<Action, Risk> approvedRisks = new HashMap<>();
    private final Map<StreamId, List<Action>> approvedByStream;
    private final Map<StreamId, List<LossEntry>> approvedLosses;

    LimitCheck(Plan approved, ResolvedTopology topology) {
        this.approved = approved;
        topology.source().streams().forEach(stream -> declaredStreams.add(StreamId.of(stream)));
        approved.steps()
                .forEach(step -> approvedRisks.merge(
                        step.action(), step.risk(), BinaryOperator.maxBy(Comparator.naturalOrder())));
        approvedByStream = actionsByStream(approved);
        approvedLosses = approved.losses().stream().collect(Collectors.groupingBy(LossEntry::id));
    }

    /**
     * Returns one clause for each thing that exceeds the approval.
     *
     * @param pending the steps that the successor replaces
     * @param snapshot the snapshot from which the successor was created
     */
    List<String> findExcesses(Plan successor, List<Step> pending, ClusterSnapshot snapshot) {
        Set<Action> pendingActions = pending.stream().map(Step::action).collect(Collectors.toSet());
        var excesses = new ArrayList<String>();
        successor.losses().stream()
                .filter(loss -> !covers(loss))
                .forEach(loss -> excesses.add(Messages.format(
                        "stream `%s` has data at risk that the plan does not show: %s",
                        loss.id().path(), loss.reason())));
        successor.consumers().stream()
                .filter(loss -> !covers(loss, snapshot))
                .forEach(loss -> excesses.add(Messages.format(
                        "the position of %s of stream `%s` is at risk, which the plan does not show",
                        loss.consumers(), StreamPath.of(loss.account(), loss.stream()))));
        for (Step step : successor.steps()) {
            if (!covers(step, pendingActions, snapshot)) {
                String kind = step.risk() == Risk.IRREVERSIBLE ? "a new irreversible step" : "a new step";
                excesses.add(kind + " is needed: " + StepLabels.idAndTitle(step));
            }
        }
        actionsByStream(successor)
                .forEach((stream, actions) -> excesses.addAll(findOtherValues(stream, actions, snapshot)));
        return excesses;
    }

    // Steps

    private boolean covers(Step step, Set<Action> pendingActions, ClusterSnapshot snapshot) {
        Action action = step.action();
        if (action.completionEvidence() == Action.CompletionEvidence.OPERATOR_CONFIRMATION) {
            return approved.sitesToAttest().contains(action.site());
        }
        if (!StepWork.changesCluster(action)) {
            return true;
        }
        if (isPlainRestart(action) && pendingActions.stream().anyMatch(LimitCheck::isPlainRestart)) {
            return true; // Any server can be the one that forgets removed names. The planner spares new streams.
        }
        if (action.is(Trait.NEEDS_DRIVER) || action.is(Trait.RECREATES_STREAM)) {
            // Doing these twice could discard what the server or the stream has received since.
            return isApproved(step) && (pendingActions.contains(action) || !StepWork.isNeeded(step, snapshot));
        }
        if (isApproved(step)) {
            return true;
        }
        if (onlyMovesReplicasOrLeaders(action)) {
            return step.risk() != Risk.IRREVERSIBLE || mayDiscardLostReplicas(action.stream());
        }
        return isPartOfApprovedEdit(step);
    }

    private static boolean isPlainRestart(Action action) {
        return action.restartedServer() != null
                && action.installs() == null
                && !action.is(Trait.CONFIGURES_SERVER)
                && action.rebootedServers().isEmpty();
    }

    private boolean isApproved(Step step) {
        Risk risk = approvedRisks.get(step.action());
        return risk != null && (risk == Risk.IRREVERSIBLE || step.risk() != Risk.IRREVERSIBLE);
    }

    private static boolean onlyMovesReplicasOrLeaders(Action action) {
        return action.is(Trait.CHANGES_REPLICAS)
                || action.is(Trait.MOVES_LEADER)
                || action.is(Trait.ONLY_REBALANCES)
                || action.removedStreamPeer() != null
                || !action.sourcingStreams().isEmpty();
    }

    /** Moving a stream without a quorum is irreversible because of the data at risk, which is checked separately. */
    private boolean mayDiscardLostReplicas(@Nullable StreamId stream) {
        return stream != null
                && (mayAbandonReplicasOf(stream) || lossesOf(stream).stream().anyMatch(loss -> severity(loss) > 0));
    }

    /** An edit has less to do if some of its values are at their target already. */
    private boolean isPartOfApprovedEdit(Step step) {
        List<StreamSettingChange> changes = step.action().settingChanges();
        return !changes.isEmpty()
                && approvedByStream.getOrDefault(step.action().stream(), List.of()).stream()
                        .filter(action -> action.settingChanges().containsAll(changes))
                        .anyMatch(action ->
                                step.risk() != Risk.IRREVERSIBLE || approvedRisks.get(action) == Risk.IRREVERSIBLE);
    }

    // Values

    /** A declared stream must end with the placement and the replicas that the approved plan leaves it with. */
    private List<String> findOtherValues(StreamId stream, List<Action> actions, ClusterSnapshot snapshot) {
        StreamConfig config = stream.in(snapshot).map(StreamState::config).orElse(null);
        if (config == null
                || (!declaredStreams.contains(stream) && approved.allows(Allowance.MOVE_UNDECLARED_STREAMS))) {
            return List.of();
        }
        List<Action> approvedActions = approvedByStream.getOrDefault(stream, List.of());
        var excesses = new ArrayList<String>();
        List<String> approvedTags = finalTags(approvedActions).orElse(config.placementTags());
        finalTags(actions)
                .filter(tags -> !Tag.areEquivalent(tags, approvedTags))
                .ifPresent(tags -> excesses.add(Messages.format(
                        "stream `%s` would move to %s, which the plan does not show", stream.path(), tags)));
        int approvedReplicas = finalReplicas(approvedActions).orElse(config.replicas());
        finalReplicas(actions)
                .filter(replicas -> replicas != approvedReplicas)
                .ifPresent(replicas -> excesses.add(Messages.format(
                        "stream `%s` would get %s [replica|replicas], which the plan does not show",
                        stream.path(), replicas)));
        return excesses;
    }

    private static Optional<List<String>> finalTags(List<Action> actions) {
        return actions.stream()
                .flatMap(action -> action.destinationTags().stream())
                .reduce((earlier, later) -> later);
    }

    private static Optional<Integer> finalReplicas(List<Action> actions) {
        return actions.stream()
                .flatMap(action -> action.configuredReplicas().stream().boxed())
                .reduce((earlier, later) -> later);
    }

    private static Map<StreamId, List<Action>> actionsByStream(Plan plan) {
        var actions = new TreeMap<StreamId, List<Action>>();
        for (Step step : plan.steps()) {
            StreamId stream = step.action().stream();
            if (stream != null) {
                actions.computeIfAbsent(stream, key -> new ArrayList<>()).add(step.action());
            }
        }
        return actions;
    }

    // Data at risk

    private boolean covers(LossEntry loss) {
        List<LossEntry> shown = lossesOf(loss.id());
        if (loss.impact().keepsAllMessages()) {
            return true;
        }
        if (severity(loss) == 0) {
            return shown.stream().anyMatch(other -> other.impact() == loss.impact());
        }
        if (shown.isEmpty()) {
            return mayAbandonReplicasOf(loss.id());
        }
        return shown.stream()
                .anyMatch(other -> severity(other) >= severity(loss) && other.lastSequence() <= loss.lastSequence());
    }

    /** Ranks what the loss of replicas does to a stream: nothing, the loss of its quorum, or of all its replicas. */
    private static int severity(LossEntry loss) {
        return switch (loss.impact()) {
            case MAJORITY_ALIVE,
                    SINGLE_ALIVE,
                    FEWER_SITES,
                    FEWER_REPLICAS,
                    MESSAGES_DELETED,
                    STREAM_DELETED,
                    REPLICA_DAMAGED,
                    REPLICA_DISCARDED -> 0;
            case MINORITY_ALIVE, ONE_COPY_ALIVE -> 1;
            case NONE_ALIVE, SINGLE_LOST -> 2;
        };
    }

    private List<LossEntry> lossesOf(StreamId stream) {
        return approvedLosses.getOrDefault(stream, List.of());
    }

    private boolean mayAbandonReplicasOf(StreamId stream) {
        return approved.allows(Allowance.ABANDON_UNLISTED_REPLICAS) && !declaredStreams.contains(stream);
    }

    private boolean mayResetConsumersOf(StreamId stream, ClusterSnapshot snapshot) {
        return approved.allows(Allowance.RESET_CONSUMERS_OF_SINGLE_REPLICAS)
                && !declaredStreams.contains(stream)
                && stream.in(snapshot)
                        .filter(state -> state.config().replicas() == 1)
                        .isPresent();
    }

    /** The approved loss of all messages covers this risk, unless the plan restores them from a backup. */
    private boolean mayRiskUnconsumedMessagesOf(StreamId stream) {
        return lossesOf(stream).stream().anyMatch(loss -> loss.impact().hasNoSurvivor() && loss.backup() == null)
                || (approved.allows(Allowance.REPLICATE_INTEREST_STREAMS) && !declaredStreams.contains(stream));
    }

    private boolean covers(ConsumerLoss loss, ClusterSnapshot snapshot) {
        boolean isShown = approved.consumers().stream()
                .filter(other ->
                        other.account().equals(loss.account()) && other.stream().equals(loss.stream()))
                .filter(other -> other.outcome() == loss.outcome())
                .anyMatch(other -> loss.outcome() != ConsumerLoss.Outcome.DELETED
                        || other.consumers().containsAll(loss.consumers()));
        return isShown
                || switch (loss.outcome()) {
                    case KEPT, WAITS -> true;
                    case LOST ->
                        approved.allows(Allowance.ABANDON_UNLISTED_REPLICAS)
                                || mayResetConsumersOf(new StreamId(loss.account(), loss.stream()), snapshot);
                    case MAY_SKIP -> mayRiskUnconsumedMessagesOf(new StreamId(loss.account(), loss.stream()));
                    case DELETED, GOES_BACK -> false;
                };
    }
}

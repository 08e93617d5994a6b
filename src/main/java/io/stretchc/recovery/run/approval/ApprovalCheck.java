package io.stretchc.recovery.run.approval;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.ApprovalLimits.Allowance;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.ConsumerLoss.Outcome;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LossEntry.Impact;
import io.stretchc.recovery.plan.LossEntry.ReplicaChoice;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.risk.ConsumerResets;
import io.stretchc.recovery.plan.risk.MemoryLosses;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RecordedValues;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the approval of a plan still holds. It is a pure function, and the only place for that decision: {@code apply}
 * asks before its first step, for each successor plan, and before each step's call.
 *
 * <ul>
 *   <li>Replicas and leaders of any stream may move. Every other step must be approved.
 *   <li>An irreversible step is approved once, and for the stream or consumer that the plan saw.
 *   <li>Every risk to messages and consumers must be shown, or be covered by an {@linkplain Allowance allowance}.
 *       Greater counts are covered, because every stream that is in use grows.
 *   <li>A declared stream gets only the approved values, and nobody has changed the old ones.
 * </ul>
 *
 * <p>Each method takes the <i>pending</i> steps: those of the plan in effect that are not done yet.
 */
public final class ApprovalCheck {

    private final Risks approved;
    private final ApprovalLimits limits;
    private final Map<StreamId, StreamSpec> declaredStreams = new HashMap<>();
    private final Map<Action, Risk> approvedRisks = new HashMap<>();
    private final Map<StreamId, List<Action>> approvedByStream;
    private final Map<StreamId, List<LossEntry>> approvedLosses;
    private final Map<StreamId, List<ConsumerLoss>> approvedConsumers;

    /** Creates the check for any kind of plan. */
    public ApprovalCheck(Risks approved, ApprovalLimits limits, Topology topology) {
        this.approved = approved;
        this.limits = limits;
        topology.streams().forEach(stream -> declaredStreams.put(StreamId.of(stream), stream));
        approved.steps()
                .forEach(step -> approvedRisks.merge(
                        step.action().withoutBans(), step.risk(), BinaryOperator.maxBy(Comparator.naturalOrder())));
        approvedByStream = actionsByStream(approved.steps());
        approvedLosses = approved.losses().stream().collect(Collectors.groupingBy(LossEntry::id));
        approvedConsumers = approved.consumers().stream().collect(Collectors.groupingBy(ConsumerLoss::streamId));
    }

    public static ApprovalCheck of(Plan approved, ResolvedTopology topology) {
        return new ApprovalCheck(
                new Risks(approved.steps(), approved.losses(), approved.consumers(), approved.messageEffects()),
                approved.requireLimits(),
                topology.source());
    }

    /**
     * Returns one clause for each of the present risks that exceeds the approval.
     *
     * @param snapshot the snapshot in which the risks were found
     */
    public List<String> findExcesses(Risks present, List<Step> pending, ClusterSnapshot snapshot) {
        List<Step> stops =
                present.steps().stream().filter(ApprovalCheck::stopsServers).toList();
        var excesses = new ArrayList<>(findUncoveredData(
                present,
                loss -> loss.isLostWithMemory() ? mayEmpty(loss, stops, pending, snapshot) : covers(loss),
                (stream, consumer) -> wasUnlisted(stream, consumer, snapshot) || mayReset(stream, consumer, snapshot)));
        Set<Action> pendingActions =
                pending.stream().map(step -> step.action().withoutBans()).collect(Collectors.toSet());
        for (Step step : present.steps()) {
            if (!covers(step, pendingActions, snapshot)) {
                String kind = step.risk() == Risk.IRREVERSIBLE ? "a new irreversible step" : "a new step";
                excesses.add(kind + " is needed: " + StepLabels.idAndTitle(step));
            }
        }
        if (findAssumption(approved).isEmpty()) {
            findAssumption(present)
                    .ifPresent(step -> excesses.add(
                            "a precondition of step " + StepLabels.idAndTitle(step) + " can no longer be verified"));
        }
        actionsByStream(present.steps())
                .forEach((stream, actions) -> excesses.addAll(findOtherValues(stream, actions, snapshot)));
        return excesses;
    }

    /** Does the same for risks without steps, which is how the stages of mirrored clusters are approved. */
    public List<String> findExcesses(List<LossEntry> losses, List<ConsumerLoss> consumers) {
        return findUncoveredData(Risks.ofData(losses, consumers), this::covers, (stream, consumer) -> false);
    }

    /**
     * Returns one clause for each risk to messages or consumers that is not covered.
     *
     * @param mayBeUnnamed the consumers that may lose their position although the plan does not name them
     */
    private List<String> findUncoveredData(
            Risks present, Predicate<LossEntry> isCovered, BiPredicate<StreamId, String> mayBeUnnamed) {
        var excesses = new ArrayList<String>();
        present.losses().stream()
                .filter(isCovered.negate())
                .forEach(loss -> excesses.add(Messages.format(
                        "stream `%s` has data at risk that the plan does not show: %s",
                        loss.id().path(), loss.reason())));
        for (ConsumerLoss loss : present.consumers()) {
            List<String> consumers = findUncoveredConsumers(loss, mayBeUnnamed);
            if (!consumers.isEmpty()) {
                excesses.add(Messages.format(
                        "the position of %s of stream `%s` is at risk, which the plan does not show: %s",
                        consumers, loss.streamId().path(), loss.reason()));
            }
        }
        findUncoveredEffects(present.messageEffects())
                .forEach(effect -> excesses.add(Risks.describe(effect) + ", which the plan does not show"));
        return excesses;
    }

    /** Finds a step that would assume a precondition which the servers do not report. */
    private static Optional<Step> findAssumption(Risks risks) {
        return risks.steps().stream()
                .filter(step -> step.before().stream()
                        .anyMatch(condition -> condition.describeAssumption().isPresent()))
                .findFirst();
    }

    /**
     * Returns one clause for each target of a pending step that somebody has edited or replaced since the plan was
     * created. A setting that already has its new value is no change.
     */
    public List<String> findChangedTargets(List<Step> pending, ClusterSnapshot snapshot) {
        var byStream = new LinkedHashMap<StreamId, List<Step>>();
        var changes = new ArrayList<String>();
        for (Step step : pending) {
            findReplacedTarget(step, pending, snapshot).ifPresent(changes::add);
            Optional.ofNullable(step.action().stream())
                    .ifPresent(stream -> byStream.computeIfAbsent(stream, id -> new ArrayList<>())
                            .add(step));
        }
        byStream.forEach((id, steps) -> id.in(snapshot)
                .filter(stream -> stream.config().isKnown())
                .ifPresent(stream -> changes.addAll(RecordedValues.describeConflicts(stream, steps, snapshot))));
        return changes;
    }

    /** Describes the stream or consumer that has taken the name of an irreversible step's target. */
    public Optional<String> findReplacedTarget(Step step, List<Step> pending, ClusterSnapshot snapshot) {
        return RecordedValues.findLaterCreation(step, snapshot)
                .filter(created -> isAfterEveryStart(created, snapshot)
                        || !hasRestartedAnyServer(pending, snapshot)
                        || (RecordedValues.hasOtherGroup(step, snapshot) && !hasChangedPeers(step, pending, snapshot)))
                .map(created -> Messages.format(
                        "the target of the irreversible step %s was created again after the plan",
                        StepLabels.idAndTitle(step)));
    }

    /** A restarted server can report any time up to its start: that of its replica, or of a repeated request. */
    private static boolean isAfterEveryStart(Instant created, ClusterSnapshot snapshot) {
        return snapshot.servers().stream()
                .flatMap(server -> Stream.ofNullable(server.live().started()))
                .allMatch(
                        started -> created.isAfter(OffsetDateTime.parse(started).toInstant()));
    }

    private boolean hasRestartedAnyServer(List<Step> pending, ClusterSnapshot snapshot) {
        return approved.steps().stream()
                .map(Step::action)
                .filter(action -> action.restartedServer() != null)
                .anyMatch(restart -> pending.stream()
                        .noneMatch(
                                step -> step.action().equals(restart) && !RecordedValues.hasRestarted(step, snapshot)));
    }

    /** New peers can give a stream and its consumers new Raft groups. */
    private boolean hasChangedPeers(Step onTarget, List<Step> pending, ClusterSnapshot snapshot) {
        return approved.steps().stream()
                .filter(step -> Objects.equals(step.action().stream(), onTarget.action().stream()))
                .filter(step -> ConsumerResets.changesPeers(step.action()))
                .anyMatch(step -> !pending.contains(step) || !StepWork.isNeeded(step, snapshot));
    }

    private boolean allows(Allowance allowance) {
        return limits.allowances().contains(allowance);
    }

    private boolean allowsFor(Allowance allowance, StreamId stream) {
        return allows(allowance) && !declaredStreams.containsKey(stream);
    }

    /** Returns whether a step or an entry of the loss report is about a stream. */
    public boolean mentions(StreamId stream) {
        return approvedByStream.containsKey(stream) || approvedLosses.containsKey(stream);
    }

    // Steps

    private boolean covers(Step step, Set<Action> pendingActions, ClusterSnapshot snapshot) {
        Action action = step.action().withoutBans();
        if (action.liftsBan()) {
            return true;
        }
        if (action.completionEvidence() == Action.CompletionEvidence.OPERATOR_CONFIRMATION) {
            return approvedRisks.keySet().stream()
                    .anyMatch(other -> other.completionEvidence() == action.completionEvidence()
                            && Objects.equals(other.site(), action.site()));
        }
        if (!StepWork.changesCluster(action) || action.is(Trait.ONLY_INFORMS)) {
            return true;
        }
        if (isPlainRestart(action) && pendingActions.stream().anyMatch(ApprovalCheck::isPlainRestart)) {
            return true; // Any server can be the one that forgets removed names. The planner spares new streams.
        }
        if (onlyMovesReplicasOrLeaders(action)) {
            return step.risk() != Risk.IRREVERSIBLE
                    || mayDiscardLostReplicas(action.stream())
                    || (isApproved(step) && pendingActions.contains(action));
        }
        if (onlyScalesConsumer(step) && approvedRisks.keySet().stream().anyMatch(Action::restartsEmpty)) {
            return true; // A new consumer needs further replicas meanwhile, like the others.
        }
        if (isApproved(step)) {
            return !isApprovedOnlyOnce(step) || pendingActions.contains(action) || !StepWork.isNeeded(step, snapshot);
        }
        return isPartOfApprovedEdit(step, pendingActions);
    }

    /**
     * Doing these twice could discard what the server, stream or consumer has received since. A removed peer can be
     * listed again and a lowered quorum expires, so those steps may be repeated: they only restore their own result.
     */
    private static boolean isApprovedOnlyOnce(Step step) {
        Action action = step.action();
        boolean mayLapse = action.removedMetaPeer() != null || action.is(Trait.EXPIRES);
        return action.is(Trait.NEEDS_DRIVER) || (step.risk() == Risk.IRREVERSIBLE && !mayLapse);
    }

    private static boolean stopsServers(Step step) {
        return !MemoryLosses.findStoppedServers(step.action()).isEmpty();
    }

    private static boolean isPlainRestart(Action action) {
        return action.restartedServer() != null
                && action.installs() == null
                && !action.is(Trait.CONFIGURES_SERVER)
                && action.rebootedServers().isEmpty();
    }

    /** Stopping a server is irreversible because of the data at risk, which is checked separately. */
    private boolean isApproved(Step step) {
        Risk risk = approvedRisks.get(step.action().withoutBans());
        return risk != null && (risk == Risk.IRREVERSIBLE || step.risk() != Risk.IRREVERSIBLE || stopsServers(step));
    }

    private static boolean onlyScalesConsumer(Step step) {
        return step.risk() != Risk.IRREVERSIBLE
                && step.action()
                        .consumerAction()
                        .filter(edit -> edit.changes().size() == 1
                                && edit.changes().get(0).setting().equals(StreamRequest.REPLICAS))
                        .isPresent();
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
    private boolean isPartOfApprovedEdit(Step step, Set<Action> pendingActions) {
        List<StreamSettingChange> changes = step.action().settingChanges();
        Predicate<Action> includesStep = action -> Objects.equals(action.stream(), step.action().stream())
                && action.settingChanges().containsAll(changes);
        Stream<Action> edits = approvedByStream.getOrDefault(step.action().stream(), List.of()).stream()
                .filter(includesStep);
        if (step.risk() != Risk.IRREVERSIBLE) {
            return !changes.isEmpty() && edits.findAny().isPresent();
        }
        return !changes.isEmpty()
                && edits.anyMatch(action -> approvedRisks.get(action) == Risk.IRREVERSIBLE)
                && pendingActions.stream().anyMatch(includesStep);
    }

    // Values

    /** A declared stream must end with the placement and the replicas that the approved plan leaves it with. */
    private List<String> findOtherValues(StreamId stream, List<Action> actions, ClusterSnapshot snapshot) {
        StreamConfig config = stream.in(snapshot).map(StreamState::config).orElse(null);
        if (config == null || allowsFor(Allowance.MOVE_UNDECLARED_STREAMS, stream)) {
            return List.of();
        }
        List<Action> approvedActions = approvedByStream.getOrDefault(stream, List.of());
        var excesses = new ArrayList<String>();
        List<String> approvedTags = finalTags(approvedActions).orElse(config.placementTags());
        finalTags(actions)
                .filter(tags -> !Tag.areEquivalent(tags, approvedTags))
                .ifPresent(tags -> excesses.add(Messages.format(
                        "stream `%s` would move to %s, which the plan does not show", stream.path(), tags)));
        Optional<String> approvedCluster =
                finalCluster(approvedActions).or(() -> stream.in(snapshot).flatMap(snapshot::clusterOf));
        finalCluster(actions)
                .filter(cluster -> !approvedCluster.equals(Optional.of(cluster)))
                .ifPresent(cluster -> excesses.add(Messages.format(
                        "stream `%s` would move to cluster `%s`, which the plan does not show",
                        stream.path(), cluster)));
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

    private static Optional<String> finalCluster(List<Action> actions) {
        return actions.stream()
                .flatMap(action -> action.destinationCluster().stream())
                .reduce((earlier, later) -> later);
    }

    private static Optional<Integer> finalReplicas(List<Action> actions) {
        return actions.stream()
                .flatMap(action -> action.configuredReplicas().stream().boxed())
                .reduce((earlier, later) -> later);
    }

    private static Map<StreamId, List<Action>> actionsByStream(List<Step> steps) {
        var actions = new LinkedHashMap<StreamId, List<Action>>();
        for (Step step : steps) {
            StreamId stream = step.action().stream();
            if (stream != null) {
                actions.computeIfAbsent(stream, key -> new ArrayList<>()).add(step.action());
            }
        }
        return actions;
    }

    // Messages

    private boolean covers(LossEntry loss) {
        if (loss.impact() == Impact.SINGLE_UNSAVED) {
            return allows(Allowance.ABANDON_UNLISTED_REPLICAS)
                    || allows(Allowance.RISKS_OF_STAGE)
                    || lossesOf(loss.id()).stream().anyMatch(other -> other.impact() == loss.impact());
        }
        return shows(loss)
                || (allows(Allowance.RISKS_OF_STAGE) && loss.deleted() != null)
                || (severity(loss) > 0 && lossesOf(loss.id()).isEmpty() && mayAbandonReplicasOf(loss.id()));
    }

    /** Returns whether the loss report has this loss, or a greater one. */
    public boolean shows(LossEntry loss) {
        if (loss.impact().keepsAllMessages() || loss.offline() == LossEntry.Offline.RESUMES) {
            return true;
        }
        return lossesOf(loss.id()).stream()
                .anyMatch(other -> severity(loss) == 0
                        ? other.impact() == loss.impact() && isChoiceWithin(loss, other)
                        : severity(other) >= severity(loss) && other.lastSequence() <= loss.lastSequence());
    }

    /** Returns whether the same replicas are kept, and their known differences are within the approved bounds. */
    private static boolean isChoiceWithin(LossEntry present, LossEntry approved) {
        ReplicaChoice choice = present.choice();
        ReplicaChoice approvedChoice = approved.choice();
        if (choice == null || approvedChoice == null) {
            return choice == null;
        }
        boolean keepsDiscarded = choice.kept().stream()
                .anyMatch(server -> approvedChoice.damaged().contains(server)
                        && !approvedChoice.kept().contains(server));
        return !keepsDiscarded
                && choice.leastDeleted() <= approved.countDeleted()
                && choice.leastRestored() <= approvedChoice.restored();
    }

    /** Ranks what the loss of replicas does to a stream: nothing, the loss of its quorum, or of all its replicas. */
    private static int severity(LossEntry loss) {
        if (loss.impact().hasNoSurvivor()) {
            return 2;
        }
        return loss.impact() == Impact.MINORITY_ALIVE || loss.impact() == Impact.ONE_COPY_ALIVE ? 1 : 0;
    }

    private List<LossEntry> lossesOf(StreamId stream) {
        return approvedLosses.getOrDefault(stream, List.of());
    }

    /** Returns whether a failover may continue without replicas of a stream that its plan does not list. */
    public boolean mayAbandonReplicasOf(StreamId stream) {
        return allowsFor(Allowance.ABANDON_UNLISTED_REPLICAS, stream);
    }

    /** Returns whether the loss report says that a stream loses the messages that it has in memory. */
    public boolean showsEmptying(StreamId stream) {
        return lossesOf(stream).stream().anyMatch(LossEntry::isLostWithMemory);
    }

    private static boolean stopsAllHolders(Step step, LossEntry loss) {
        return MemoryLosses.findStoppedServers(step.action()).containsAll(loss.survivors());
    }

    /**
     * The approval is for the messages of the process that the plan saw, not for those that a new one has received.
     *
     * @param stops the present steps that stop servers
     */
    private boolean mayEmpty(LossEntry loss, List<Step> stops, List<Step> pending, ClusterSnapshot snapshot) {
        return loss.messages() == 0
                || stops.stream().noneMatch(step -> stopsAllHolders(step, loss))
                || (showsEmptying(loss.id())
                        && pending.stream()
                                .anyMatch(step -> step.risk() == Risk.IRREVERSIBLE
                                        && stopsAllHolders(step, loss)
                                        && !RecordedValues.hasRestarted(step, snapshot)));
    }

    /**
     * Returns the effects that are neither shown, with any count, nor the purpose of their change. A stream whose lost
     * replicas may be discarded may also be scaled down for that.
     */
    public List<MessageEffect> findUncoveredEffects(List<MessageEffect> effects) {
        return effects.stream()
                .filter(effect -> !allows(Allowance.RISKS_OF_STAGE) && !effect.isImpliedByChange())
                .filter(effect ->
                        effect.cause() != MessageEffect.Cause.SCALED_TO_ONE || !mayDiscardLostReplicas(effect.stream()))
                .filter(effect -> approved.messageEffects().stream().noneMatch(effect::isLike))
                .toList();
    }

    // Consumers

    /** An entry for unlisted consumers only says what could not be seen this time. */
    private List<String> findUncoveredConsumers(ConsumerLoss loss, BiPredicate<StreamId, String> mayBeUnnamed) {
        return loss.consumers().stream()
                .filter(consumer -> !allows(Allowance.RISKS_OF_STAGE) && !loss.isAboutUnlisted())
                .filter(consumer -> !covers(loss.streamId(), consumer, loss.outcome(), mayBeUnnamed))
                .toList();
    }

    /** A restore and a new replica of an interest stream are risks to the stream's consumers, whichever it then has. */
    private boolean covers(
            StreamId stream, String consumer, Outcome outcome, BiPredicate<StreamId, String> mayBeUnnamed) {
        List<String> shown = findShownConsumers(stream, outcome);
        return switch (outcome) {
            case KEPT, WAITS -> true;
            case DELETED -> shown.contains(consumer);
            case LOST -> shown.contains(consumer) || losesAllMessages(stream) || mayBeUnnamed.test(stream, consumer);
            case GOES_BACK -> !shown.isEmpty() || lossesOf(stream).stream().anyMatch(loss -> loss.backup() != null);
            case MAY_RESET -> !shown.isEmpty() || losesAllMessages(stream) || mayBeUnnamed.test(stream, consumer);
            case MAY_SKIP ->
                !shown.isEmpty() || losesAllMessages(stream) || allowsFor(Allowance.REPLICATE_INTEREST_STREAMS, stream);
        };
    }

    private List<String> findShownConsumers(StreamId stream, Outcome outcome) {
        return approvedConsumers.getOrDefault(stream, List.of()).stream()
                .filter(other -> other.outcome() == outcome)
                .flatMap(other -> other.consumers().stream())
                .toList();
    }

    /** Returns whether a consumer has no reachable replica, and the plan says that it could not list such consumers. */
    private boolean wasUnlisted(StreamId stream, String consumer, ClusterSnapshot snapshot) {
        return approvedConsumers.containsKey(LossEntry.UNLISTED_STREAMS)
                && stream.in(snapshot)
                        .flatMap(state -> state.consumer(consumer))
                        .filter(ConsumerState::isListedOnly)
                        .isPresent();
    }

    /** Returns a warning for the consumers of each stream that may be reset, although the plan does not name them. */
    public List<String> describeUnnamedResets(List<ConsumerLoss> covered) {
        var warnings = new ArrayList<String>();
        for (ConsumerLoss loss : covered) {
            StreamId stream = loss.streamId();
            var unnamed = new ArrayList<>(loss.consumers());
            unnamed.removeAll(findShownConsumers(stream, Outcome.LOST));
            if (loss.outcome() == Outcome.LOST
                    && !loss.isAboutUnlisted()
                    && !unnamed.isEmpty()
                    && !losesAllMessages(stream)) {
                warnings.add(Messages.format(
                        "Warning: in stream `%s`, %s may be reset to the deliver policy. The plan could not list [it|them].",
                        stream.path(), unnamed));
            }
        }
        return warnings;
    }

    /** No position has a meaning after that, unless the plan restores the messages from a backup. */
    private boolean losesAllMessages(StreamId stream) {
        return lossesOf(stream).stream()
                .anyMatch(loss -> loss.backup() == null && (loss.impact().hasNoSurvivor() || loss.isLostWithMemory()));
    }

    private boolean mayReset(StreamId stream, String consumer, ClusterSnapshot snapshot) {
        boolean isDeclared = Stream.ofNullable(declaredStreams.get(stream))
                .flatMap(spec -> spec.presentConsumers().stream())
                .anyMatch(spec -> spec.name().equals(consumer));
        boolean hasOneReplica = stream.in(snapshot)
                .filter(state -> state.config().replicas() == 1)
                .isPresent();
        return (!isDeclared && allows(Allowance.ABANDON_UNLISTED_REPLICAS))
                || (hasOneReplica && allowsFor(Allowance.RESET_CONSUMERS_OF_SINGLE_REPLICAS, stream));
    }
}

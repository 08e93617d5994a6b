package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.status.checks.LoadFailures;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerDifference;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.builder.ConsumerGrowth;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.PlanBuilder;
import io.stretchc.recovery.plan.builder.PlanFindings;
import io.stretchc.recovery.plan.builder.StepDraft;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.risk.RetentionLosses;
import io.stretchc.recovery.plan.warning.ConsumerWarning;
import io.stretchc.recovery.steps.ShellWord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the steps that give an existing stream its declared consumers. Deletions come first and creations last, because
 * a stream can limit the number of its consumers, and a work queue rejects overlapping filters. {@link EarlyConsumerChanges}
 * precede the edit of the stream.
 */
final class ConsumerPlanner {
    private static final String DELIVER_SUBJECT = "deliver_subject";
    private static final String INACTIVE_THRESHOLD = "inactive_threshold";
    private static final List<String> DISRUPTIVE_SETTINGS =
            List.of(DELIVER_SUBJECT, INACTIVE_THRESHOLD, ConsumerEdit.PAUSE_UNTIL, StreamRequest.REPLICAS);

    private final PlanningContext context;
    private final StreamAssessment stream;
    private final StreamSpec spec;
    private final List<ConsumerDifference> differences;
    private final ConsumerChangeRules rules;
    private final EarlyConsumerChanges early;

    /**
     * Compares the consumers of a stream with their declarations.
     *
     * @param droppedSettings the settings that only the previous topology declared, which return to their defaults
     * @param edit the change of the stream itself in the same plan
     */
    ConsumerPlanner(
            PlanningContext context,
            StreamAssessment stream,
            StreamSpec spec,
            List<String> droppedSettings,
            StreamEditPlanner edit,
            List<ServerName> restarted) {
        this.context = context;
        this.stream = stream;
        this.spec = spec;
        List<ConsumerDifference> found = ConsumerDifference.findAll(stream.state(), spec, droppedSettings).stream()
                .filter(difference -> !isUnloaded(difference, restarted))
                .toList();
        var order = ConsumerOrder.of(stream.state(), spec, found);
        differences = order.differences();
        rules = new ConsumerChangeRules(stream.state(), spec, order, context.runningVersions());
        early = new EarlyConsumerChanges(stream.state(), spec, differences, edit, context.runningVersions());
    }

    /** The settings of a consumer that no server has loaded can be compared only after a restart has brought it back. */
    private boolean isUnloaded(ConsumerDifference difference, List<ServerName> restarted) {
        return difference.kind() != ConsumerDifference.Kind.DELETE
                && stream.state()
                        .consumer(difference.name())
                        .filter(consumer -> !consumer.isListedOnly())
                        .isEmpty()
                && (!context.unloaded()
                                .serversOf(stream.state(), difference.name())
                                .isEmpty()
                        || (isSuspected(difference) && restarted.containsAll(stream.peers())));
    }

    private boolean isSuspected(ConsumerDifference difference) {
        return stream.state()
                .consumer(difference.name())
                .filter(consumer -> context.unloaded().isSuspected(stream.state(), consumer))
                .isPresent();
    }

    /** Returns what {@code validate} cannot find, because it depends on the consumers that run. */
    List<Refusal> findRefusals() {
        return Stream.of(
                        refuseUnknownSettings(),
                        rules.findRefusals().stream(),
                        differences.stream().flatMap(difference -> refuseUnsafeGrowth(difference).stream()))
                .flatMap(refusals -> refusals)
                .toList();
    }

    private Stream<Refusal> refuseUnknownSettings() {
        return differences.stream()
                .filter(difference -> difference.kind() == ConsumerDifference.Kind.UNKNOWN)
                .map(difference -> Refusal.ofLiteral(
                        Refusal.Reason.STREAM_NOT_SETTLED,
                        """
                        The settings of consumer `%s` of stream `%s` are unknown: no reachable server has a replica of it.

                        If it was just created, run this command again. %s""",
                        difference.name(),
                        stream.id().path(),
                        isSuspected(difference) ? LoadFailures.IF_SUSPECTED : adviseDeletion(difference)));
    }

    private String adviseDeletion(ConsumerDifference difference) {
        return Messages.format(
                "If it is lost, delete it with `nats consumer rm -f -- %s`, and the next plan creates it.",
                ShellWord.joinQuoted(stream.name(), difference.name()));
    }

    /** Adds the steps that precede the edit of the stream. */
    void addEarlySteps(PlanBuilder steps, PlanFindings findings) {
        addSteps(early.findEarly(), steps, findings);
    }

    /** Adds the other steps, with their entries in the loss report. */
    void addSteps(PlanBuilder steps, PlanFindings findings) {
        addSteps(early.findRemaining(), steps, findings);
        findDeletedMessages().ifPresent(findings::addLoss);
    }

    private void addSteps(List<ConsumerDifference> selected, PlanBuilder steps, PlanFindings findings) {
        for (ConsumerDifference difference : selected) {
            switch (difference.kind()) {
                case DELETE -> addDeletion(difference, steps, findings);
                case UPDATE -> addUpdate(difference, steps, findings);
                case RECREATE -> addRecreation(difference, steps, findings);
                case CREATE ->
                    steps.consumers()
                            .create(stream.id(), difference.declared())
                            .addWithReason("The consumer is in the topology, but not in the cluster.");
                case UNKNOWN -> throw new IllegalStateException("The plan was refused for " + difference.name());
            }
        }
    }

    private void addDeletion(ConsumerDifference difference, PlanBuilder steps, PlanFindings findings) {
        String reason = "The topology declares the consumer absent. " + describePosition(difference);
        steps.consumers().delete(stream.id(), difference.name()).addWithReason(reason);
        findings.addLoss(toLoss(difference, ConsumerLoss.Outcome.DELETED, reason));
    }

    private void addUpdate(ConsumerDifference difference, PlanBuilder steps, PlanFindings findings) {
        List<StreamSettingChange> changes = growth().prepare(steps, difference.name(), difference.changes());
        StepDraft step = steps.consumers().edit(stream.id(), difference.name(), changes);
        String undo = "restore the previous settings";
        Set<String> settings =
                difference.changes().stream().map(StreamSettingChange::setting).collect(Collectors.toSet());
        String reason = describe(difference.changes()) + " The consumer keeps its position.";
        warnOfUpdate(difference, settings, findings);
        if (deletesMessages(difference)) {
            step.irreversible()
                    .addWithReason(reason + " The stream deletes the messages that only the old filter needs.");
        } else if (ConsumerEdit.FILTERS.stream().anyMatch(settings::contains)) {
            step.disruptive(undo).addWithReason(reason + " The new filter applies from there on.");
        } else if (DISRUPTIVE_SETTINGS.stream().anyMatch(settings::contains)) {
            step.disruptive(undo).addWithReason(reason);
        } else {
            step.safe(undo).addWithReason(reason);
        }
    }

    private ConsumerGrowth growth() {
        return new ConsumerGrowth(context, stream, spec.replicas());
    }

    private Optional<Refusal> refuseUnsafeGrowth(ConsumerDifference difference) {
        return growth().explainObstacle(difference.changes())
                .filter(clause -> difference.kind() == ConsumerDifference.Kind.UPDATE)
                .map(clause -> Refusal.of(Refusal.Reason.ACCOUNT_LIMIT, """
                        Consumer `%s` of stream `%s` cannot be scaled. Its account does not allow it: %s.

                        Raise the limits of the account, or change the consumer in the topology.""", difference.name(), stream.id(), clause));
    }

    private void warnOfUpdate(ConsumerDifference difference, Set<String> settings, PlanFindings findings) {
        if (rules.skipsFollowers(difference)) {
            findings.warn(new ConsumerWarning.ConsumerMayStall(difference.name(), stream.id()));
        }
        if (settings.contains(DELIVER_SUBJECT)) {
            findings.warn(new ConsumerWarning.SubscribersMustStop(difference.name(), stream.id()));
        }
        long threshold = difference.declared().settings().number(INACTIVE_THRESHOLD);
        if (settings.contains(INACTIVE_THRESHOLD) && threshold > 0) {
            findings.warn(new ConsumerWarning.ConsumerMayExpire(
                    difference.name(), stream.id(), hasInterestRetention(), threshold));
        }
    }

    private boolean deletesMessages(ConsumerDifference difference) {
        return hasInterestRetention() && (difference.kind().losesPosition() || difference.narrowsFilter());
    }

    /** The edit of the stream comes first, and may change its retention. */
    private boolean hasInterestRetention() {
        return spec.config().retention().equals("interest");
    }

    private void addRecreation(ConsumerDifference difference, PlanBuilder steps, PlanFindings findings) {
        List<String> immutable = ConsumerEdit.findImmutable(difference.changes()).stream()
                .map(StreamSettingChange::setting)
                .toList();
        String reason = Messages.format(
                        "nats-server cannot update %s, so the consumer is deleted and created again.", immutable)
                + " " + describePosition(difference) + " "
                + describeNewStart(difference.declared().settings());
        steps.consumers()
                .recreate(stream.id(), stateOf(difference), difference.changes())
                .addWithReason(describe(difference.changes()) + " " + reason);
        findings.addLoss(toLoss(difference, ConsumerLoss.Outcome.LOST, reason));
    }

    private String describePosition(ConsumerDifference difference) {
        ConsumerState.Live position = stateOf(difference).live();
        if (position == null) {
            return "Its position, which is unknown because it has no leader, is lost.";
        }
        return Messages.format(
                "Its position is lost: it has acknowledged up to sequence %s, and has %s left to process.",
                position.ackFloor(), Messages.formatCount(position.pending() + position.ackPending(), "message"));
    }

    private static String describeNewStart(DeclaredSettings settings) {
        return switch (settings.text("deliver_policy")) {
            case "all" -> "It then delivers all stored messages, including those that were already processed.";
            case "new" -> "It then delivers only new messages, and skips those that were left.";
            case "by_start_sequence" -> "It then starts at sequence " + settings.number("opt_start_seq") + ".";
            case "by_start_time" -> "It then starts at " + Messages.quote(settings.text("opt_start_time")) + ".";
            case "last_per_subject" -> "It then starts with the last message of each subject, and skips earlier ones.";
            default -> "It then starts with the last message, and skips earlier ones.";
        };
    }

    /** An interest stream deletes the messages that no remaining consumer needs, also during a recreation. */
    private Optional<LossEntry> findDeletedMessages() {
        List<ConsumerState> deleted = differences.stream()
                .filter(this::deletesMessages)
                .map(this::stateOf)
                .toList();
        long unacknowledged = deleted.stream()
                .mapToLong(consumer -> RetentionLosses.countUnprocessed(consumer, stream.state()))
                .sum();
        if (unacknowledged == 0) {
            return Optional.empty(); // `apply` counts them again before each step.
        }
        return Optional.of(LossReport.forDeletedInterest(
                stream, deleted.stream().map(ConsumerState::name).toList(), unacknowledged));
    }

    private ConsumerState stateOf(ConsumerDifference difference) {
        return stream.state().consumer(difference.name()).orElseThrow();
    }

    private ConsumerLoss toLoss(ConsumerDifference difference, ConsumerLoss.Outcome outcome, String reason) {
        return new ConsumerLoss(stream.account(), stream.name(), List.of(difference.name()), outcome, reason);
    }

    private static String describe(List<StreamSettingChange> changes) {
        return changes.stream()
                .flatMap(change -> change.details().stream())
                .map(SettingChange::describe)
                .collect(Collectors.joining(", ", "", "."));
    }
}

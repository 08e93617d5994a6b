package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.ConsumerLimits;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.PlanBuilder;
import io.stretchc.recovery.plan.builder.PlanFindings;
import io.stretchc.recovery.plan.builder.StepDraft;
import io.stretchc.recovery.plan.builder.StreamSteps;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the step that gives one existing stream its declared settings, or finds why no update can. The placement and
 * the number of replicas are changed by other steps.
 */
final class StreamEditPlanner {
    private final PlanningContext context;
    private final StreamAssessment stream;
    private final StreamSpec spec;

    /** The changed top-level fields of the configuration. */
    private final List<StreamSettingChange> changes;

    /** The individual settings within those fields. */
    private final List<SettingChange> details;

    /**
     * Compares a stream with its declaration.
     *
     * @param droppedSettings the settings that only the previous topology declared, which return to their defaults
     */
    StreamEditPlanner(PlanningContext context, StreamAssessment stream, StreamSpec spec, List<String> droppedSettings) {
        this.context = context;
        this.stream = stream;
        this.spec = spec;
        List<StreamSettingChange> declared =
                StreamEdit.changes(stream.state().config().json(), spec, droppedSettings).stream()
                        .filter(change ->
                                stream.cluster() == null || !change.setting().equals(StreamRequest.PLACEMENT_CLUSTER))
                        .toList();
        changes =
                movesWithLimitsRetention() ? Lists.concat(declared, List.of(StreamEdit.toLimitsRetention())) : declared;
        details = changes.stream().flatMap(change -> change.details().stream()).toList();
    }

    /**
     * The new replicas of an interest stream discard messages until its consumers have moved too (2.15.4). In another
     * cluster all replicas are new, so none would be left with those messages.
     */
    private boolean movesWithLimitsRetention() {
        return stream.changesCluster()
                && !stream.isDegraded()
                && stream.state().config().hasInterestRetention()
                && spec.config().retention().equals("interest")
                && !stream.state().consumers().isEmpty()
                && ServerFact.RETENTION_CHANGES.isTrueFor(context.version());
    }

    /** Adds the step that ends the limits retention of a move, if the stream has it. It must follow all new replicas. */
    void addStepAfterMove(PlanBuilder steps, PlanFindings findings) {
        if (movesWithLimitsRetention()) {
            findings.warn(new PlacementWarning.MovesWithLimitsRetention(stream.id()));
            steps.streams()
                    .edit(stream, List.of(StreamEdit.toInterestRetention()))
                    .disruptive("set `retention: limits`")
                    .addWithReason("The stream and its consumers have moved, so it gets its declared retention back."
                            + " It then removes the messages that no consumer needs.");
        }
    }

    /** Returns the reasons why the stream cannot get its declared settings. */
    List<Refusal> findRefusals() {
        StreamConfig config = stream.state().config();
        var refusals = new ArrayList<Refusal>();
        details.stream()
                .filter(change -> !StreamUpdateRules.accepts(change, context.version()))
                .forEach(change -> refusals.add(refuseUnsupported(change)));
        if (!changes.isEmpty()) {
            StreamUpdateRules.incompatibilities(config.json(), changes)
                    .forEach(conflict -> refusals.add(refuseIncompatible(conflict)));
        }
        findMirrorDirectConflict().ifPresent(conflict -> refusals.add(refuseIncompatible(conflict)));
        if (spec.replicas() > 1 && config.parsed().persistsAsynchronously()) {
            refusals.add(refuseIncompatible("`persist_mode: async` allows only one replica"));
        }
        findExceededConsumerLimits().forEach(conflict -> refusals.add(refuseIncompatible(conflict)));
        return refusals;
    }

    /** nats-server rejects limits below the values of a consumer, and a plan edits consumers after their stream. */
    private Stream<String> findExceededConsumerLimits() {
        if (changes.stream().noneMatch(change -> change.setting().equals(ConsumerLimits.SETTING))) {
            return Stream.empty();
        }
        return stream.state().consumers().stream().flatMap(this::findExceededLimits);
    }

    private Stream<String> findExceededLimits(ConsumerState consumer) {
        var settings = new StreamSettings(consumer.json());
        Stream<String> exceeded = ConsumerLimits.findExceeded(spec, settings::get).stream()
                .map(setting -> Messages.format(
                        "`%s` of consumer `%s` exceeds `consumer_limits`; lower it in an earlier change",
                        setting, consumer.name()));
        if (ServerFact.UNSET_CONSUMER_LIMITS_IGNORED.isTrueFor(context.version())) {
            return exceeded;
        }
        Stream<String> unlimited = ConsumerLimits.findUnlimited(spec, settings::get).stream()
                .map(setting -> Messages.format(
                        "nats-server %s changes `consumer_limits` only if they also cover `%s` of consumer `%s`",
                        context.version(), setting, consumer.name()));
        return Stream.concat(exceeded, unlimited);
    }

    private Refusal refuseUnsupported(SettingChange change) {
        boolean newerVersionAccepts = StreamUpdateRules.accepts(change, KnownVersions.newest());
        String version = newerVersionAccepts ? context.version() + " " : "";
        String upgradeAdvice = newerVersionAccepts
                ? ", or upgrade first (`stretchc explain --versions` lists the versions that support this" + " change)"
                : "";
        return Refusal.of(
                Reason.UNSUPPORTED_CHANGE, """
                Stream `%s` cannot be updated in place: %s. nats-server %sdoes not support this change on an
                existing stream.

                Revert the setting in the topology%s. To change it anyway, create a new stream that has this one
                in `sources`, then delete this one.""", stream.id().path(), change.describe(), version, upgradeAdvice);
    }

    private Refusal refuseIncompatible(String conflict) {
        return Refusal.ofLiteral(
                Reason.UNSUPPORTED_CHANGE, """
                Stream `%s` has conflicting settings: %s.

                Correct them in the topology. `nats stream info %s` shows the current settings.""", stream.id().path(), conflict, ShellWord.quote(stream.name()));
    }

    private Optional<String> findMirrorDirectConflict() {
        if (changes.stream().noneMatch(change -> change.setting().equals(MirrorDirect.SETTING))) {
            return Optional.empty();
        }
        return MirrorDirect.findContradictingOrigin(context, spec)
                .map(origin -> "`mirror_direct` follows `allow_direct` of the origin " + Messages.quote(origin)
                        + "; change the origin first, with `--target`");
    }

    /** Adds the step if anything changes, with its warnings and its entry in the loss report. */
    void addStep(PlanBuilder steps, PlanFindings findings) {
        if (changes.isEmpty()) {
            return;
        }
        long messages = stream.state().maxOverReplicas(StreamState.Replica::messages);
        long bytes = stream.bytes();
        var reason = new StringJoiner(" ");
        reason.add(details.stream().map(SettingChange::describe).collect(Collectors.joining(", ", "", ".")));

        List<SettingChange> deleting = details.stream()
                .filter(change -> StreamUpdateRules.mayDeleteMessages(change, messages, bytes))
                .toList();
        if (!deleting.isEmpty()) {
            LossEntry loss = LossReport.forDeletion(stream, deleting, messages, bytes);
            findings.addLoss(loss);
            reason.add(loss.reason());
            findings.warn(new DataWarning.MessagesDeleted(stream.id()));
        }
        List<SettingChange> permanent =
                details.stream().filter(StreamUpdateRules::isPermanent).toList();
        permanent.forEach(change -> reason.add(explainPermanentChange(change)));
        List<PlanWarning> disruptions = describeDisruptions();
        disruptions.forEach(findings::warn);

        StepDraft step = steps.streams().edit(stream, changes);
        String undo = "restore the previous settings";
        if (!deleting.isEmpty() || !permanent.isEmpty()) {
            step = step.irreversible();
        } else if (!disruptions.isEmpty() || changesExistingSource()) {
            step = step.disruptive(undo);
        } else {
            step = step.safe(undo);
        }
        step.addWithReason(reason.toString());
    }

    private String explainPermanentChange(SettingChange change) {
        if (change.name().equals(StreamRequest.SEALED)) {
            return StreamSteps.SEALING_IS_PERMANENT;
        }
        if (!StreamUpdateRules.promotesMirror(change)) {
            return Messages.quote(change.name()) + " cannot be disabled once it is enabled.";
        }
        String promotion = "The mirror becomes a regular stream, and stops receiving messages from its origin. It"
                + " cannot become a mirror again.";
        long lag = stream.state().live().origins().stream()
                .mapToLong(StreamState.Origin::lag)
                .sum();
        if (lag == 0) {
            return promotion;
        }
        return promotion + " It is " + Messages.formatCount(lag, "message")
                + " behind its origin: if the origin is up, let the mirror catch up first.";
    }

    /** Returns warnings about changes that publishers or consumers notice. */
    private List<PlanWarning> describeDisruptions() {
        var warnings = new ArrayList<PlanWarning>();
        List<String> uncovered = findUncoveredSubjects();
        if (!uncovered.isEmpty()) {
            warnings.add(new DataWarning.SubjectsDropped(stream.id(), uncovered));
        }
        return warnings;
    }

    private boolean changesExistingSource() {
        return changes.stream()
                .anyMatch(change -> change.field().equals("sources")
                        && !change.before().isEmpty()
                        && !change.after().isEmpty());
    }

    /** Returns the current subjects that no new subject covers completely. */
    private List<String> findUncoveredSubjects() {
        return changes.stream()
                .flatMap(change -> change.droppedSubjects().stream())
                .toList();
    }

    /** Returns whether the stream may receive messages on other subjects afterwards. */
    boolean changesInput() {
        return changes.stream()
                .map(StreamSettingChange::field)
                .anyMatch(List.of("subjects", "subject_transform", "sources")::contains);
    }

    boolean releasesSubjects() {
        return !findUncoveredSubjects().isEmpty();
    }

    StreamId streamId() {
        return stream.id();
    }

    /** Returns the subjects of the stream after the step; empty if they do not change. */
    Optional<List<String>> newSubjects() {
        return changes.stream()
                .filter(change -> change.setting().equals("subjects"))
                .map(StreamSettingChange::newTexts)
                .findFirst();
    }
}

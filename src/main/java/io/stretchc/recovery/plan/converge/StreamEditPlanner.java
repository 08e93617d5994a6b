package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.PlanBuilder;
import io.stretchc.recovery.plan.builder.PlanFindings;
import io.stretchc.recovery.plan.builder.StepDraft;
import io.stretchc.recovery.plan.builder.StreamSteps;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.risk.RetentionLosses;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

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
    List<Refusal> findRefusals(MirrorDirect mirrorDirect) {
        return new StreamEditRules(stream.state(), spec, changes, context.version(), mirrorDirect).findRefusals();
    }

    /**
     * Adds the edit that others depend on, if there is one: it gives up subjects, or sets the {@code allow_direct} that a mirror
     * follows. The former has all changes unless it must wait for subjects.
     */
    void addReleasingStep(PlanBuilder steps, PlanFindings findings, SubjectClaims claims) {
        Optional<StreamSettingChange> release = findSeparateRelease(claims);
        if (release.isPresent()) {
            describeDisruptions(changes).forEach(findings::warn);
            steps.streams()
                    .edit(stream, Lists.concat(List.of(release.get()), findChangeForMirrors()))
                    .disruptive("restore the previous subjects")
                    .addWithReason("Streams exchange subjects, so each first gives up its own. Until a later step gives"
                            + " these to the other stream, their publishers get an error.");
        } else if (releasesSubjects()) {
            addStep(steps, findings, changes);
        } else if (!findChangeForMirrors().isEmpty()) {
            steps.streams()
                    .edit(stream, findChangeForMirrors())
                    .safe("restore the previous setting")
                    .addWithReason("`mirror_direct` of its mirrors follows `allow_direct` of this stream.");
        }
    }

    /** Adds the edit with the changes that {@link #addReleasingStep} has left, if there are any. */
    void addRemainingStep(PlanBuilder steps, PlanFindings findings, SubjectClaims claims) {
        Optional<StreamSettingChange> release = findSeparateRelease(claims);
        List<StreamSettingChange> remaining = Lists.without(changes, findChangeForMirrors());
        if (release.isPresent()) {
            addStep(
                    steps,
                    findings,
                    remaining.stream()
                            .map(change -> change.following(release.get()))
                            .toList());
        } else if (!releasesSubjects() && !remaining.isEmpty()) {
            addStep(steps, findings, remaining);
        }
    }

    /** Returns the change that the mirrors of this stream need before they are created or edited. */
    private List<StreamSettingChange> findChangeForMirrors() {
        return changes.stream()
                .filter(change ->
                        change.setting().equals(MirrorDirect.OF_ORIGIN) && MirrorDirect.isFollowed(spec, context))
                .toList();
    }

    private Optional<StreamSettingChange> findSeparateRelease(SubjectClaims claims) {
        return changes.stream()
                .filter(change -> !change.droppedSubjects().isEmpty())
                .findFirst()
                .flatMap(change -> findClaim()
                        .map(claims::findTaken)
                        .filter(taken -> !taken.isEmpty())
                        .map(taken -> change.withoutTaking(taken, stream.name())));
    }

    /** Adds the step with its warnings and its entry in the loss report. */
    private void addStep(PlanBuilder steps, PlanFindings findings, List<StreamSettingChange> sent) {
        long messages = stream.state().maxOverReplicas(StreamState.Replica::messages);
        long bytes = stream.bytes();
        var reason = new StringJoiner(" ");
        reason.add(details.stream().map(SettingChange::describe).collect(Collectors.joining(", ", "", ".")));

        List<SettingChange> deleting = RetentionLosses.findDeleting(details, stream.state(), context.snapshot());
        if (!deleting.isEmpty()) {
            LossEntry loss = LossReport.forDeletion(stream, deleting, messages, bytes);
            findings.addLoss(loss);
            reason.add(loss.reason());
            findings.warn(new DataWarning.MessagesDeleted(stream.id()));
        } else if (details.stream().anyMatch(change -> StreamUpdateRules.mayDeleteMessages(change, messages, bytes))) {
            reason.add(
                    "This deletes none of the messages that are stored now. `apply` checks that again before the change.");
        }
        List<SettingChange> permanent =
                details.stream().filter(StreamUpdateRules::isPermanent).toList();
        permanent.forEach(change -> reason.add(explainPermanentChange(change)));
        List<PlanWarning> disruptions = describeDisruptions(sent);
        disruptions.forEach(findings::warn);

        StepDraft step = steps.streams().edit(stream, sent);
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
    private List<PlanWarning> describeDisruptions(List<StreamSettingChange> sent) {
        var warnings = new ArrayList<PlanWarning>();
        List<String> uncovered = findUncoveredSubjects(sent);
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
    private static List<String> findUncoveredSubjects(List<StreamSettingChange> sent) {
        return sent.stream()
                .flatMap(change -> change.droppedSubjects().stream())
                .toList();
    }

    /** Returns whether the stream may receive messages on other subjects afterwards. */
    boolean changesInput() {
        return changes.stream()
                .map(StreamSettingChange::field)
                .anyMatch(List.of("subjects", "subject_transform", "sources")::contains);
    }

    boolean changes(String setting) {
        return changes.stream().anyMatch(change -> change.setting().equals(setting));
    }

    private boolean releasesSubjects() {
        return !findUncoveredSubjects(changes).isEmpty();
    }

    Optional<SubjectClaims.Claim> findClaim() {
        return SubjectClaims.Claim.ofEdit(stream.id(), changes);
    }
}

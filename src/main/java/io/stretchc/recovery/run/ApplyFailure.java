package io.stretchc.recovery.run;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.FailureReason;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Ends a run of {@code apply}. The message has a summary line, then the details and the remedy, separated by empty
 * lines; the factory methods format it with {@link Messages#format}.
 */
public final class ApplyFailure extends StretchcException {
    private static final int MAX_LISTED_ITEMS = 8;

    /** The step that stopped the run; null if the failure is not that of a step. */
    private final transient @Nullable Step step;

    public ApplyFailure(Kind kind, Reason reason, String message) {
        this(kind, reason, message, null);
    }

    private ApplyFailure(Kind kind, Reason reason, String message, @Nullable Step step) {
        super(kind, reason, message);
        this.step = step;
    }

    public @Nullable Step step() {
        return step;
    }

    /** Returns the stream whose step has failed; empty if the failure is not that of such a step. */
    public Optional<StreamId> stream() {
        return Optional.ofNullable(step).map(failed -> failed.action().stream());
    }

    /** Returns the first line of the message. */
    public String summary() {
        return getMessage().lines().findFirst().orElse("");
    }

    public ApplyFailure inStep(Step failed) {
        return new ApplyFailure(kind(), (Reason) failureReason().orElseThrow(), getMessage(), failed);
    }

    public boolean hasReason(Reason reason) {
        return failureReason().equals(Optional.of(reason));
    }

    public ApplyFailure withMessage(String message) {
        return new ApplyFailure(kind(), (Reason) failureReason().orElseThrow(), message, step);
    }

    /** The plan must not continue in the present state of the cluster. */
    @FormatMethod
    public static ApplyFailure refused(Reason reason, @FormatString String text, @Nullable Object... values) {
        return new ApplyFailure(Kind.REFUSED, reason, Messages.format(text, values));
    }

    /** The plan stopped part-way, and another run can resume it. */
    @FormatMethod
    public static ApplyFailure stopped(Reason reason, @FormatString String text, @Nullable Object... values) {
        return new ApplyFailure(Kind.STOPPED, reason, Messages.format(text, values));
    }

    /**
     * The cluster has changed since the plan was created.
     *
     * @param changes one clause for each change
     */
    public static ApplyFailure stale(Reason reason, List<String> changes) {
        return refused(reason, """
                    the plan is stale: the cluster has changed since it was created

                    This run made no changes. Differences:%s

                    Create a new plan.""", formatList(changes));
    }

    /** Formats the items of a list in a message, each on a line of its own. A long list is cut off. */
    public static String formatList(List<String> items) {
        String listed = items.stream()
                .limit(MAX_LISTED_ITEMS)
                .map(item -> "\n  - " + item)
                .collect(Collectors.joining());
        return items.size() > MAX_LISTED_ITEMS
                ? listed + "\n  - and " + (items.size() - MAX_LISTED_ITEMS) + " more"
                : listed;
    }

    /** An input file is invalid. */
    @FormatMethod
    public static ApplyFailure invalid(Reason reason, @FormatString String text, @Nullable Object... values) {
        return new ApplyFailure(Kind.INVALID, reason, Messages.format(text, values));
    }

    /** Why a run did not begin, or did not finish. */
    public enum Reason implements FailureReason {
        /** The mirrored sites have other roles than the plan expects. */
        ROLES_CHANGED,
        /** A stream has messages that the primary site lacks, and they are not saved. */
        UNMIRRORED_MESSAGES,
        /** A new primary has taken over, except for some streams. */
        STREAMS_NOT_OPENED,

        /** The plan of one mirrored site has not finished. */
        STAGE_FAILED,
        /** The topology file of the plan was not found. */
        TOPOLOGY_NOT_FOUND,
        /** The topology file differs from the one that the plan was created from. */
        TOPOLOGY_CHANGED,
        /** A compiled configuration is older than the topology. */
        COMPILED_FILES_OUTDATED,
        /** The configuration of a standby server cannot be written. */
        STANDBY_CONFIGURATION_UNWRITABLE,
        /** The plan changes streams of an account without credentials. */
        CREDENTIALS_MISSING,
        /** The driver cannot be set up, for example without a nats-server binary. */
        DRIVER_UNAVAILABLE,
        /** The driver predicts that a step would fail. */
        DRIVER_CANNOT_PERFORM_STEP,
        /** A server would not load some of its streams or consumers after a restart. */
        RESTART_WOULD_NOT_LOAD,
        /** A host that the plan touches did not pass the preflight check. */
        HOST_NOT_READY,
        /** The path of the journal is not a regular file. */
        JOURNAL_NOT_A_FILE,
        /** Another process has the journal open. */
        JOURNAL_IN_USE,
        /** The journal is damaged, or has another format. */
        JOURNAL_INVALID,
        /** An entry cannot be written to the journal. */
        JOURNAL_UNWRITABLE,
        /** The approved id is not that of this plan. */
        APPROVAL_OF_OTHER_PLAN,
        /** {@code --yes} was given for a plan with irreversible steps. */
        IRREVERSIBLE_STEPS_NEED_ID,
        /** The attested site is not one that the plan treats as lost. */
        ATTESTATION_OF_OTHER_SITE,
        /** The operator gave no reason for declaring a site lost. */
        ATTESTATION_WITHOUT_REASON,
        /** An approval, attestation or confirmation is missing, and there is no terminal to ask for it. */
        CONSENT_MISSING,
        /** The operator did not type the expected answer. */
        WRONG_ANSWER,
        /** The backup before the first step could not be started. */
        BACKUP_FAILED,
        /** The backup before the first step lacks a stream that has a leader. */
        BACKUP_INCOMPLETE,
        /** The plan restores a stream, but no backup directory was given. */
        BACKUP_DIRECTORY_MISSING,
        /** A backup is not the one that the plan was created with. */
        BACKUP_CHANGED,
        /** A backup that the plan restores cannot be read. */
        BACKUP_UNUSABLE,
        /** Another run holds the cluster lock. */
        LOCK_HELD,
        /** The cluster lock cannot be checked. */
        LOCK_UNKNOWN,
        /** Another run took the cluster lock while this process was suspended. */
        LOCK_LOST_WHILE_SUSPENDED,
        /** This process was suspended, so its observations are out of date. */
        SUSPENDED,
        /** The thread of the run was interrupted. */
        INTERRUPTED,
        /** The cluster has changed in a way that would give another plan. */
        PLAN_STALE,
        /** The planner now refuses the scenario of the plan. */
        PLAN_NO_LONGER_POSSIBLE,
        /** A step is blocked, and a successor plan takes over. The operator never sees this as a failure. */
        SUPERSEDED,

        /** The goal of a partly applied plan needs more than its approval covers. */
        BEYOND_APPROVAL,

        /** A stream setting has neither the old nor the new value of the plan. */
        STREAM_SETTINGS_CHANGED,
        /** A removal would abandon a stream that the loss report does not list. */
        UNPLANNED_LOSS,
        /** The check before the run found signs of split-brain. */
        SPLIT_BRAIN,
        /** A reachable server belongs to another cluster. */
        FOREIGN_CLUSTER,
        /** Several processes respond under one server name. */
        DUPLICATE_SERVER_NAME,
        /** A server that the plan treats as lost is running. */
        LOST_SERVER_RESPONDS,
        /** A server that the plan treats as lost came back after the plan had begun to change the cluster. */
        LOST_SERVER_RETURNED,
        /** A removed server rejoined the meta group, which has no quorum to remove it again. */
        REMOVED_SERVER_REJOINED,
        /** The cluster cannot be queried. */
        QUERY_FAILED,
        /** The request or driver command of a step failed. */
        CALL_FAILED,
        /** The cluster needs a repair, and the run may make none. */
        REPAIR_NOT_ALLOWED,
        /** The guard keeps a half-done repair from being finished. */
        REPAIR_WITHHELD,
        /** The result of a step was not observed in time. */
        STEP_TIMED_OUT,
        /** A stream was restored without some of its consumers. */
        CONSUMERS_NOT_RESTORED,
        /** A server that a step needs has stopped responding. */
        REQUIRED_SERVER_UNREACHABLE,
        /** Somebody else removed a server that the plan relies on. */
        REQUIRED_SERVER_REMOVED,
        /** A replica that a step relies on has lost its messages. */
        REQUIRED_REPLICA_LOST,
        /** A stream leader lacks messages that one of its replicas has. */
        LEADER_BEHIND_REPLICA,
        /** The stream of a step has halted at a message that its replicas reject. */
        STREAM_HALTED,
        /** A step could lose messages, because a replica lacks some. */
        REPLICA_DAMAGED,
        /** A restarted server is full, or has a write error. */
        SERVER_UNUSABLE,
        /** A server does not serve what it did before a step. */
        SERVER_HARMED,
        /** A server reloaded its configuration, but does not have the new settings. */
        RELOAD_INEFFECTIVE,
        /** An operation on the lab that the plan is applied to failed. */
        LAB_FAILED
    }
}

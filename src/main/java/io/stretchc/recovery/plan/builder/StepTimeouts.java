package io.stretchc.recovery.plan.builder;

import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;
import static io.stretchc.recovery.steps.Trait.CONFIRMS_META_LEADER;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Action.CompletionEvidence;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.ReplicationTimeout;
import java.time.Duration;

/** The timeouts of steps. Each is at least twice what real servers needed. */
final class StepTimeouts {
    /** Counting the servers, or removing a member from the meta group. */
    private static final Duration MEMBERSHIP_TIMEOUT = Duration.ofSeconds(30);

    /** All remaining members may have to vote for the same candidate, and each attempt takes 4 to 9 s (2.10.27). */
    private static final Duration ELECTION_TIMEOUT = Duration.ofMinutes(3);

    /** Up to 2.10, a leader cannot name its successor, so many step-downs may be needed. */
    static final Duration LEADER_TRANSFER_TIMEOUT = Duration.ofMinutes(3);

    /** A step on the host of a server, or one that needs the operator. */
    private static final Duration MANUAL_STEP_TIMEOUT = Duration.ofMinutes(10);

    /** A request to JetStream, such as the update of a stream. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);

    /** Restoring an empty backup. Larger backups get more time. */
    private static final Duration BASE_RESTORE_TIMEOUT = Duration.ofMinutes(3);

    /** A rescue ends by itself after five minutes. */
    static final Duration RESCUE_EXPIRY_TIMEOUT = Duration.ofMinutes(6);

    /** The meta leader marks a killed server as offline after 150 to 240 s. */
    static final Duration OFFLINE_DETECTION_TIMEOUT = Duration.ofMinutes(6);

    private StepTimeouts() {}

    /** Returns the timeout of a step that does not set its own. */
    static Duration defaultFor(Action action) {
        if (needsHostOrOperator(action)) {
            return MANUAL_STEP_TIMEOUT;
        }
        if (action.is(CHECKS_REACHABILITY) || action.removedMetaPeer() != null) {
            return MEMBERSHIP_TIMEOUT;
        }
        if (action.is(MOVES_LEADER)) {
            return LEADER_TRANSFER_TIMEOUT;
        }
        if (awaitsMetaElection(action)) {
            return ELECTION_TIMEOUT;
        }
        return REQUEST_TIMEOUT;
    }

    static Duration forRestore(Backup backup) {
        return BASE_RESTORE_TIMEOUT.plusSeconds(
                Math.max(0, backup.bytes()) / ReplicationTimeout.SLOWEST_BYTES_PER_SECOND);
    }

    private static boolean needsHostOrOperator(Action action) {
        return action.is(NEEDS_DRIVER)
                || action.completionEvidence() == CompletionEvidence.OPERATOR_CONFIRMATION
                || action.completionEvidence() == CompletionEvidence.STORE_COPIES;
    }

    private static boolean awaitsMetaElection(Action action) {
        return action.is(CONFIRMS_META_LEADER)
                && action.is(WAITS)
                && action.awaitedMembers().isEmpty();
    }
}

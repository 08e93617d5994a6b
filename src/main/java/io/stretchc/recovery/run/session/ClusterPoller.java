package io.stretchc.recovery.run.session;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.GapComparison;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.watch.NewGroups;
import io.stretchc.recovery.run.watch.ReplicaWatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Takes the snapshots of a run, and checks the cluster lock. It rides out short connection failures, and notices when
 * the process was suspended.
 */
public final class ClusterPoller {
    /** A gap in activity of this length means that the process was suspended, by Ctrl-Z or with its machine. */
    static final Duration SUSPENSION_THRESHOLD = Duration.ofSeconds(5);

    /** After a longer suspension, the checks that were made before the run are outdated. */
    private static final Duration MAX_SUSPENSION = Duration.ofMinutes(1);

    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(300);

    private final ApplySession session;
    private final NewGroups newGroups;
    private final ReplicaWatch replicaWatch;
    private final ElapsedTimer sinceSnapshot;
    private final ElapsedTimer sinceActivity;
    private @Nullable ClusterSnapshot latest;
    private @Nullable ClusterSnapshot previous;
    private Duration lastObservationTime = Duration.ZERO;

    /** Whether the lock was checked after the latest snapshot. The calls that one snapshot leads to begin together. */
    private boolean isLockChecked;

    ClusterPoller(ApplySession session) {
        this.session = session;
        this.newGroups = new NewGroups(session.plan(), session.clock());
        this.replicaWatch = new ReplicaWatch(session.clock());
        this.sinceSnapshot = new ElapsedTimer(session.clock());
        this.sinceActivity = new ElapsedTimer(session.clock());
    }

    /** Returns the latest snapshot, and takes one if there is none yet. */
    public ClusterSnapshot latest() throws ApplyFailure {
        return latest == null ? observe() : latest;
    }

    /** Returns the snapshot before the latest one, if there is one. */
    public @Nullable ClusterSnapshot previous() {
        return previous;
    }

    /** Returns how long the latest snapshot took. */
    public Duration lastObservationTime() {
        return lastObservationTime;
    }

    /** Records that the engine was busy until now, so that a slow request is not mistaken for a suspension. */
    public void recordActivity() {
        sinceActivity.restart();
    }

    /** Takes a new snapshot. */
    public ClusterSnapshot observe() throws ApplyFailure {
        while (true) {
            try {
                return observeOnce();
            } catch (QueryFault e) {
                recordActivity();
                stopUnlessTransient(e);
                session.say("  " + Messages.toOneLine(e.getMessage()) + " Retrying.");
                sleep(RECONNECT_INTERVAL);
            }
        }
    }

    /** Takes a new snapshot if that is possible at once. For a run that has already failed. */
    public Optional<ClusterSnapshot> tryToObserve() {
        recordActivity();
        try {
            return Optional.of(observeOnce());
        } catch (ApplyFailure | QueryFault e) {
            return Optional.empty();
        }
    }

    private ClusterSnapshot observeOnce() throws ApplyFailure, QueryFault {
        long startNanos = session.clock().nanos();
        if (latest != null) {
            checkSuspension();
        }
        session.lastObservationStartNanos = startNanos;
        ClusterSnapshot snapshot = withoutDifferencesInSizeOnly(replicaWatch.addComparisons(newGroups.excludeFrom(
                session.setup.cluster().look(), session.setup.cluster().consumerDeletions())));
        isLockChecked = false;
        previous = latest;
        latest = snapshot;
        session.copies.recordSnapshot(snapshot);
        session.tagPropagation.recordSnapshot(snapshot, session.plan());
        lastObservationTime = Duration.ofNanos(session.clock().nanos() - startNanos);
        sinceSnapshot.restart();
        recordActivity();
        return snapshot;
    }

    private ClusterSnapshot withoutDifferencesInSizeOnly(ClusterSnapshot snapshot) {
        List<StreamState> doubtful = snapshot.streams().stream()
                .filter(GapComparison::mayDifferInSizeOnly)
                .toList();
        return ComparedGaps.of(session.setup.cluster(), snapshot, doubtful).snapshot();
    }

    private void stopUnlessTransient(QueryFault fault) throws ApplyFailure {
        if (latest == null) {
            throw new ApplyFailure(ApplyFailure.Kind.UNREACHABLE, Reason.QUERY_FAILED, fault.getMessage());
        }
        boolean isPermanent = fault.reason() == QueryFault.Reason.LOGIN || fault.reason() == QueryFault.Reason.TLS;
        if (isPermanent || sinceSnapshot.exceeds(RECONNECT_TIMEOUT)) {
            throw new ApplyFailure(
                    ApplyFailure.Kind.STOPPED,
                    Reason.QUERY_FAILED,
                    fault.getMessage() + "\n\nThe plan is partly applied. Run this command again to resume.");
        }
    }

    /** Returns whether the meta leader has more than this many committed changes left to apply. */
    public boolean exceedsMetaBacklog(long limit, ClusterSnapshot snapshot) {
        Optional<ServerState> leader =
                Optional.ofNullable(snapshot.meta().live().leader()).flatMap(snapshot::server);
        try {
            return leader.isPresent() && session.setup.cluster().metaBacklog(leader.get()) > limit;
        } catch (QueryFault e) {
            return true; // The next snapshot reconnects, or ends the run.
        } finally {
            recordActivity();
        }
    }

    /** Checks the lock, unless that was done since the latest snapshot. */
    public void checkLock() throws ApplyFailure {
        if (isLockChecked) {
            return;
        }
        try {
            CallGuard.checkLock(session.setup.cluster());
        } finally {
            recordActivity();
        }
        isLockChecked = true;
    }

    /** Stops a run that was suspended while another one took over, or for so long that anything may have changed. */
    private void checkSuspension() throws ApplyFailure, QueryFault {
        Duration inactive = sinceActivity.elapsed();
        if (inactive.compareTo(SUSPENSION_THRESHOLD) < 0) {
            return;
        }

        Optional<String> otherRun = session.setup.cluster().otherRun();
        if (otherRun.isPresent()) {
            throw ApplyFailure.refused(
                    Reason.LOCK_LOST_WHILE_SUSPENDED,
                    """
                    another apply took the cluster lock while this one was suspended for %s s

                    No further changes were made. Lock holder: %s.

                    Wait until the other apply has finished, then run this command again.""",
                    inactive.toSeconds(),
                    Messages.sanitizeSentence(otherRun.get()));
        }
        if (inactive.compareTo(MAX_SUSPENSION) > 0) {
            throw ApplyFailure.stopped(Reason.SUSPENDED, """
                    apply was suspended for %s s, and the cluster may have changed

                    Run this command again to repeat the checks and resume.""", inactive.toSeconds());
        }
    }

    public void sleep(Duration duration) throws ApplyFailure {
        try {
            session.clock().pause(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApplyFailure.stopped(
                    Reason.INTERRUPTED, "apply was interrupted\n\nRun this command again to resume.");
        }
    }
}

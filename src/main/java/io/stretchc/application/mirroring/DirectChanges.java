package io.stretchc.application.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.session.CallGuard;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes the changes that the coordinator makes without the engine, such as removing messages or saving records, through the
 * {@link CallGuard}. A checkpoint must make none of them once an {@code apply} has begun to change the roles.
 */
final class DirectChanges {
    /** The changes of many streams begin together, and share one check. */
    private static final Duration MAX_CHECK_AGE = Duration.ofMillis(500);

    private final Function<SiteName, Cluster> clusters;
    private final Clock clock;
    private final Map<SiteName, Long> checkedNanos = new HashMap<>();
    private @Nullable ApplyFailure refusal;

    DirectChanges(Function<SiteName, Cluster> clusters, Clock clock) {
        this.clusters = clusters;
        this.clock = clock;
    }

    /** Must precede each change. A refusal holds until {@link #stopIfRefused}, because a check can take seconds. */
    synchronized void permit(SiteName site) throws QueryFault {
        try {
            permitOrStop(site);
        } catch (ApplyFailure e) {
            refusal = e;
            throw QueryFault.lost(e.summary());
        }
    }

    /** Does the same as {@link #permit}, for a change that is not repeated. */
    synchronized void permitOrStop(SiteName site) throws ApplyFailure {
        if (refusal != null) {
            throw refusal;
        }
        Long checked = checkedNanos.get(site);
        if (checked == null || clock.nanos() - checked > MAX_CHECK_AGE.toNanos()) {
            CallGuard.checkLock(clusters.apply(site));
            checkedNanos.put(site, clock.nanos());
        }
    }

    /**
     * Ends a stage that has met another run, which it would otherwise take for a failed request, and repeat. After any other
     * refusal, and for an undo, the lock is checked again.
     */
    synchronized void stopIfRefused() throws ApplyFailure {
        ApplyFailure failure = refusal;
        refusal = null;
        if (failure != null && failure.hasReason(ApplyFailure.Reason.LOCK_HELD)) {
            throw failure;
        }
    }
}

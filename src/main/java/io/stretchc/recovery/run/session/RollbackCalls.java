package io.stretchc.recovery.run.session;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.run.Undo;
import io.stretchc.recovery.run.calls.DriverCalls;
import io.stretchc.recovery.steps.Action;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The calls that undo an action which has harmed a server. */
public record RollbackCalls(ApplySession session, Action action, CallGuard.Verdict verdict) {
    public RollbackCalls {
        verdict.requirePermission();
    }

    /** See {@link Driver#rollBack}. */
    public Undo restore(@Nullable Instant loadedAt) {
        Undo undo = driver().rollBack(action, loadedAt);
        session.poller.recordActivity();
        return undo;
    }

    /** A server that is cut off, or rejects the credentials, gets no request. The result is observed either way. */
    public void reload(ServerName server) {
        Optional<ClusterSnapshot> snapshot = session.poller.tryToObserve();
        boolean hasReloaded;
        try {
            hasReloaded = snapshot.isPresent()
                    && new DriverCalls(
                                    driver(),
                                    session.setup.cluster(),
                                    session.plan().version(),
                                    snapshot.get())
                            .reloadInstalled(server);
        } catch (QueryFault e) {
            hasReloaded = false;
        }
        if (!hasReloaded) {
            var unused = driver().reload(server);
        }
    }

    public Driver.Outcome finish() {
        return driver().finishRollBack(action);
    }

    private Driver driver() {
        return session.setup.driver();
    }
}

package io.stretchc.application.apply;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.nats.ClusterLock;
import io.stretchc.nats.ClusterLock.State;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds the cluster lock for one run of {@code apply}, and words the refusals. */
final class ApplyLock implements AutoCloseable {
    /** Opens a connection for the lock, with the current credentials. */
    interface Connector {
        ClusterLock connect() throws QueryFault;
    }

    private final Connector connector;
    private @Nullable ClusterLock held;

    ApplyLock(Connector connector) {
        this.connector = connector;
    }

    /** Connects without acquiring the lock, for a run that gives way to any apply. */
    void watch() throws QueryFault {
        held = connector.connect();
    }

    /** Acquires the lock, or refuses to apply. */
    void acquire(List<ServerState> servers) throws ApplyFailure, QueryFault {
        ClusterLock lock = connector.connect();
        held = lock;
        State state = lock.acquire(servers);
        if (state instanceof State.HeldBy other) {
            throw ApplyFailure.refused(
                    Reason.LOCK_HELD,
                    """
                    another apply holds the cluster lock

                    No changes were made. Lock holder: %s.

                    Wait until the other apply has finished, then run this command again.""",
                    Messages.sanitizeSentence(other.holder().description()));
        }
        if (state instanceof State.Unknown unknown) {
            throw ApplyFailure.refused(Reason.LOCK_UNKNOWN, """
                    cannot check the cluster lock

                    No changes were made. %s

                    Fix the cause, then run this command again. If you are sure that no other apply is running,
                    pass `--no-lock`.""", unknown.cause());
        }
    }

    /**
     * Describes another run that also holds the lock, as after a network partition. Empty if there is none, or if this
     * run does not use the lock.
     *
     * @throws QueryFault if the lock cannot be checked
     */
    Optional<String> otherHolder(List<ServerState> servers) throws QueryFault {
        ClusterLock lock = held;
        if (lock == null) {
            return Optional.empty();
        }
        State state = lock.isClosed() ? acquireAgain(lock, servers) : check(lock, servers);
        if (state instanceof State.Unknown unknown) {
            throw QueryFault.unreachable("cannot check the cluster lock\n\n" + unknown.cause());
        }
        return state instanceof State.HeldBy other ? Optional.of(other.holder().description()) : Optional.empty();
    }

    private State check(ClusterLock lock, List<ServerState> servers) throws QueryFault {
        try {
            return lock.check();
        } catch (QueryFault e) {
            if (!lock.isClosed()) {
                throw e;
            }
            return acquireAgain(lock, servers);
        }
    }

    private State acquireAgain(ClusterLock closed, List<ServerState> servers) throws QueryFault {
        closed.close();
        ClusterLock lock = connector.connect();
        held = lock;
        return lock.acquire(servers);
    }

    @Override
    public void close() {
        if (held != null) {
            held.close();
        }
    }
}

package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Keeps two runs of {@code apply} apart while there is no cluster whose lock they could take. It is a file lock on a
 * host, which ends with the SSH session, and so also when this process is killed.
 */
public final class HostLock implements Hosts.Lock {
    /** The exit code of flock if another process holds the lock. */
    private static final int HELD_BY_OTHER = 75;

    /** The session of a killed run takes a moment to end. */
    private static final int WAIT_SECONDS = 5;

    private final Process session;

    private HostLock(Process session) {
        this.session = session;
    }

    /** Acquires the lock; empty if another run holds it. */
    static Optional<Hosts.Lock> acquire(SshTransport transport, String host, String cluster) throws HostException {
        String file = "/run/stretchc-" + ServerLocation.toIdentifier(cluster) + "-apply.lock";
        try {
            Process session = transport.start(
                    host,
                    List.of(
                            "flock",
                            "-w",
                            String.valueOf(WAIT_SECONDS),
                            "-E",
                            String.valueOf(HELD_BY_OTHER),
                            file,
                            "sh",
                            "-c",
                            "echo && exec cat"));
            if (session.getInputStream().read() >= 0) {
                return Optional.of(new HostLock(session));
            }
            if (session.waitFor() == HELD_BY_OTHER) {
                return Optional.empty();
            }
            throw new HostException("Cannot lock " + file + " on host " + Messages.quote(host) + ".");
        } catch (IOException e) {
            throw new HostException("Cannot run `ssh` on this machine.");
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(new HostException("Interrupted."));
        }
    }

    @Override
    public void close() {
        session.destroy();
    }
}

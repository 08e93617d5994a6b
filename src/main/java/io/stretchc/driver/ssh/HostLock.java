package io.stretchc.driver.ssh;

import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    /** What the session prints once it has the lock. A login script may print before it. */
    private static final String LOCKED = "stretchc-holds-the-lock";

    private final String host;
    private final Process session;

    private HostLock(String host, Process session) {
        this.host = host;
        this.session = session;
    }

    /** Acquires the lock of each cluster on its host; empty if another run holds one. */
    static Optional<Hosts.Lock> acquireAll(SshTransport transport, Map<HostLayout, String> hosts) throws HostException {
        var held = new Several(new ArrayList<>());
        try {
            for (Map.Entry<HostLayout, String> entry : hosts.entrySet()) {
                Optional<Hosts.Lock> lock = acquire(transport, entry.getValue(), entry.getKey());
                if (lock.isEmpty()) {
                    held.close();
                    return Optional.empty();
                }
                held.locks().add(lock.get());
            }
            return Optional.of(held);
        } catch (HostException e) {
            held.close();
            throw e;
        }
    }

    private record Several(List<Hosts.Lock> locks) implements Hosts.Lock {
        @Override
        public void check() throws HostException {
            for (Hosts.Lock lock : locks) {
                lock.check();
            }
        }

        @Override
        public void close() {
            locks.forEach(Hosts.Lock::close);
        }
    }

    /** Acquires the lock; empty if another run holds it. */
    static Optional<Hosts.Lock> acquire(SshTransport transport, String host, HostLayout layout) throws HostException {
        String file = layout.lockFile();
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
                            "echo " + LOCKED + " && exec cat"));
            if (awaitConfirmation(session)) {
                return Optional.of(new HostLock(host, session));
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

    private static boolean awaitConfirmation(Process session) throws IOException {
        BufferedReader output = session.inputReader(StandardCharsets.UTF_8);
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.equals(LOCKED)) {
                return true;
            }
        }
        return false;
    }

    /** ssh ends within 15 s of losing its connection. */
    @Override
    public void check() throws HostException {
        if (!session.isAlive()) {
            throw new HostException(
                    "The SSH session that held the lock on host " + Messages.quote(host) + " has ended.");
        }
    }

    @Override
    public void close() {
        session.destroy();
    }
}

package io.stretchc.platform.system;

import java.time.Duration;

/**
 * A shutdown hook for a limited time: it runs if the process is told to exit (Ctrl-C, SIGTERM) before this is closed.
 */
public final class ShutdownHook implements AutoCloseable {
    private final Thread hook;

    public ShutdownHook(Runnable cleanup) {
        hook = Threads.shutdownHook(cleanup);
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            // the process is ending already, and this thread with it
        }
    }

    /** Registers a hook that cleans up and then halts the process with this exit code. */
    public ShutdownHook(Runnable cleanup, int exitCode) {
        this(() -> {
            cleanup.run();
            UninterruptedWork.runAfterAll(() -> Runtime.getRuntime().halt(exitCode));
        });
    }

    @Override
    public void close() {
        tryRemove();
    }

    /** Removes the hook or, if the process is already exiting, waits until the hook has finished. */
    public void closeOrAwait(Duration timeout) {
        if (!tryRemove()) {
            try {
                hook.join(timeout.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean tryRemove() {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            return false; // the process is ending, and the hook is running
        }
    }
}

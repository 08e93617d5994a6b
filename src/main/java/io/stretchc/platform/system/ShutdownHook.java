package io.stretchc.platform.system;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A shutdown hook for a limited time: it runs if the process is told to exit (Ctrl-C, SIGTERM) before this is closed.
 */
public final class ShutdownHook implements AutoCloseable {
    /** Hooks run concurrently, so one that halts the process must not leave these to their own hooks. */
    private static final Map<Thread, Runnable> DISCONNECTIONS = new ConcurrentHashMap<>();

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
            UninterruptedWork.runLast(() -> {
                DISCONNECTIONS.values().forEach(Runnable::run);
                Runtime.getRuntime().halt(exitCode);
            });
        });
    }

    /** Registers a hook that takes connections away, after all {@link UninterruptedWork}. It may run twice. */
    public static ShutdownHook disconnecting(Runnable disconnect) {
        var registered = new ShutdownHook(() -> UninterruptedWork.runLast(disconnect));
        DISCONNECTIONS.put(registered.hook, disconnect);
        return registered;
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
            boolean isRemoved = Runtime.getRuntime().removeShutdownHook(hook);
            DISCONNECTIONS.remove(hook);
            return isRemoved;
        } catch (IllegalStateException e) {
            return false; // the process is ending, and the hook is running
        }
    }
}

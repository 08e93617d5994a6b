package io.stretchc.platform.system;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A shutdown hook for a limited time: it runs if the process is told to exit (Ctrl-C, SIGTERM) before this is closed.
 */
public final class ShutdownHook implements AutoCloseable {
    /** Hooks run concurrently, so one that halts the process must not leave these to their own hooks. */
    private static final Map<Thread, Runnable> DISCONNECTIONS = new ConcurrentHashMap<>();

    /** The hooks that halt the process, until their cleanups have ended. Those may need the connections. */
    private static final Set<ShutdownHook> PENDING_CLEANUPS = ConcurrentHashMap.newKeySet();

    private final Thread hook;

    /** Is completed when the cleanup has ended, or will never run. */
    private final CompletableFuture<Void> cleanedUp = new CompletableFuture<>();

    public ShutdownHook(Runnable cleanup) {
        hook = Threads.shutdownHook(cleanup);
        register();
    }

    /** Registers a hook that cleans up, with all connections still open, and then halts the process with this exit code. */
    public ShutdownHook(Runnable cleanup, int exitCode) {
        hook = Threads.shutdownHook(() -> cleanUpAndHalt(cleanup, exitCode));
        PENDING_CLEANUPS.add(this);
        register();
    }

    private void register() {
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            endCleanup(); // the process is ending already, and this thread with it
        }
    }

    private void cleanUpAndHalt(Runnable cleanup, int exitCode) {
        try {
            cleanup.run();
        } finally {
            endCleanup();
        }
        UninterruptedWork.runLast(() -> {
            DISCONNECTIONS.values().forEach(Runnable::run);
            Runtime.getRuntime().halt(exitCode);
        });
    }

    private void endCleanup() {
        cleanedUp.complete(null);
        PENDING_CLEANUPS.remove(this);
    }

    /**
     * Registers a hook that takes connections away, after the cleanup of a hook that halts the process, and after all
     * {@link UninterruptedWork}. It may run twice. It holds no lock while it awaits that cleanup, which may shut pools down.
     */
    public static ShutdownHook disconnecting(Runnable disconnect) {
        var registered = new ShutdownHook(() -> {
            PENDING_CLEANUPS.forEach(halting -> halting.cleanedUp.join());
            UninterruptedWork.runLast(disconnect);
        });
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
            endCleanup();
            return isRemoved;
        } catch (IllegalStateException e) {
            return false; // the process is ending, and the hook is running
        }
    }
}

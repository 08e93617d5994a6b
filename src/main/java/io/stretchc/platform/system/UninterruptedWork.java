package io.stretchc.platform.system;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Short work of this process that must not be abandoned halfway. Whatever ends threads or the process waits for it. */
public final class UninterruptedWork {
    private static final ReadWriteLock LOCK = new ReentrantReadWriteLock(/* fair= */ true);

    private static final AtomicBoolean IS_PROCESS_ENDING = new AtomicBoolean();

    private UninterruptedWork() {}

    /** Begins such work. The same thread ends it by running the result. */
    public static Runnable begin() throws InterruptedException {
        LOCK.readLock().lockInterruptibly();
        if (IS_PROCESS_ENDING.get()) {
            LOCK.readLock().unlock();
            throw new InterruptedException("The process is ending.");
        }
        return LOCK.readLock()::unlock;
    }

    /** Like {@link #runAfterAll}, but no such work can begin afterwards either. */
    static void runLast(Runnable action) {
        runAfterAll(() -> {
            IS_PROCESS_ENDING.set(true);
            action.run();
        });
    }

    /** Waits until all such work has ended, and lets none begin while the action runs. */
    public static void runAfterAll(Runnable action) {
        Lock exclusive = LOCK.writeLock();
        exclusive.lock();
        try {
            action.run();
        } finally {
            exclusive.unlock();
        }
    }
}

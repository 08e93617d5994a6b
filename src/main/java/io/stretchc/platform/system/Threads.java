package io.stretchc.platform.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Creates all threads of the program. They are daemons, so that none keeps the process alive. */
public final class Threads {
    private Threads() {}

    public static Thread start(String name, Runnable work) {
        var thread = daemon(name, work);
        thread.start();
        return thread;
    }

    /** Creates a fixed thread pool, which the caller must shut down. */
    public static ExecutorService pool(String name, int size) {
        return Executors.newFixedThreadPool(size, work -> daemon(name, work));
    }

    /**
     * Creates a pool that has a thread for every task. The caller must limit the tasks, and shut the pool down, which
     * waits for {@link UninterruptedWork}.
     */
    public static ExecutorService growingPool(String name) {
        return new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), work -> daemon(name, work)) {
            @Override
            public List<Runnable> shutdownNow() {
                UninterruptedWork.runAfterAll(super::shutdownNow);
                return List.of(); // no task waits for a thread
            }
        };
    }

    /** Lets the running tasks of a pool finish, and interrupts those that take longer than this. */
    public static void shutDown(ExecutorService pool, Duration timeout) {
        pool.shutdown();
        try {
            pool.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            pool.shutdownNow();
        }
    }

    /**
     * Runs tasks concurrently, and returns their results in the order of the tasks. The first failure cancels the rest.
     *
     * @param maxConcurrent the maximum number of tasks that run at once
     * @param exceptionType the exception that a task may throw
     * @param interrupted creates the exception for an interruption
     */
    public static <T, E extends Exception> List<T> runAll(
            String name, int maxConcurrent, List<Callable<T>> tasks, Class<E> exceptionType, Supplier<E> interrupted)
            throws E {
        ExecutorService threads = pool(name, Math.max(1, maxConcurrent));
        try {
            var results = new ArrayList<T>();
            for (Future<T> future : tasks.stream().map(threads::submit).toList()) {
                results.add(await(future, exceptionType, interrupted));
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    /**
     * Waits for the result of a task.
     *
     * @param exceptionType the exception that the task may throw; any other is a bug
     * @param interrupted creates the exception for an interruption
     */
    public static <T, E extends Exception> T await(Future<T> work, Class<E> exceptionType, Supplier<E> interrupted)
            throws E {
        try {
            return work.get();
        } catch (InterruptedException e) {
            throw restoreInterrupt(interrupted.get());
        } catch (ExecutionException e) {
            if (exceptionType.isInstance(e.getCause())) {
                throw exceptionType.cast(e.getCause());
            }
            throw new IllegalStateException("a thread failed", e.getCause());
        }
    }

    /** Waits for the result of a task that throws only unchecked exceptions. */
    public static <T> T await(Future<T> work) {
        return await(work, RuntimeException.class, () -> new IllegalStateException("interrupted"));
    }

    /** Restores the thread's interrupt flag, and returns the exception for the caller to throw. */
    public static <E extends Exception> E restoreInterrupt(E exception) {
        Thread.currentThread().interrupt();
        return exception;
    }

    /** Creates a pool for scheduled tasks. */
    public static ScheduledExecutorService scheduledPool(String name, int size) {
        return Executors.newScheduledThreadPool(size, work -> daemon(name, work));
    }

    /** Creates the thread of a shutdown hook. */
    static Thread shutdownHook(Runnable work) {
        return new Thread(work, "interrupt");
    }

    private static Thread daemon(String name, Runnable work) {
        var thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }
}

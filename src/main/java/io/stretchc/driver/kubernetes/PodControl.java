package io.stretchc.driver.kubernetes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.driver.HostException;
import io.stretchc.driver.ServerLog;
import io.stretchc.driver.StartResult;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Deletes one pod, and waits for what follows. It never forces a deletion, which would hide a server that still runs. */
record PodControl(KubernetesSite site, String name, Clock clock) {
    /** Enough for lame duck mode, or for attaching a volume and pulling an image. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /** The status of a pod shows the end of its container within a few seconds. */
    private static final int STATUS_ATTEMPTS = 30;

    private static final int LOG_LINES = 15;

    /** Deletes the pod, and waits until its container has ended. Its StatefulSet then creates a new one. */
    void deleteAndAwaitEnd() throws HostException {
        stopAndAwaitEnd("pod/" + name);
    }

    /** Deletes the pod or the objects that own it, and waits until its container has ended. */
    void stopAndAwaitEnd(String... objects) throws HostException {
        Optional<Pod> old = site.findPod(name);
        if (isRunning(old) && site.shell(name).mayNeedLameDuckMode()) {
            // In the other order, the kubelet would restart the container of a server that has exited.
            site.kubectl().delete(objects);
            site.shell(name).stopAfterJetStream();
        } else {
            deleteWithoutLameDuckMode(old, objects);
        }
        awaitEnd(old);
    }

    /** Like {@link #deleteAndAwaitEnd}, but the server stops at once on every version. */
    void terminateAndAwaitEnd() throws HostException {
        Optional<Pod> old = site.findPod(name);
        deleteWithoutLameDuckMode(old, "pod/" + name);
        awaitEnd(old);
    }

    private void deleteWithoutLameDuckMode(Optional<Pod> old, String... objects) throws HostException {
        if (isRunning(old)) {
            site.shell(name).skipLameDuckMode();
        }
        site.kubectl().delete(objects);
    }

    private static boolean isRunning(Optional<Pod> pod) {
        return pod.filter(Pod::isRunning).isPresent();
    }

    private void awaitEnd(Optional<Pod> old) throws HostException {
        if (old.isPresent()) {
            var unused = await(
                    pod -> pod.filter(found -> found.uid().equals(old.get().uid()))
                            .isEmpty(),
                    "has not stopped");
        }
    }

    /** Waits until the container runs, or has ended for the first time. */
    Pod awaitContainer() throws HostException {
        return await(
                        pod -> pod.filter(found -> found.isRunning() || hasCrashed(found))
                                .isPresent(),
                        "has not started")
                .orElseThrow();
    }

    /** Waits until the container runs. One that waits for its file restarts whenever its startup probe gives up. */
    @CanIgnoreReturnValue
    Pod awaitRunning() throws HostException {
        return await(PodControl::isRunning, "has not started").orElseThrow();
    }

    /**
     * Lets the server of a pod start, and waits for the result. The script that waits ends with the container, but also
     * with its connection, so only the pod's status shows that the server has ended.
     */
    StartResult awaitServer(Pod before, int port) throws HostException {
        Pod pod = before;
        for (int attempt = 1; pod.isRunning() && pod.exits() == before.exits(); attempt++) {
            ProcessResult result = site.shell(name).awaitListener(port);
            if (result.isSuccess()) {
                return new StartResult.Up();
            }
            if (result.exitCode() == PodShell.STALLED) {
                break;
            }
            if (attempt == STATUS_ATTEMPTS || result.ending() != ProcessResult.Ending.EXITED) {
                throw new HostException(
                        Messages.format("It is unknown whether the server in pod `%s` has started.", name) + " "
                                + site.shell(name).failure(result).getMessage());
            }
            pause();
            pod = awaitContainer();
        }
        return new StartResult.Down(readLogForMessage());
    }

    private String readLogForMessage() {
        try {
            return readLog()
                    .lines()
                    .map(line -> "  " + Messages.escapeControls(line))
                    .collect(Collectors.joining("\n"));
        } catch (HostException e) {
            return ""; // Its secrets cannot be hidden, and a rollback does not need it.
        }
    }

    private static boolean hasCrashed(Pod pod) {
        return !pod.isTerminating() && pod.exits() > 0;
    }

    /** Waits until the pod has ended by itself. */
    void awaitCompletion() throws HostException {
        var unused = await(pod -> pod.filter(found -> found.exits() > 0).isPresent(), "has not run");
    }

    private Optional<Pod> await(Predicate<Optional<Pod>> condition, String failure) throws HostException {
        long deadline = clock.nanos() + TIMEOUT.toNanos();
        while (true) {
            Optional<Pod> pod = site.findPod(name);
            if (condition.test(pod)) {
                return pod;
            }
            boolean isBlocked = pod.filter(found -> found.cannotStart() && !found.isTerminating())
                    .isPresent();
            if (isBlocked || clock.nanos() > deadline) {
                throw new HostException(Messages.format(
                                "Pod `%s` %s: it %s.",
                                name, failure, pod.map(Pod::describeState).orElse("does not exist"))
                        + " " + site.kubectl().describeDiagnosis(name));
            }
            pause();
        }
    }

    private void pause() throws HostException {
        try {
            clock.pause(POLL_INTERVAL);
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(new HostException("Interrupted."));
        }
    }

    /** Returns the end of the container's output, without secrets; empty if it cannot be read. */
    String readLog() throws HostException {
        List<String> arguments = List.of("logs", name, "--container=" + PodLayout.CONTAINER, "--tail=" + LOG_LINES);
        return site.redact(
                site.kubectl().attempt(arguments, "", Kubectl.READ_TIMEOUT).out());
    }

    /** Returns the errors and warnings of the container, without secrets. */
    List<String> readErrors() throws HostException {
        List<String> arguments =
                List.of("logs", name, "--container=" + PodLayout.CONTAINER, "--tail=" + ServerLog.LINES_TO_READ);
        String log = site.kubectl().attempt(arguments, "", Kubectl.READ_TIMEOUT).out();
        return site.redact(String.join("\n", ServerLog.findErrors(log.lines().toList())))
                .lines()
                .map(Messages::escapeControls)
                .toList();
    }
}

package io.stretchc.recovery.run.guard;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.HaltedStream;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.ServerHealth.Failure;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.HaltedStreamAdvice;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Step;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the servers which a step has restarted are usable, before the next one may stop. */
public final class RestartCheck {

    private final Step step;

    /** The process of each server before the step. After a resumed call, it may be the new one already. */
    private final Map<ServerName, String> formerProcesses = new HashMap<>();

    public RestartCheck(Step step) {
        this.step = step;
    }

    /** Remembers the processes that run when the step makes its call. */
    public void recordProcesses(ClusterSnapshot snapshot) {
        restarted(snapshot)
                .forEach(server ->
                        formerProcesses.putIfAbsent(server.name(), server.live().id()));
    }

    /** Stops the run if a new process is in a state that waiting does not change. */
    public void stopIfUnusable(ClusterSnapshot snapshot) throws ApplyFailure {
        for (ServerState server : restarted(snapshot).toList()) {
            String former = formerProcesses.get(server.name());
            if (former != null && !former.equals(server.live().id())) {
                stopIfUnusable(snapshot, server);
            }
        }
    }

    /** Checks the servers of a step whose result is observed, also if an earlier run has restarted them. */
    public void confirmUsable(ClusterSnapshot snapshot) throws ApplyFailure {
        for (ServerState server : restarted(snapshot).toList()) {
            stopIfUnusable(snapshot, server);
        }
    }

    private void stopIfUnusable(ClusterSnapshot snapshot, ServerState server) throws ApplyFailure {
        Optional<String> cause = describeFullStorage(server).or(() -> describeWriteError(snapshot, server));
        if (cause.isPresent()) {
            throw ApplyFailure.stopped(
                    Reason.SERVER_UNUSABLE, """
                    server `%s` is not usable after its restart

                    Apply stopped in step %s, and restarted no further server. %s""", server.name(), StepLabels.idAndTitle(step), cause.get());
        }
    }

    private static Optional<String> describeFullStorage(ServerState server) {
        ServerState.Usage usage = server.live().usage();
        return ServerState.STORAGE_TYPES.stream()
                .filter(usage::isFull)
                .findFirst()
                .map(storage -> Messages.format(
                        """
                        Its %s storage is full: it uses %s bytes, and its limit is now %s.

                        In the topology, set a higher `max_%s_store` under `limits`. Then create a new plan with
                        `--target %s`.""",
                        storage,
                        usage.used(storage),
                        usage.limit(storage),
                        storage,
                        Messages.sanitize(server.name().text())));
    }

    private static Optional<String> describeWriteError(ClusterSnapshot snapshot, ServerState server) {
        return HaltedStream.findRestartable(snapshot, server).stream()
                .findFirst()
                .map(error -> Messages.format("""
                It reports: %s

                %s""", Messages.sanitizeSentence(error.text()), adviseOn(error, snapshot)));
    }

    private static String adviseOn(Failure error, ClusterSnapshot snapshot) {
        return snapshot.stream(error.account(), error.stream())
                .filter(stream -> error.rejected())
                .map(HaltedStreamAdvice::describeRebuild)
                .orElse("Remove the cause of that error, then create a new plan.");
    }

    /**
     * Describes what the step still waits for if a server does not report itself healthy. Where no other server answers
     * the health check either, as with restricted credentials, an answer cannot be expected.
     */
    public Optional<String> describeUnhealthy(ClusterSnapshot snapshot) {
        boolean othersAnswer = snapshot.servers().stream()
                .map(server -> server.live().health())
                .anyMatch(health -> health != null && health.answered());
        return restarted(snapshot)
                .flatMap(server -> {
                    if (othersAnswer
                            && ServerHealth.UNANSWERED.equals(server.live().health())) {
                        return Stream.of(
                                Messages.format("server `%s` does not answer its health check", server.name()));
                    }
                    return server.healthErrors().stream()
                            .filter(Failure::isAboutServer)
                            .map(error -> describe(server, error));
                })
                .findFirst();
    }

    /** Quotes the first error of a restarted server, which often explains why its streams do not catch up. */
    public Optional<String> describeFirstError(ClusterSnapshot snapshot) {
        return describeUnhealthy(snapshot)
                .or(() -> restarted(snapshot)
                        .flatMap(server -> server.healthErrors().stream().map(error -> describe(server, error)))
                        .findFirst());
    }

    private static String describe(ServerState server, Failure error) {
        return Messages.format("server `%s` reports: %s", server.name(), Messages.sanitizeSentence(error.text()));
    }

    private Stream<ServerState> restarted(ClusterSnapshot snapshot) {
        return step.action().restartedServers().stream().flatMap(server -> snapshot.server(server).stream());
    }
}

package io.stretchc.recovery.steps;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ScaleCommands;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ScaleUp;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides which actions give a stream with one replica an empty peer that is elected if the old one stalls. */
public final class EmptyLeaderRisk {
    private EmptyLeaderRisk() {}

    /** Returns whether an action is such a move or scale-up, if the stream has so many replicas. */
    public static boolean isTakenBy(Action action, int replicas, ServerVersion version) {
        return !action.is(Trait.CREATES_STREAM)
                && (UnsafeMove.isMadeBy(action, replicas, version)
                        || ScaleUp.needsResponsiveHolder(
                                version, replicas, action.configuredReplicas().orElse(0)));
    }

    /** Returns the command that saves the stream before somebody makes a step by hand, if that is such a scale-up. */
    public static Optional<String> findBackupCommand(Step step, ServerVersion version) {
        StreamId stream = step.action().stream();
        if (stream == null
                || !"1".equals(step.previousValue())
                || !ScaleUp.needsResponsiveHolder(
                        version, 1, step.action().configuredReplicas().orElse(0))) {
            return Optional.empty();
        }
        List<String> context = ShellWord.splitLine(step.command(NatsCommand.EDIT)).orElse(List.of()).stream()
                .filter(word -> word.startsWith("--context="))
                .limit(1)
                .toList();
        return Optional.of(ScaleCommands.backUp(stream.name(), context));
    }

    /** Returns such a scale-up as it is shown, with another command in place of its own. */
    public static Step withCommand(Step step, String command) {
        return step.withByHand(new ByHand(List.of(command), step.byHand().instructions()));
    }

    /** Returns the first such step of each stream in the snapshot, in the order of the steps. */
    public static Map<StreamId, Step> findSteps(List<Step> steps, ClusterSnapshot snapshot, ServerVersion version) {
        var replicas = new HashMap<StreamId, Integer>();
        var found = new LinkedHashMap<StreamId, Step>();
        for (Step step : steps) {
            Action action = step.action();
            StreamId id = action.stream();
            if (id == null) {
                continue;
            }
            int before = replicas.computeIfAbsent(
                    id,
                    key -> key.in(snapshot)
                            .map(stream -> stream.config().replicas())
                            .orElse(0));
            if (isTakenBy(action, before, version)) {
                found.putIfAbsent(id, step);
            }
            action.configuredReplicas().ifPresent(count -> replicas.put(id, count));
        }
        return found;
    }
}

package io.stretchc.recovery.plan.flow;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.MessageCount;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the steps that scale a stream with sources to one replica, on versions that then skip some of the messages that
 * arrive meanwhile ({@link ServerFact#COPYING_SURVIVES_SHRINKING}).
 */
public final class SkippedSources {
    private SkippedSources() {}

    /** Returns the effects of each step that has any. Earlier steps can give a stream other sources and replicas. */
    public static Map<StepId, List<MessageEffect>> ofSteps(
            List<Step> steps, ClusterSnapshot snapshot, ServerVersion version) {
        if (ServerFact.COPYING_SURVIVES_SHRINKING.isTrueFor(version)) {
            return Map.of();
        }
        var effects = new HashMap<StepId, List<MessageEffect>>();
        var edits = new HashMap<StreamId, List<StreamSettingChange>>();
        var replicas = new HashMap<StreamId, Integer>();
        for (Step step : steps) {
            Action action = step.action();
            StreamId id = action.stream();
            StreamState stream = id == null ? null : id.in(snapshot).orElse(null);
            if (id == null || stream == null) {
                continue;
            }
            List<StreamSettingChange> changes = edits.merge(id, action.settingChanges(), Lists::concat);
            int before = replicas.getOrDefault(id, stream.config().replicas());
            int after = action.configuredReplicas().orElse(before);
            replicas.put(id, after);
            if (before > 1 && after == 1 && canCopy(stream, snapshot)) {
                effects.put(
                        step.id(), describe(id, StreamEdit.apply(stream.config().json(), changes)));
            }
        }
        effects.values().removeIf(List::isEmpty);
        return effects;
    }

    /** A stream without a quorum copies nothing. One that only lacks a leader may have one a moment later. */
    private static boolean canCopy(StreamState stream, ClusterSnapshot snapshot) {
        return Quorum.isReachedAmong(
                stream.members(),
                peer -> peer.name() != null && snapshot.server(peer.name()).isPresent());
    }

    private static List<MessageEffect> describe(StreamId stream, String config) {
        return Source.listOf(JsonText.parseOrMissing(config)).stream()
                .filter(source -> source.kind() == Source.Kind.SOURCE)
                .map(source -> new MessageEffect(
                        stream,
                        null,
                        source.name(),
                        MessageEffect.Outcome.SKIPPED,
                        MessageEffect.Cause.SCALED_TO_ONE,
                        MessageCount.UNKNOWN,
                        "To keep them, pause the publishers of the origin during that step."))
                .distinct()
                .toList();
    }
}

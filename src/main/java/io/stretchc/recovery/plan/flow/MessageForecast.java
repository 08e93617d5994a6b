package io.stretchc.recovery.plan.flow;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the stored messages that the steps of a plan skip, strand or deliver again. The planner does so from the snapshot
 * alone, which gives upper bounds. {@code plan} and {@code apply} then repeat it with the contents of the live streams.
 */
public record MessageForecast(ResolvedTopology topology, ClusterSnapshot snapshot, StreamContents.Provider provider) {
    public MessageForecast(PlanInput input, StreamContents.Provider provider) {
        this(input.topology(), input.snapshot(), provider);
    }

    /** Returns the plan with the effects of its steps. */
    public Plan addTo(Plan plan) {
        return plan.withMessageEffects(findEffects(plan, plan.steps()));
    }

    /** Returns whether the effects of an action of a plan depend on what the streams hold. */
    public static boolean mayHaveEffects(Plan plan, Action action) {
        return plan.scenario().changesTopology()
                && (action.is(Trait.CREATES_STREAM)
                        || !action.settingChanges().isEmpty()
                        || action.consumerAction().isPresent());
    }

    /** Returns the effects of some steps of a plan. Scaling has the same ones in every kind of plan. */
    public List<MessageEffect> findEffects(Plan plan, List<Step> steps) {
        Map<StepId, List<MessageEffect>> ofScaling = SkippedSources.ofSteps(steps, snapshot, plan.version());
        var declared = new HashMap<StreamId, StreamSpec>();
        topology.source().streams().forEach(stream -> declared.put(StreamId.of(stream), stream));
        var streams = new StreamCatalog(snapshot, declared, provider);
        var addedSources = new HashMap<StreamId, List<Source>>();
        var changedConsumers = new HashMap<StreamId, List<String>>();
        var effects = new ArrayList<MessageEffect>();
        for (Step step : steps) {
            StreamSpec spec = declared.get(step.action().stream());
            effects.addAll(Lists.without(ofScaling.getOrDefault(step.id(), List.of()), effects));
            if (spec != null && plan.scenario().changesTopology()) {
                findEffects(step.action(), spec, streams, plan.version(), addedSources, changedConsumers)
                        .filter(effect -> !effect.count().isNone() && !endsCopyOfParkedStream(effect, plan))
                        .forEach(effects::add);
            }
        }
        return List.copyOf(effects);
    }

    /** The entry of a parked stream in the loss report already has the messages that its mirror lacks. */
    private static boolean endsCopyOfParkedStream(MessageEffect effect, Plan plan) {
        return effect.cause() == MessageEffect.Cause.COPYING_ENDS
                && plan.losses().stream()
                        .filter(loss -> loss.offline() == LossEntry.Offline.PARKED)
                        .anyMatch(loss -> loss.account().equals(effect.stream().account())
                                && loss.stream().equals(effect.origin()));
    }

    /**
     * Returns the effects of one action.
     *
     * @param addedSources the sources that earlier actions add to existing streams; those of this one are added to it
     * @param changedConsumers likewise, the consumers that get their declared filters
     */
    private Stream<MessageEffect> findEffects(
            Action action,
            StreamSpec spec,
            StreamCatalog streams,
            ServerVersion version,
            Map<StreamId, List<Source>> addedSources,
            Map<StreamId, List<String>> changedConsumers) {
        StreamId id = StreamId.of(spec);
        StreamState state = id.in(snapshot).orElse(null);
        if (state == null) {
            return action.is(Trait.CREATES_STREAM) && action.backup() == null
                    ? SourceEffects.find(CopyingChange.ofCreation(spec, action), streams, version)
                    : Stream.empty();
        }
        if (!action.settingChanges().isEmpty()) {
            CopyingChange edit = CopyingChange.ofEdit(
                    spec, state, action.settingChanges(), changedConsumers.getOrDefault(id, List.of()));
            addedSources.merge(id, edit.added(), Lists::concat);
            return SourceEffects.find(edit, streams, version);
        }
        action.consumerAction()
                .filter(change -> state.consumer(change.consumer()).isEmpty()
                        || change.changes().stream().anyMatch(edit -> ConsumerEdit.FILTERS.contains(edit.setting())))
                .ifPresent(change -> changedConsumers.merge(id, List.of(change.consumer()), Lists::concat));
        return action.consumerAction().stream()
                .flatMap(change -> state.consumer(change.consumer()).stream()
                        .flatMap(consumer -> new ConsumerEffects(
                                        change,
                                        consumer,
                                        spec,
                                        streams.open(id),
                                        addedSources.getOrDefault(id, List.of()))
                                .find()));
    }
}

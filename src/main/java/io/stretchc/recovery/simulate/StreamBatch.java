package io.stretchc.recovery.simulate;

import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a plan that concerns a few streams. Streams do not affect each other, so each batch is proved alone.
 *
 * <p>Only one stream of each equivalence class is simulated. Two streams are equivalent if they have the same placement
 * and peers, their replicas compare alike, the loss report says the same of them, and they have the same steps between
 * the same cluster-wide steps. Batches are small because the cost of a simulation grows faster than the square of its
 * number of streams.
 *
 * @param start the initial world with only the streams of this batch
 * @param steps the cluster-wide steps, and the steps of these streams
 * @param indices the index of each of these steps in the full plan
 * @param losses the entries of these streams in the loss report
 */
record StreamBatch(World start, List<Step> steps, List<Integer> indices, List<LossEntry> losses) {
    private static final int MAX_STREAMS = 12;

    /**
     * An action or a condition that concerns a stream.
     *
     * @param clusterStepsBefore the number of cluster-wide steps before an action; 0 for a condition
     */
    private record PlanElement(
            int clusterStepsBefore,
            @Nullable Action action,
            @Nullable Condition condition) {}

    /** Splits a plan into batches. There is at least one, even without streams. */
    static List<StreamBatch> partition(World start, List<Step> plan, List<LossEntry> losses, OwnerScope owners) {
        return toBatches(start, plan, losses, findRepresentatives(start, plan, losses, owners));
    }

    /** Splits a plan into batches that have every stream, for a result and not a proof. */
    static List<StreamBatch> partitionAll(World start, List<Step> plan) {
        var streams = new TreeSet<>(start.streams().keySet());
        plan.stream().flatMap(step -> Stream.ofNullable(step.action().stream())).forEach(streams::add);
        return toBatches(start, plan, List.of(), List.copyOf(streams));
    }

    /** Returns the index in the full plan of a step of this batch; the size of the plan for the end state. */
    int indexInPlan(int step, List<Step> plan) {
        return step < indices.size() ? indices.get(step) : plan.size();
    }

    private static List<StreamId> findRepresentatives(
            World start, List<Step> plan, List<LossEntry> losses, OwnerScope owners) {
        Map<StreamId, List<PlanElement>> elements = collectPlanElements(plan);
        Map<StreamId, LossEntry> lossEntries = new HashMap<>();
        losses.forEach(entry -> lossEntries.put(entry.id(), entry));
        var representatives = new TreeSet<StreamId>();
        var knownKeys = new HashSet<List<Object>>();
        start.streams().forEach((id, stream) -> {
            List<Object> key = equivalenceKey(stream, lossEntries.get(id), elements.getOrDefault(id, List.of()));
            if (knownKeys.add(List.of(key, owners.equivalenceKey(id)))) {
                representatives.add(id);
            }
        });
        // A stream that does not exist yet represents only itself.
        Stream.concat(elements.keySet().stream(), lossEntries.keySet().stream())
                .filter(id -> !start.streams().containsKey(id))
                .forEach(representatives::add);
        return List.copyOf(representatives);
    }

    private static List<StreamBatch> toBatches(
            World start, List<Step> plan, List<LossEntry> losses, List<StreamId> representatives) {
        var batches = new ArrayList<StreamBatch>();
        Map<StreamId, StreamBatch> batchByStream = new HashMap<>();
        for (int from = 0; from == 0 || from < representatives.size(); from += MAX_STREAMS) {
            List<StreamId> ids = representatives.subList(from, Math.min(representatives.size(), from + MAX_STREAMS));
            var streams = new TreeMap<StreamId, StreamGroup>();
            ids.stream()
                    .flatMap(id -> Stream.ofNullable(start.stream(id)))
                    .forEach(stream -> streams.put(stream.id(), stream));
            var batch = new StreamBatch(start.with(streams), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            ids.forEach(id -> batchByStream.put(id, batch));
            batches.add(batch);
        }
        for (int index = 0; index < plan.size(); index++) {
            Step step = plan.get(index);
            StreamId id = step.action().stream();
            for (StreamBatch batch : id == null
                    ? batches
                    : Stream.ofNullable(batchByStream.get(id)).toList()) {
                batch.steps.add(step);
                batch.indices.add(index);
            }
        }
        for (LossEntry entry : losses) {
            StreamBatch batch = batchByStream.get(entry.id());
            if (batch != null) {
                batch.losses.add(entry);
            }
        }
        return batches;
    }

    /** A condition belongs to the stream that it names; if it names none, to the stream of its step. */
    private static Map<StreamId, List<PlanElement>> collectPlanElements(List<Step> plan) {
        Map<StreamId, List<PlanElement>> elements = new HashMap<>();
        int clusterSteps = 0;
        for (Step step : plan) {
            StreamId streamOfStep = step.action().stream();
            if (streamOfStep == null) {
                clusterSteps++;
            } else {
                elements.computeIfAbsent(streamOfStep, id -> new ArrayList<>())
                        .add(new PlanElement(clusterSteps, step.action(), null));
            }
            for (Condition condition :
                    Stream.concat(step.before().stream(), step.after().stream()).toList()) {
                StreamId owner = condition.stream() != null ? condition.stream() : streamOfStep;
                if (owner != null) {
                    elements.computeIfAbsent(owner, id -> new ArrayList<>()).add(new PlanElement(0, null, condition));
                }
            }
        }
        return elements;
    }

    /** Returns a value that is equal for equivalent streams: it has no stream name, and ranks in place of sequences. */
    private static List<Object> equivalenceKey(
            StreamGroup stream, @Nullable LossEntry loss, List<PlanElement> elements) {
        List<Long> sequences = lastSequences(stream, elements);
        var key = new ArrayList<Object>(List.of(
                stream.replicas(),
                stream.tags(),
                Optional.ofNullable(stream.cluster()),
                String.valueOf(stream.leader()),
                stream.change(),
                stream.recreated()));
        stream.peers().forEach((peer, replica) -> {
            boolean hasSequence = !replica.isEmpty() && !replica.equals(Replica.UNKNOWN);
            key.add(peer);
            key.add(hasSequence ? new Replica(rank(replica.lastSequence(), sequences)) : replica);
        });
        if (loss != null) {
            key.addAll(List.of(loss.impact(), rank(loss.lastSequence(), sequences), String.valueOf(loss.backup())));
        }
        for (PlanElement element : elements) {
            if (element.action() != null) {
                key.add(element.clusterStepsBefore());
                key.add(element.action().equivalenceKey());
            } else if (element.condition() != null) {
                key.add(element.condition().equivalenceKey(sequence -> rank(sequence, sequences)));
            }
        }
        return key;
    }

    /** Returns the last sequences of the replicas of a stream, and of the backups that it is restored from. */
    private static List<Long> lastSequences(StreamGroup stream, List<PlanElement> elements) {
        var sequences = new ArrayList<Long>();
        for (PlanElement element : elements) {
            if (element.action() != null && element.action().backup() != null) {
                sequences.add(element.action().backup().lastSequence());
            }
        }
        stream.peers().values().forEach(replica -> sequences.add(replica.lastSequence()));
        return sequences;
    }

    /** Returns 0 for no messages, and otherwise one more than the number of lower sequences. */
    private static long rank(long sequence, List<Long> sequences) {
        return sequence <= 0
                ? 0
                : 1 + sequences.stream().filter(other -> other < sequence).count();
    }
}

package io.stretchc.cluster.observe.flow;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.monitoring.ConsumerReading;
import io.stretchc.cluster.observe.monitoring.StreamReading;
import io.stretchc.cluster.snapshot.StreamState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the messages of a work queue that no consumer will receive. A queue should hold just what its consumers have yet
 * to deliver or get acknowledged, but under load these counts never add up. A surplus is therefore believed only if the
 * same message is left behind in every round, or if nothing changes.
 */
final class QueueWatch implements FlowProbe.Watch {
    /** How many subjects without a consumer are searched for their oldest message. */
    private static final int MAX_SEARCHED_SUBJECTS = 8;

    private final StreamState stream;
    private final @Nullable MessageReader reader;
    private final List<Sample> samples = new ArrayList<>();
    private boolean isReadable;
    private boolean isCopied;

    /**
     * The queue at one moment.
     *
     * @param leftBehind sequences of messages that no consumer will deliver
     */
    private record Sample(long messages, long last, List<ConsumerReading> consumers, Set<Long> leftBehind) {
        long surplus() {
            return messages
                    - consumers.stream()
                            .mapToLong(consumer -> consumer.pending() + consumer.ackPending())
                            .sum();
        }

        boolean isSuspect() {
            return surplus() > 0 || !leftBehind.isEmpty();
        }
    }

    /** A queue that looks right in the snapshot is settled without a request. */
    QueueWatch(StreamState stream, @Nullable MessageReader reader) {
        this.stream = stream;
        this.reader = reader;
        List<ConsumerReading> consumers = stream.consumers().stream()
                .flatMap(consumer -> ConsumerReading.of(consumer).stream())
                .toList();
        Optional<StreamState.Replica> leader = stream.replicaOn(stream.live().leader());
        isReadable =
                leader.isPresent() && consumers.size() == stream.consumers().size();
        leader.map(replica -> sample(replica.messages(), replica.firstSequence(), replica.lastSequence(), consumers))
                .filter(sample -> !sample.isSuspect())
                .ifPresent(samples::add);
    }

    private static Sample sample(long messages, long first, long last, List<ConsumerReading> consumers) {
        boolean isFirstLeft = messages > 0 && consumers.stream().allMatch(consumer -> consumer.isPast(first));
        return new Sample(messages, last, consumers, isFirstLeft ? Set.of(first) : Set.of());
    }

    @Override
    public List<StreamState> streams() {
        return List.of(stream);
    }

    @Override
    public StreamReadings.Detail detail() {
        return StreamReadings.Detail.REPLICAS_AND_CONSUMERS;
    }

    @Override
    public void observe(StreamReadings readings) {
        Optional<StreamReading> queue = readings.find(stream);
        Optional<List<ConsumerReading>> consumers = readings.findConsumers(stream);
        isReadable = queue.isPresent() && consumers.isPresent();
        if (isReadable) {

            add(
                    queue.get(),
                    Stream.concat(consumers.get().stream(), queue.get().directConsumers().stream())
                            .toList());
        }
    }

    private void add(StreamReading queue, List<ConsumerReading> consumers) {
        Sample sample = sample(queue.messages(), queue.first(), queue.last(), consumers);
        var leftBehind = new TreeSet<>(sample.leftBehind());
        if (reader != null && sample.isSuspect() && !consumers.isEmpty()) {
            leftBehind.addAll(searchLeftBehind(reader, consumers));
        }
        samples.add(new Sample(sample.messages(), sample.last(), consumers, leftBehind));
    }

    /** Finds such messages also behind the backlog of a slow consumer. Without permission, the counts must suffice. */
    private static Set<Long> searchLeftBehind(MessageReader reader, List<ConsumerReading> consumers) {
        try {
            var filters = new TreeSet<String>();
            consumers.forEach(consumer -> filters.addAll(consumer.filters()));
            if (!filters.contains(">")) {
                reader.countBySubject(">").orElse(Map.of()).keySet().stream()
                        .filter(subject -> consumers.stream().noneMatch(consumer -> consumer.selects(subject)))
                        .limit(MAX_SEARCHED_SUBJECTS)
                        .forEach(filters::add);
            }
            var sequences = new TreeSet<Long>();
            for (String filter : filters) {
                reader.findNext(filter, 1)
                        .filter(message -> consumers.stream()
                                .allMatch(consumer ->
                                        !consumer.selects(message.subject()) || consumer.isPast(message.sequence())))
                        .ifPresent(message -> sequences.add(message.sequence()));
            }
            return sequences;
        } catch (QueryFault e) {
            return Set.of();
        }
    }

    @Override
    public boolean isSettled() {
        boolean hasNoConsumer = samples.size() > 1
                && samples.stream().allMatch(sample -> sample.consumers().isEmpty());
        return !isReadable || hasNoConsumer || !samples.stream().allMatch(Sample::isSuspect);
    }

    /** A replicated queue keeps messages that a mirror or source has received (2.10.27), so a surplus proves nothing. */
    void markAsCopied() {
        isCopied = true;
    }

    /** Returns how many messages are stranded at least; null if that is unknown. */
    @Nullable
    Long conclude() {
        if (!isReadable || samples.isEmpty()) {
            return null;
        }
        if (!samples.stream().allMatch(Sample::isSuspect)) {
            return 0L;
        }
        var alwaysLeft = new TreeSet<>(samples.get(0).leftBehind());
        samples.forEach(sample -> alwaysLeft.retainAll(sample.leftBehind()));
        boolean isExplainedByLoad =
                alwaysLeft.isEmpty() && samples.stream().distinct().count() > 1;
        // A schedule is a message that is meant to stay.
        if (isExplainedByLoad || isCopied || stream.config().parsed().allowsSchedules()) {
            return null;
        }
        return Math.max(
                alwaysLeft.size(),
                samples.stream().mapToLong(Sample::surplus).min().orElse(0));
    }
}

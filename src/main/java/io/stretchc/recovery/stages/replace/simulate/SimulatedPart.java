package io.stretchc.recovery.stages.replace.simulate;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** A stream of a {@link SimulatedParts}. Its last message stands for all that it had before the simulation. */
final class SimulatedPart {
    final NavigableSet<Long> messages = new TreeSet<>();
    final SortedMap<String, SiteConsumer> consumers = new TreeMap<>();
    ReplacementForm form;
    long lastSequence;

    SimulatedPart(ReplacementForm form) {
        this.form = form;
    }

    /** Returns the model of an observed stream, without its ephemeral consumers. */
    static SimulatedPart of(StreamState state, long lastSequence) {
        var stream = new SimulatedPart(new ReplacementForm(state.config().json()));
        stream.store(lastSequence);
        for (ConsumerState consumer : state.consumers()) {
            if (consumer.durable()) {
                long floor = SiteConsumer.of(consumer).ackFloor().orElse(0);
                stream.put(consumer.name(), consumer.json(), Math.min(floor, lastSequence - 1));
            }
        }
        return stream;
    }

    void store(long sequence) {
        messages.add(sequence);
        lastSequence = Math.max(lastSequence, sequence);
    }

    /** Stores the messages of an origin that follow its own last one. */
    void copyFrom(SimulatedPart origin) {
        origin.messages.tailSet(lastSequence, /* inclusive= */ false).forEach(this::store);
    }

    /** Creates or replaces a consumer. It delivers nothing before its start sequence. */
    void put(String consumer, String config, long ackFloor) {
        long start = new SiteConsumer(consumer, config, OptionalLong.empty()).startSequence();
        consumers.put(consumer, new SiteConsumer(consumer, config, OptionalLong.of(Math.max(ackFloor, start - 1))));
    }

    SequenceSet stored() {
        return SequenceSet.of(messages.stream().mapToLong(Long::longValue));
    }
}

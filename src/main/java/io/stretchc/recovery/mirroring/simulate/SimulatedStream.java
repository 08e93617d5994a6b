package io.stretchc.recovery.mirroring.simulate;

import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.steps.AssetIdentity;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A stream in the simulator. Its messages have only a sequence and a time. */
public final class SimulatedStream {
    public final StreamId id;
    public final NavigableMap<Long, Instant> messages = new TreeMap<>();
    public final SortedMap<String, SiteConsumer> consumers = new TreeMap<>();
    /** The keys and values of a control bucket. */
    final SortedMap<String, String> records = new TreeMap<>();

    public long lastSequence;
    private SiteStream.Form form;
    private @Nullable AssetIdentity identity;

    private SimulatedStream(StreamId id, String config) {
        this(id, SiteStream.Form.parse(config));
    }

    private SimulatedStream(StreamId id, SiteStream.Form form) {
        this.id = id;
        this.form = form;
    }

    public SiteStream.Form form() {
        return form;
    }

    /** Returns the identity that its first observation gave it. Each millisecond between two counts as a second. */
    AssetIdentity identifyAt(Instant observed) {
        if (identity == null) {
            identity = new AssetIdentity(Instant.ofEpochSecond(observed.toEpochMilli()), null);
        }
        return identity;
    }

    public void setConfig(String config) {
        form = SiteStream.Form.parse(config);
    }

    SimulatedStream copyWithoutConsumers() {
        var copy = new SimulatedStream(id, form);
        copy.messages.putAll(messages);
        copy.records.putAll(records);
        copy.identity = identity;
        copy.lastSequence = lastSequence;
        return copy;
    }

    /** Creates a stream as nats-server does, which fills in its subjects. */
    public static SimulatedStream of(StreamSpec declared) {
        return new SimulatedStream(StreamId.of(declared), StreamRequest.of(StreamForms.origin(declared), List.of()));
    }

    /** Creates the model of an observed stream. Its last message stands for all. */
    public static SimulatedStream of(SiteStream observed) {
        var stream = new SimulatedStream(observed.id(), observed.form());
        observed.consumers().forEach(consumer -> stream.consumers.put(consumer.name(), consumer));
        if (observed.hasLeader()) {
            stream.lastSequence = observed.stored().lastSequence();
            if (observed.stored().messages() > 0) {
                stream.messages.put(stream.lastSequence, Instant.EPOCH.plusNanos(stream.lastSequence));
            }
        }
        return stream;
    }

    /** Returns what an observation shows of it, apart from the contact with an origin. */
    public SiteStream describe() {
        return describe(/* hasOriginContact= */ false);
    }

    SiteStream describe(boolean hasOriginContact) {
        long first = messages.isEmpty() ? lastSequence + 1 : messages.firstKey();
        return new SiteStream(
                id,
                form,
                new SiteStream.Contents(first, lastSequence, messages.size(), messages.size()),
                hasOriginContact,
                List.copyOf(consumers.values()));
    }

    void append(Map<Long, Instant> more) {
        messages.putAll(more);
        if (!messages.isEmpty()) {
            lastSequence = Math.max(lastSequence, messages.lastKey());
        }
    }

    void apply(ConsumerAction action) {
        String name = action.consumer();
        SiteConsumer current = consumers.getOrDefault(name, new SiteConsumer(name, "{}", OptionalLong.of(0)));
        if (action.deletesConsumer()) {
            consumers.remove(name);
        } else if (action.newAckFloor().isPresent()) {
            consumers.put(name, new SiteConsumer(name, current.config(), action.newAckFloor()));
        } else {
            consumers.put(
                    name,
                    new SiteConsumer(name, StreamEdit.apply(current.config(), action.changes()), current.ackFloor()));
        }
    }

    Optional<StoredMessage> find(Map.@Nullable Entry<Long, Instant> message) {
        return Optional.ofNullable(message).map(found -> new StoredMessage(found.getKey(), "", found.getValue(), null));
    }
}

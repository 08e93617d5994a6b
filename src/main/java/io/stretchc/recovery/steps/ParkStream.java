package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.platform.text.Messages;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Replaces the subjects of an offline stream with one that no client uses ({@code STREAM.UPDATE}), so that another stream
 * can have them. The meta leader stores the change although nobody replies, and the servers of the stream apply it when
 * they return (2.12.15, 2.15.4). No message is deleted.
 */
@JsonTypeName("park_stream")
public record ParkStream(StreamId stream) implements StreamAction {

    /** Returns the only subject of the stream afterwards. */
    public String subject() {
        return StreamForms.parkedSubject(stream.name());
    }

    @Override
    public List<String> describeConflicts(StreamState current) {
        return current.members().isEmpty()
                ? List.of()
                : List.of(Messages.format("stream `%s` is no longer offline", stream.path()));
    }

    @Override
    public String title() {
        return "Park offline " + stream.title();
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.parkStream(this);
    }

    @Override
    public Set<Trait> traits() {
        return EnumSet.of(Trait.OVERRIDES_UNREACHABLE);
    }

    @Override
    public List<NatsCommand> commands() {
        return List.of();
    }

    @Override
    public Object equivalenceKey() {
        return ParkStream.class;
    }

    @Override
    public Phase phase() {
        return Phase.DELETE;
    }
}

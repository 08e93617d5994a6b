package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Deletes a stream that the topology declares absent, with its messages and consumers ({@code STREAM.DELETE}). */
@JsonTypeName("delete_stream")
public record DeleteStream(StreamId stream) implements StreamAction {
    @Override
    public String title() {
        return "Delete " + stream.title();
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.deleteStream(this);
    }

    @Override
    public Set<Trait> traits() {
        return EnumSet.of(Trait.DELETES_STREAM);
    }

    @Override
    public List<NatsCommand> commands() {
        return List.of(NatsCommand.DELETE);
    }

    @Override
    public Object equivalenceKey() {
        return DeleteStream.class;
    }

    @Override
    public Phase phase() {
        return Phase.DELETE;
    }
}

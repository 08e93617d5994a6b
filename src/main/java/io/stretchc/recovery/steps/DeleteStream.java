package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Deletes a stream that the topology declares absent, with its messages and consumers ({@code STREAM.DELETE}).
 *
 * @param subjects the sorted subjects that it had at the time of planning; empty if it had none, or if the plan does not say
 */
@JsonTypeName("delete_stream")
public record DeleteStream(
        StreamId stream,
        @JsonProperty("subjects") @Stored(optional = true) List<String> subjects) implements StreamAction {
    public DeleteStream {
        subjects = subjects.stream().sorted().toList();
    }

    /** Describes other subjects than the planned ones: the stream was replaced, or now has another use. */
    @Override
    public List<String> describeConflicts(StreamState current) {
        List<String> actual = current.config().subjects().stream().sorted().toList();
        return subjects.isEmpty()
                        || actual.equals(subjects)
                        || current.config().json().isEmpty()
                ? List.of()
                : List.of(Messages.format(
                        "stream `%s` has the subjects %s, but the plan deletes one with %s",
                        stream.path(), actual, subjects));
    }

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

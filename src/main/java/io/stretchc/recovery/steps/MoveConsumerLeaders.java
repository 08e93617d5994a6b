package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Makes the leaders of a stream's durable consumers step down until preferred servers lead them. A consumer without a
 * replica on such a server is left alone.
 */
@JsonTypeName("move_consumer_leaders")
public record MoveConsumerLeaders(
        StreamId stream, @JsonProperty("preferred") List<ServerName> preferredServers) implements StreamAction {

    @Override
    public String title() {
        return "Move the consumer leaders of " + stream.title() + " to " + NameLists.joinAlternatives(preferredServers);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.moveConsumerLeaders(this);
    }

    @Override
    public Set<Trait> traits() {
        return EnumSet.of(Trait.ONLY_REBALANCES);
    }

    @Override
    public List<NatsCommand> commands() {
        return List.of();
    }

    @Override
    public Object equivalenceKey() {
        return List.of(MoveConsumerLeaders.class, preferredServers);
    }

    @Override
    public List<String> describeConflicts(StreamState current) {
        return List.of();
    }

    @Override
    public Phase phase() {
        return Phase.TRANSFER_LEADER;
    }
}

package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.DISTURBS_LEADERS;
import static io.stretchc.recovery.steps.Trait.ONLY_REBALANCES;
import static io.stretchc.recovery.steps.Trait.PREVENTS_REJOIN;
import static io.stretchc.recovery.steps.Trait.USES_SYSTEM_ACCOUNT;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Moves one replica of a stream to another server through the system account ({@code ACCOUNT.STREAM.MOVE}). The
 * configuration of the stream does not change. The meta leader adds a peer, and drops the old one when the new one has
 * caught up with the stream and its consumers (2.9 to 2.15).
 *
 * @param sources the servers that the replica may leave; the first that is a peer of the stream is chosen. An interest stream keeps its leaders and complete replicas if it can
 * @param remaining how many replicas may stay on the sources. Nothing moves unless there are more
 * @param tags the tags that the new server must have, in addition to those of the stream's placement
 * @param unless the state of the destination in which nothing moves either; null if there is none
 */
@JsonTypeName("move_replica")
public record MoveReplica(
        StreamId stream,
        @JsonProperty("sources") List<ServerName> sources,
        @JsonProperty("remaining") @Stored(optional = true) int remaining,
        @JsonProperty("tags") @Stored(optional = true) List<String> tags,

        @JsonProperty("unless") @Stored(optional = true) @Nullable
        DestinationLimit unless)
        implements StreamAction {

    /** Creates a move that depends only on its sources. */
    public MoveReplica(StreamId stream, List<ServerName> sources, int remaining, List<String> tags) {
        this(stream, sources, remaining, tags, null);
    }

    /** Returns the subject of the request. */
    public String subject() {
        return "$JS.API.ACCOUNT.STREAM.MOVE." + stream.account() + "." + stream.name();
    }

    /** Returns the request that moves the replica off one of the sources. */
    public String payload(ServerName source) {
        ObjectNode request = JsonNodeFactory.instance.objectNode().put("server", source.text());
        tags.forEach(tag -> request.withArray("tags").add(tag));
        return request.toString();
    }

    /** Describes where the replica moves, as in {@code off us_1 to a server with dc:2}. */
    public String describeRoute() {
        String destination = tags.isEmpty() ? "" : " to a server with " + String.join(", ", tags);
        return "off " + NameLists.joinAlternatives(sources) + destination + (unless == null ? "" : ", if needed");
    }

    @Override
    public String title() {
        return "Move a replica of " + stream.title() + " " + describeRoute();
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.moveReplica(this);
    }

    @Override
    public Set<Trait> traits() {
        Set<Trait> traits = EnumSet.of(CHANGES_REPLICAS, PREVENTS_REJOIN, DISTURBS_LEADERS, USES_SYSTEM_ACCOUNT);
        if (remaining > 0) {
            traits.add(ONLY_REBALANCES);
        }
        return traits;
    }

    @Override
    public List<NatsCommand> commands() {
        return Collections.nCopies(sources.size(), NatsCommand.REQUEST);
    }

    @Override
    public Object equivalenceKey() {
        return List.of(MoveReplica.class, sources, remaining, tags, Optional.ofNullable(unless));
    }

    @Override
    public List<String> describeConflicts(StreamState current) {
        return List.of();
    }
}

package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of a change in which servers lose the key or the directory of their stores, and therefore restart empty.
 *
 * @param originals what had fewer than {@link #REPLICAS} before the first step, so that a successor plan can restore it
 */
public record StoreChange(
        @JsonProperty("servers") List<ServerName> servers,
        @JsonProperty("originals") @Stored(optional = true) List<Original> originals) {
    /** With this many replicas, those that keep their stores are a quorum. */
    public static final int REPLICAS = 3;

    /**
     * The number of replicas of a stream or consumer.
     *
     * @param consumer null for the stream
     * @param tags the placement of the stream; empty for a consumer
     */
    public record Original(
            StreamId stream,

            @JsonProperty("consumer") @Stored(optional = true) @Nullable
            String consumer,

            @JsonProperty("replicas") int replicas,
            @JsonProperty("tags") @Stored(optional = true) List<String> tags) {}

    /** Returns the change of these servers in a cluster in which it has not begun. */
    public static StoreChange of(List<ServerName> servers, ClusterSnapshot snapshot) {
        return new StoreChange(servers, List.of()).continuedIn(snapshot);
    }

    /** Adds the streams and consumers that applications have created since the change began. */
    public StoreChange continuedIn(ClusterSnapshot snapshot) {
        var all = new ArrayList<>(originals);
        for (StreamState stream : snapshot.streams()) {
            StreamId id = StreamId.of(stream);
            // A plan whose journal is lost may have scaled the stream already.
            int replicas = OriginalPlacement.originalReplicas(stream.config().json())
                    .filter(original -> original < stream.config().replicas())
                    .orElse(stream.config().replicas());
            if (replicas > 0 && replicas < REPLICAS && findReplicas(id, null).isEmpty()) {
                all.add(new Original(
                        id,
                        null,
                        replicas,
                        OriginalPlacement.originalTags(stream.config().json())
                                .orElse(stream.config().placementTags())));
            }
            stream.consumers().stream()
                    .filter(consumer -> hasTooFewReplicas(consumer)
                            && findReplicas(id, consumer.name()).isEmpty())
                    .forEach(consumer -> all.add(new Original(id, consumer.name(), consumer.replicas(), List.of())));
        }
        return new StoreChange(servers, all);
    }

    /** Returns whether a durable consumer has its own number of replicas, and needs more. */
    public static boolean hasTooFewReplicas(ConsumerState consumer) {
        return consumer.durable() && consumer.replicas() > 0 && consumer.replicas() < REPLICAS;
    }

    /** Returns the original number of replicas of a consumer, or for null that of its stream. */
    public Optional<Integer> findReplicas(StreamId stream, @Nullable String consumer) {
        return originals.stream()
                .filter(original -> original.stream().equals(stream) && Objects.equals(original.consumer(), consumer))
                .map(Original::replicas)
                .findFirst();
    }
}

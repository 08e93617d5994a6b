package io.stretchc.cluster.served;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;

/**
 * Identifies a stream or one of its consumers.
 *
 * @param consumer empty for the stream itself
 */
public record AssetId(String account, String stream, String consumer) {

    public static AssetId ofStream(String account, String stream) {
        return new AssetId(account, stream, "");
    }

    AssetId itsStream() {
        return ofStream(account, stream);
    }

    /** Returns the members of its Raft group; none if no server reports it. */
    List<Member> membersIn(ClusterSnapshot snapshot) {
        Optional<StreamState> found = snapshot.stream(account, stream);
        return consumer.isEmpty()
                ? found.map(StreamState::members).orElse(List.of())
                : found.flatMap(state -> state.consumer(consumer))
                        .map(ConsumerState::members)
                        .orElse(List.of());
    }

    String describe() {
        return consumer.isEmpty()
                ? Messages.format("stream `%s`", account + "/" + stream)
                : Messages.format("consumer `%s`", account + "/" + stream + "/" + consumer);
    }
}

package io.stretchc.recovery.run.watch;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The peers that streams had when this run began to move them. No snapshot of a moving stream shows which of its peers
 * are new.
 */
public final class FormerPeers {
    private final Map<StreamId, Set<String>> peersByStream = new HashMap<>();

    /** Records the peers of the action's stream, if the action is about to change them and no move is under way. */
    public void record(Action action, ClusterSnapshot snapshot) {
        StreamId stream = action.stream();
        if (stream == null || !action.is(Trait.CHANGES_REPLICAS)) {
            return;
        }
        stream.in(snapshot)
                .filter(state -> state.members().size() <= state.config().replicas())
                .ifPresent(state -> peersByStream.put(
                        stream, state.members().stream().map(Member::peer).collect(Collectors.toSet())));
    }

    /** Returns false also if an earlier run began the move. */
    public boolean includes(StreamId stream, Member peer) {
        return peersByStream.getOrDefault(stream, Set.of()).contains(peer.peer());
    }
}

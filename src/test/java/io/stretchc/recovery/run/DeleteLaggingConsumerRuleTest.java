package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A consumer that was deleted, has come back, and lags until it is deleted again or rescaled. */
class DeleteLaggingConsumerRuleTest {
    private static final String DELETE = "$JS.API.CONSUMER.DELETE.foo.revived";
    private static final String UPDATE = "$JS.API.CONSUMER.DURABLE.CREATE.foo.revived";

    private final List<String> changes = new ArrayList<>();

    @Test
    void anUnusedConsumerIsDeletedInsteadOfRescaled() throws Exception {
        runWithConsumerInfo("{\"config\":{}}");

        assertThat(changes).containsExactly(DELETE);
    }

    @Test
    void aConsumerThatAClientUsesIsRescaled() throws Exception {
        runWithConsumerInfo("{\"config\":{},\"num_waiting\":1}");

        assertThat(changes).containsExactly(UPDATE, UPDATE);
    }

    private void runWithConsumerInfo(String info) throws Exception {
        SimulatedRun run = StuckClusters.runAwaitingFoo();
        run.cluster().deletedConsumers.add("APP/foo/revived");
        run.cluster().intercept = (subject, payload) -> switch (subject) {
            case "$JS.API.CONSUMER.INFO.foo.revived" -> Optional.of(info);
            case DELETE, UPDATE -> {
                changes.add(subject);
                yield Optional.of("{\"success\":true}");
            }
            default -> Optional.empty();
        };
        run.cluster().snapshotFilter = snapshot -> StuckClusters.withFoo(snapshot, this::withRevivedConsumer);

        run.runToEnd();
    }

    private StreamState withRevivedConsumer(StreamState stream) {
        ServerName leader = stream.live().leader();
        if (leader == null || changes.contains(DELETE)) {
            return stream;
        }
        List<Member> peers = stream.members().stream()
                .map(peer -> peer.withKeepsUp(peer.is(leader) || changes.contains(UPDATE)))
                .toList();
        var position = new ConsumerState.Live(leader, 0, 0, 0, 0, 0, 0);
        var revived = new ConsumerState("revived", /* durable= */ true, 0, "{}", peers, position);
        return stream.with(stream.members(), List.of(revived), stream.live());
    }
}

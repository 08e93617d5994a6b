package io.stretchc.recovery.run.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.run.StuckClusters;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NewGroupsTest {
    private static final StreamId FOO = new StreamId("APP", "foo");

    private final SimulatedRun run = SimulatedRun.of("upgrade", "2.14.10");
    private final ClusterSnapshot quiet = run.cluster().look();
    private final NewGroups groups = new NewGroups(run.scenario().plan(), run.cluster());

    @Test
    void aNewConsumerWithoutALeaderCountsOnlyAfterTheGracePeriod() {
        groups.excludeFrom(quiet, List.of());

        assertThat(consumers(groups.excludeFrom(withLeaderlessConsumer(), List.of())))
                .isEmpty();
        run.cluster().passTime(NewGroups.GRACE_PERIOD);
        assertThat(consumers(groups.excludeFrom(withLeaderlessConsumer(), List.of())))
                .containsExactly("session");
    }

    @Test
    void aConsumerOfTheFirstSnapshotAlwaysCounts() {
        assertThat(consumers(groups.excludeFrom(withLeaderlessConsumer(), List.of())))
                .containsExactly("session");
    }

    @Test
    void aNewStreamWithoutALeaderCountsAsSoonAsItHasAMessage() {
        var job = new StreamId("APP", "job");
        groups.excludeFrom(quiet, List.of());

        assertThat(job.in(groups.excludeFrom(withLeaderlessStream(job, 0), List.of())))
                .isEmpty();
        assertThat(job.in(groups.excludeFrom(withLeaderlessStream(job, 1), List.of())))
                .isPresent();
    }

    private ClusterSnapshot withLeaderlessConsumer() {
        return StuckClusters.withFoo(
                quiet,
                foo -> foo.with(
                        foo.members(),
                        List.of(new ConsumerState("session", /* durable= */ true, 0, "{}", foo.members(), null)),
                        foo.live()));
    }

    private ClusterSnapshot withLeaderlessStream(StreamId id, long messages) {
        StreamState foo = FOO.in(quiet).orElseThrow();
        var replica = new StreamState.Replica(new ServerName("emea_1"), messages, messages, messages, messages);
        var streams = new ArrayList<>(quiet.streams());
        streams.add(new StreamState(
                id.account(),
                id.name(),
                foo.config(),
                foo.members(),
                List.of(),
                new StreamState.Live(null, List.of(replica))));
        return quiet.with(quiet.servers(), quiet.meta(), streams);
    }

    private static List<String> consumers(ClusterSnapshot snapshot) {
        return FOO.in(snapshot).orElseThrow().consumers().stream()
                .map(ConsumerState::name)
                .toList();
    }
}

package io.stretchc.recovery.run.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.PlannedEnd;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UnconfirmedChecksTest {
    private static final Plan PLAN =
            SimulatedRun.of("restore", "2.12.15").scenario().plan();

    private final UnconfirmedChecks checks = new UnconfirmedChecks(new PlannedEnd(ClusterFixture.TOPOLOGY, PLAN));

    @Test
    void aCheckStaysOpenUntilOneSnapshotDecidesIt() {
        assertThat(checks.update(withConsumersAhead("foo", "bar"), null))
                .hasSize(2)
                .allMatch(text -> text.startsWith("IV210"));
        assertThat(checks.update(withConsumersAhead("foo"), null))
                .singleElement()
                .asString()
                .contains("APP/foo");
        assertThat(checks.update(withConsumersAhead("bar"), null)).isEmpty();
    }

    /** The consumer stays far ahead of a stream that grows, so that no snapshot proves the stream idle. */
    @Test
    void theVerificationOfAPlanFailsIfACheckIsNeverDecided() throws Exception {
        SimulatedRun run = SimulatedRun.of("upgrade", "2.12.15");
        List<Step> steps = run.scenario().plan().steps();
        run.runUntil(steps.get(steps.size() - 2).id().text());
        var published = new AtomicLong();
        run.cluster().snapshotFilter = snapshot -> snapshot.with(
                snapshot.servers(),
                snapshot.meta(),
                snapshot.streams().stream()
                        .map(stream -> withConsumerAhead(stream, published.incrementAndGet()))
                        .toList());

        run.runToEnd();

        assertThat(run.violations())
                .isNotEmpty()
                .allMatch(text -> text.startsWith("IV210") && text.contains("Unknown"));
    }

    private static StreamState withConsumerAhead(StreamState stream, long lastSequence) {
        ServerName leader = Objects.requireNonNull(stream.live().leader());
        List<StreamState.Replica> replicas = stream.live().replicas().stream()
                .map(replica -> new StreamState.Replica(replica.server(), lastSequence, 0, 1, lastSequence))
                .toList();
        ConsumerState consumer = withConsumersAhead("foo").streams().stream()
                .filter(fixture -> fixture.name().equals("foo"))
                .flatMap(fixture -> fixture.consumers().stream())
                .findFirst()
                .orElseThrow();
        return stream.with(stream.members(), List.of(consumer), new StreamState.Live(leader, replicas));
    }

    private static ClusterSnapshot withConsumersAhead(String... streams) {
        ClusterFixture cluster =
                ClusterFixture.healthy().with("bar", new ClusterFixture.Stream("us_1", "us_2", "emea_1"));
        Stream.of(streams).forEach(stream -> cluster.stream(stream).delivered = 1_000_000);
        return cluster.snapshot();
    }
}

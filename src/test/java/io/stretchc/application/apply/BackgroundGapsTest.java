package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class BackgroundGapsTest {
    private final CompletableFuture<Boolean> slowListing = new CompletableFuture<>();
    private final List<String> notes = new CopyOnWriteArrayList<>();
    private final ClusterSnapshot snapshot = observe();
    private volatile Instant now = Instant.EPOCH;

    /** Each replica of `foo` has another gap. The listing of `slow` takes its time, and then has no result. */
    private final class FakeReplicas implements GapProbe.Replicas {
        @Override
        public boolean canRead(StreamState stream) {
            return true;
        }

        @Override
        public long readLastSequence(StreamState stream) {
            return 5;
        }

        @Override
        public Optional<Map<ServerName, SequenceSet>> list(StreamState stream, List<ServerName> servers, long last) {
            if (stream.name().equals("slow") && slowListing.join()) {
                return Optional.empty();
            }
            return Optional.of(servers.stream().collect(Collectors.toMap(server -> server, server -> {
                long gap = servers.indexOf(server) + 2L;
                return SequenceSet.between(1, last).minus(SequenceSet.between(gap, gap));
            })));
        }

        @Override
        public void pause(StreamState stream, Duration time) {}
    }

    @Test
    void aDifferenceStaysValidUntilTheOtherListingsHaveEnded() throws QueryFault {
        try (var gaps = new BackgroundGaps(() -> now, notes::add)) {
            assertThat(compare(gaps, "slow")).isEmpty();
            await().until(() -> compare(gaps, "foo").isPresent());

            now = now.plusSeconds(60);
            assertThat(compare(gaps, "foo")).isPresent();

            slowListing.complete(true);
            await().until(() -> compare(gaps, "slow").isPresent());
            assertThat(compare(gaps, "foo")).isPresent();
            assertThat(compare(gaps, "slow")).isPresent();
            assertThat(notes).singleElement().asString().contains("APP/slow");
        } finally {
            slowListing.complete(true);
        }
    }

    private Optional<StreamState> compare(BackgroundGaps gaps, String stream) throws QueryFault {
        return gaps.compare(
                new GapProbe(new FakeReplicas()),
                snapshot,
                snapshot.stream("APP", stream).orElseThrow(),
                new JetStreamLimits(List.of(), snapshot));
    }

    private static ClusterSnapshot observe() {
        ClusterFixture world =
                ClusterFixture.healthy().with("slow", new ClusterFixture.Stream("emea_1", "us_1", "us_2"));
        for (String stream : List.of("foo", "slow")) {
            world.stream(stream).members.forEach(server -> world.damaged(stream, server, 1));
        }
        return world.snapshot();
    }
}

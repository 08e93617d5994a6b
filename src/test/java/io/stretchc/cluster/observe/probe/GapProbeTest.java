package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.GapProbe.Selection;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.GapComparison;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each of three replicas reports 9 messages under the sequences 1 to 10. */
final class GapProbeTest {
    private static final List<ServerName> SERVERS =
            List.of(new ServerName("emea_1"), new ServerName("us_1"), new ServerName("us_2"));
    private static final String BUCKET = ",\"max_msgs_per_subject\":1";
    private static final Selection WITHIN_BUDGET = Selection.withinBudgetAnd(List.of());

    /** The first two servers lack sequence 5. The function gives what the third lacks in each listing. */
    private record FakeReplicas(IntFunction<SequenceSet> gapsOfThird, AtomicInteger listings)
            implements GapProbe.Replicas {
        FakeReplicas(IntFunction<SequenceSet> gapsOfThird) {
            this(gapsOfThird, new AtomicInteger());
        }

        @Override
        public boolean canRead(StreamState stream) {
            return true;
        }

        @Override
        public long readLastSequence(StreamState stream) {
            return 10;
        }

        @Override
        public Optional<Map<ServerName, SequenceSet>> list(StreamState stream, List<ServerName> servers, long last) {
            SequenceSet gaps = gapsOfThird.apply(listings.getAndIncrement());
            return Optional.of(servers.stream()
                    .collect(Collectors.toMap(
                            server -> server,
                            server -> SequenceSet.between(1, last)
                                    .minus(server.equals(SERVERS.get(2)) ? gaps : only(5)))));
        }

        @Override
        public void pause(StreamState stream, Duration time) {}
    }

    @Test
    void anotherGapInEveryListingIsDamage() throws QueryFault {
        ClusterSnapshot probed =
                new GapProbe(new FakeReplicas(listing -> only(7))).probe(observe(1, "", 90), WITHIN_BUDGET);

        assertThat(findDamage(probed).orElseThrow().damaged()).containsExactly(SERVERS.get(2));
    }

    @Test
    void aDeletionThatArrivesBeforeTheLastListingIsNot() throws QueryFault {
        var replicas = new FakeReplicas(listing -> listing < 2 ? SequenceSet.EMPTY : only(5));

        ClusterSnapshot probed = new GapProbe(replicas).probe(observe(1, BUCKET, 90), WITHIN_BUDGET);

        assertThat(findDamage(probed)).isEmpty();
        assertThat(probed.streams()).noneMatch(GapComparison::isMissing);
    }

    @Test
    void theSameSequencesDisproveADifferenceInSize() throws QueryFault {
        ClusterSnapshot observed = observe(1, "", 97);
        assertThat(findDamage(observed)).isPresent();

        assertThat(findDamage(
                        new GapProbe(new FakeReplicas(listing -> only(5))).probe(observed, Selection.only(List.of()))))
                .isEmpty();
    }

    @Test
    void ofAThousandBucketsOnlyAFewAndTheNamedOneAreListedOnce() throws QueryFault {
        ClusterSnapshot observed = observe(1000, BUCKET, 90);
        var replicas = new FakeReplicas(listing -> only(5));
        var probe = new GapProbe(replicas);

        probe.probe(observed, Selection.FOR_MONITORING);
        assertThat(replicas.listings()).hasValue(0);

        probe.probe(observed, WITHIN_BUDGET);
        ClusterSnapshot probed = probe.probe(observed, Selection.withinBudgetAnd(List.of("APP/S999")));
        assertThat(replicas.listings()).hasValue(9);
        assertThat(probed.streams())
                .filteredOn(stream -> !GapComparison.isMissing(stream))
                .extracting(StreamState::name)
                .hasSize(9)
                .contains("S999");
    }

    private static SequenceSet only(long sequence) {
        return SequenceSet.between(sequence, sequence);
    }

    private static Optional<ReplicaDamage> findDamage(ClusterSnapshot snapshot) {
        return ReplicaDamage.find(snapshot, snapshot.streams().get(0));
    }

    private static ClusterSnapshot observe(int streams, String settings, long bytesOfThird) {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").more = settings;
        ClusterSnapshot healthy = world.snapshot();
        StreamState model = healthy.streams().get(0);
        List<Replica> replicas = SERVERS.stream()
                .map(server -> new Replica(server, 9, server.equals(SERVERS.get(2)) ? bytesOfThird : 90, 1, 10))
                .toList();
        List<StreamState> states = IntStream.range(0, streams)
                .mapToObj(number -> new StreamState(
                        model.account(),
                        "S" + number,
                        model.config(),
                        model.members(),
                        List.of(),
                        new StreamState.Live(SERVERS.get(0), replicas)))
                .map(stream -> stream.withComparison(
                        ReplicaReadings.compareIdle(healthy, stream).orElseThrow()))
                .toList();
        return healthy.with(healthy.servers(), healthy.meta(), states);
    }
}

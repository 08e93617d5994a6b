package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.GapProbe.Selection;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.AccountTier;
import io.stretchc.cluster.snapshot.AccountUsage;
import io.stretchc.cluster.snapshot.AssetLimits;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.GapComparison;
import io.stretchc.cluster.snapshot.JetStreamLimits;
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
    private static final SequenceSet REJECTED = SequenceSet.between(1, 10);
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
            return gaps.equals(REJECTED)
                    ? Optional.empty()
                    : Optional.of(servers.stream()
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
                probe(new GapProbe(new FakeReplicas(listing -> only(7))), observe(1, "", 90), WITHIN_BUDGET);

        assertThat(findDamage(probed).orElseThrow().damaged()).containsExactly(SERVERS.get(2));
    }

    @Test
    void aDifferenceThatCannotBeListedAgainIsUnknown() {
        ClusterSnapshot observed = observe(1, "", 90);
        var probe = new GapProbe(new FakeReplicas(listing -> listing == 0 ? only(7) : REJECTED));

        assertThatThrownBy(() -> probe.compare(observed, observed.streams().get(0)))
                .isInstanceOf(QueryFault.class);
    }

    @Test
    void aDeletionThatArrivesBeforeTheLastListingIsNot() throws QueryFault {
        var replicas = new FakeReplicas(listing -> listing < 2 ? SequenceSet.EMPTY : only(5));

        ClusterSnapshot probed = probe(new GapProbe(replicas), observe(1, BUCKET, 90), WITHIN_BUDGET);

        assertThat(findDamage(probed)).isEmpty();
        assertThat(probed.streams()).noneMatch(GapComparison::isMissing);
    }

    @Test
    void theSameSequencesDisproveADifferenceInSize() throws QueryFault {
        ClusterSnapshot observed = observe(1, "", 97);
        assertThat(findDamage(observed)).isPresent();

        assertThat(findDamage(
                        probe(new GapProbe(new FakeReplicas(listing -> only(5))), observed, Selection.only(List.of()))))
                .isEmpty();
    }

    @Test
    void ofAThousandBucketsOnlyAFewAndTheNamedOneAreListedOnce() throws QueryFault {
        ClusterSnapshot observed = observe(1000, BUCKET, 90);
        var replicas = new FakeReplicas(listing -> only(5));
        var probe = new GapProbe(replicas);

        probe(probe, observed, Selection.FOR_STATUS);
        assertThat(replicas.listings()).hasValue(0);

        probe(probe, observed, WITHIN_BUDGET);
        ClusterSnapshot probed = probe(probe, observed, Selection.withinBudgetAnd(List.of("APP/S999")));
        assertThat(replicas.listings()).hasValue(9);
        assertThat(probed.streams())
                .filteredOn(stream -> !GapComparison.isMissing(stream))
                .extracting(StreamState::name)
                .hasSize(9)
                .contains("S999");
    }

    @Test
    void statusListsFourStreamsAndMonitoringNone() throws QueryFault {
        ClusterSnapshot observed = observe(10, "", 90);
        var replicas = new FakeReplicas(listing -> only(5));

        probe(new GapProbe(replicas), observed, Selection.ONLY_DIFFERING);
        assertThat(replicas.listings()).hasValue(0);

        probe(new GapProbe(replicas), observed, Selection.FOR_STATUS);
        assertThat(replicas.listings()).hasValue(4);
    }

    @Test
    void aListingLeavesTheLastConsumerOfTheAccountsLimit() throws QueryFault {
        assertThat(countListingsWithAccountLimit(1)).isZero();
        assertThat(countListingsWithAccountLimit(2)).isOne();
    }

    private static int countListingsWithAccountLimit(int maxConsumers) throws QueryFault {
        ClusterSnapshot observed = observe(1, "", 90);
        var replicas = new FakeReplicas(listing -> only(5));
        var assets = new AssetLimits(maxConsumers, 0, 0, 0, /* requiresMaxBytes= */ false);
        var tier = new AccountTier(AccountTier.ANY_REPLICAS, -1, -1, -1, AccountUsage.NONE, assets);
        var account = new AccountState("APP", "APP", AccountState.Status.ACTIVE, null, List.of(tier), List.of());
        probe(new GapProbe(replicas), observed.withAccounts(List.of(account)), WITHIN_BUDGET);
        return replicas.listings().get();
    }

    @Test
    void aStreamWhoseConsumersDecideWhatItKeepsIsNeverListed() throws QueryFault {
        var replicas = new FakeReplicas(listing -> only(5));
        for (String retention : List.of("interest", "workqueue")) {
            ClusterFixture world = ClusterFixture.healthy();
            world.stream("foo").retention = retention;

            probe(
                    new GapProbe(replicas),
                    world.damaged("foo", "us_1", 1).snapshot(),
                    Selection.withinBudgetAnd(List.of("APP/foo")));
        }
        assertThat(replicas.listings()).hasValue(0);
    }

    @Test
    void matchingListingsSayNothingAboutAReplicaThatIsBehind() throws QueryFault {
        ClusterSnapshot idle = observe(1, "", 90);
        List<ServerName> behind = List.of(SERVERS.get(2));
        StreamState stream = idle.streams().get(0).withComparison(new ComparedReplicas(List.of(), behind));

        ClusterSnapshot probed = probe(
                new GapProbe(new FakeReplicas(listing -> only(5))),
                idle.with(idle.servers(), idle.meta(), List.of(stream)),
                WITHIN_BUDGET);

        assertThat(probed.streams().get(0).live().comparison())
                .isEqualTo(new ComparedReplicas(List.of(), behind).withListedGaps());
    }

    private static ClusterSnapshot probe(GapProbe probe, ClusterSnapshot snapshot, Selection selection)
            throws QueryFault {
        return probe.probe(snapshot, selection, new JetStreamLimits(List.of(), snapshot));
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

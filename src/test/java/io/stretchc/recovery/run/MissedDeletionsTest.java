package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.served.AssetId;
import io.stretchc.cluster.served.ClientDeletion.Purge;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An upgrade restarts {@code us_1} first, while {@code emea_1} leads the stream {@code foo}. */
final class MissedDeletionsTest {
    private static final ServerName RESTARTED = new ServerName("us_1");
    private static final ServerName LEADER = new ServerName("emea_1");

    private final SimulatedRun run = SimulatedRun.of("upgrade", "2.14.10");

    /** The requests with which the run has narrowed a deletion. */
    private final List<String> reads = new CopyOnWriteArrayList<>();

    @BeforeEach
    void answerReads() {
        run.cluster().intercept = (subject, payload) -> {
            if (!subject.startsWith("$JS.API.STREAM.MSG.GET.")) {
                return Optional.empty();
            }
            reads.add(subject);
            return Optional.of("{}");
        };
    }

    @Test
    void aResumedRunDoesNotPurgeTheOnlyCopyAfterATie() {
        run.cluster().snapshotFilter = snapshot -> {
            if (run.cluster().completedRestarts > 0) {
                throw new IllegalStateException("killed");
            }
            return snapshot;
        };
        assertThatThrownBy(run::runToEnd).hasMessageContaining("killed");
        afterRestart(foo -> withSurplus(withConsumer(configured(foo, "file", "interest"))));

        assertThatThrownBy(run::runToEnd).hasMessageContaining("Create a new plan");
        assertThat(reads).isEmpty();
    }

    @Test
    void aPurgeIsNotNarrowedByALeaderThatLacksItsFirstMessages() throws Exception {
        afterRestart(foo -> {
            run.cluster().clientDeletions.put(new AssetId("APP", "foo", ""), List.of(Purge.EVERYTHING));
            if (!LEADER.equals(foo.live().leader()) || !reads.isEmpty()) {
                return foo;
            }
            return withReplicas(
                    foo,
                    server -> server.equals(LEADER)
                            ? new Replica(server, 40, 0, 51, 100)
                            : new Replica(server, 90, 0, 1, 100));
        });

        run.runToEnd();

        assertThat(repairs()).first().asString().containsIgnoringCase("stepdown");
    }

    @Test
    void aStaleStreamThatIsCreatedAgainInMemoryDoesNotHoldUpTheStep() throws Exception {
        afterRestart(foo -> reads.isEmpty() ? withSurplus(foo) : configured(foo, "memory", "limits"));

        run.runToEnd();

        assertThat(reads).hasSize(1);
    }

    @Test
    void streamsThatComeAndGoDoNotPostponeTheRepair() throws Exception {
        afterRestart(foo -> reads.isEmpty() ? withSurplus(foo) : foo);
        UnaryOperator<ClusterSnapshot> stale = run.cluster().snapshotFilter;
        var snapshots = new AtomicInteger();
        run.cluster().snapshotFilter = seen -> {
            ClusterSnapshot snapshot = stale.apply(seen);
            if (run.cluster().completedRestarts == 0 || !reads.isEmpty()) {
                return snapshot;
            }
            StreamState foo = snapshot.streams().get(0);
            String name = "brief" + snapshots.incrementAndGet();
            var streams = new ArrayList<>(snapshot.streams());
            streams.add(new StreamState("APP", name, foo.config(), foo.members(), List.of(), foo.live()));
            return snapshot.with(snapshot.servers(), snapshot.meta(), streams);
        };

        run.runToEnd();

        assertThat(repairs()).singleElement().asString().contains("brief").contains("foo");
    }

    private List<Entry> repairs() {
        return run.cluster().journal.stream()
                .filter(Entry.RepairCall.class::isInstance)
                .toList();
    }

    private void afterRestart(UnaryOperator<StreamState> change) {
        run.cluster().snapshotFilter = snapshot -> run.cluster().completedRestarts == 1
                ? StuckClusters.withFoo(snapshot, foo -> compared(snapshot, change.apply(foo)))
                : snapshot;
    }

    private static StreamState compared(ClusterSnapshot snapshot, StreamState stream) {
        return ReplicaReadings.compareIdle(snapshot, stream)
                .map(stream::withComparison)
                .orElse(stream);
    }

    private static StreamState withConsumer(StreamState stream) {
        var position = new ConsumerState.Live(LEADER, 0, 0, 0, 0, 0, 0);
        var consumer = new ConsumerState("billing", /* durable= */ true, 3, "{}", stream.members(), position);
        return stream.with(stream.members(), List.of(consumer), stream.live());
    }

    private static StreamState withSurplus(StreamState stream) {
        return withReplicas(stream, server -> new Replica(server, server.equals(RESTARTED) ? 100 : 90, 0, 1, 100));
    }

    private static StreamState withReplicas(StreamState stream, Function<ServerName, Replica> report) {
        List<Replica> replicas = stream.live().replicas().stream()
                .map(Replica::server)
                .map(report)
                .toList();
        return stream.with(
                stream.members(),
                stream.consumers(),
                new StreamState.Live(stream.live().leader(), replicas));
    }

    private static StreamState configured(StreamState stream, String storage, String retention) {
        StreamConfig old = stream.config();
        var config = new StreamConfig(
                old.replicas(),
                old.placementCluster(),
                old.placementTags(),
                old.subjects(),
                storage,
                retention,
                old.json());
        return new StreamState(
                stream.account(), stream.name(), config, stream.members(), stream.consumers(), stream.live());
    }
}

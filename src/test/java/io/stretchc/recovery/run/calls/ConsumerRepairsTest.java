package io.stretchc.recovery.run.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.Recorder;
import io.stretchc.recovery.steps.ReplicationTimeout;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A repair that is cut off between its two requests is finished, by the same run or from the journal. */
class ConsumerRepairsTest {
    private static final StreamId FOO = new StreamId("APP", "foo");
    private static final List<ConsumerState> CONSUMERS = List.of(new ConsumerState(
            "billing",
            true,
            3,
            "{\"durable_name\":\"billing\",\"metadata\":{\"token\":\"t0k3n\"},\"num_replicas\":3}",
            List.of(),
            null));

    private static final ClusterSnapshot NEWEST = Tenants.healthy("2.15.4").snapshot();
    private static final ClusterSnapshot OLDEST = Tenants.healthy("2.10.27").snapshot();
    private static final String WITH_FOLLOWER = "{\"cluster\":{\"leader\":\"a\",\"replicas\":[{\"current\":%s}]}}";

    private final Clock clock = new Clock() {
        private long nanos;

        @Override
        public Instant now() {
            return Instant.EPOCH;
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void pause(Duration duration) {
            nanos += duration.toNanos();
        }
    };

    private final List<Entry> journal = new ArrayList<>();

    private ConsumerRepairs startRun(Cluster cluster) {
        return new ConsumerRepairs(cluster, journal::add, clock, Progress.of(journal));
    }

    @Test
    void secretsReachTheServerButNotTheJournal() throws QueryFault {
        var account = new ScriptedAccount();

        assertThat(startRun(account).rescale(FOO, CONSUMERS, NEWEST).make().mayHaveSucceeded())
                .isTrue();

        assertThat(account.requests).hasSize(2).allMatch(request -> request.contains("t0k3n"));
        assertThat(journal.toString()).contains("billing").doesNotContain("t0k3n");
        assertThat(startRun(account).isPending(FOO)).isFalse();
    }

    @Test
    void aConsumerGetsItsThirdReplicaOnlyWhenTheSecondIsCurrent() throws QueryFault {
        var account = new ScriptedAccount("{}", "{}", WITH_FOLLOWER.formatted(false), WITH_FOLLOWER.formatted(true));

        startRun(account).rescale(FOO, CONSUMERS, OLDEST).make();

        assertThat(account.requests)
                .zipSatisfy(
                        List.of("replicas\":1", "replicas\":2", "INFO", "INFO", "replicas\":3"),
                        (request, part) -> assertThat(request).contains(part));
    }

    @Test
    void aConsumerWhoseSecondReplicaStaysEmptyGetsNoThird() throws QueryFault {
        var account = new ScriptedAccount();
        ConsumerRepairs repairs = startRun(account);

        Call.Reply reply = repairs.rescale(FOO, CONSUMERS, OLDEST).make();

        assertThat(reply.mayHaveSucceeded()).isFalse();
        assertThat(account.requests).noneMatch(request -> request.contains("replicas\":3"));
        assertThat(repairs.isPending(FOO)).isTrue();
    }

    @Test
    void aConsumerWhoseAccountRejectsTheSecondReplicaGetsNoThird() throws QueryFault {
        var account = new ScriptedAccount("{}", "{\"error\":{\"code\":400,\"err_code\":10120}}");
        ConsumerRepairs repairs = startRun(account);

        Call.Reply reply = repairs.rescale(FOO, CONSUMERS, OLDEST).make();

        assertThat(reply.mayHaveSucceeded()).isFalse();
        assertThat(account.requests).noneMatch(request -> request.contains("replicas\":3"));
        assertThat(repairs.originalReplicas(FOO, new ConsumerState("billing", true, 1, "{}", List.of(), null)))
                .isEqualTo(3);
    }

    @Test
    void hundredsOfEphemeralConsumersWithoutALeaderAreDeletedBeforeTheStepTimesOut() throws QueryFault {
        var account = new ScriptedAccount();
        List<ConsumerState> watchers = IntStream.range(0, 500)
                .mapToObj(
                        number -> new ConsumerState("watcher" + number, /* durable= */ false, 1, "{}", List.of(), null))
                .toList();

        startRun(account).deleteEphemeral(FOO, watchers).make();

        assertThat(account.requests).hasSameSizeAs(watchers);
        assertThat(account.totalTimeout).isLessThan(ReplicationTimeout.STALL);
    }

    @Test
    void theNextRunScalesBackAConsumerWhoseRescaleWasInterrupted() throws QueryFault {
        var account = new ScriptedAccount("{}", ScriptedAccount.ERROR);
        ConsumerRepairs first = startRun(account);
        first.rescale(FOO, CONSUMERS, NEWEST).make();
        assertThat(first.isPending(FOO)).isTrue();
        ClusterSnapshot healthy = ClusterFixture.healthy().snapshot();
        StreamState foo = FOO.in(healthy).orElseThrow();
        String scaledDown = CONSUMERS.get(0).json().replace(":3}", ":1}");
        var consumer = new ConsumerState("billing", true, 1, scaledDown, List.of(), null);
        ClusterSnapshot seen = healthy.with(
                healthy.servers(), healthy.meta(), List.of(foo.with(foo.members(), List.of(consumer), foo.live())));

        ConsumerRepairs next = startRun(account);
        next.restore(FOO, "billing", seen, Set.of()).orElseThrow().make();

        assertThat(account.requests).last().asString().contains("\"num_replicas\":3", "t0k3n");
        assertThat(next.isPending(FOO)).isFalse();
    }

    @Test
    void aConsumerThatIsScaledTwiceGetsItsOriginalReplicasBack() throws QueryFault {
        var account = new ScriptedAccount();
        ConsumerRepairs repairs = startRun(account);
        repairs.scaleTemporarily(FOO, CONSUMERS, 4, NEWEST).make();
        var scaled =
                new ConsumerState("billing", true, 4, CONSUMERS.get(0).json().replace(":3}", ":4}"), List.of(), null);

        repairs.rescale(FOO, List.of(scaled), NEWEST).make();

        assertThat(account.requests).last().asString().contains("\"num_replicas\":3");
        assertThat(repairs.isPending(FOO)).isFalse();
    }

    @Test
    void theNextRunCreatesADeletedConsumerWithoutThePlaceholder() throws QueryFault {
        var account = new ScriptedAccount("{}", ScriptedAccount.ERROR);
        startRun(account).recreateDurable(FOO, CONSUMERS, "it is lost").make();

        Call.Reply reply = startRun(account)
                .restore(FOO, "billing", ClusterFixture.healthy().snapshot(), Set.of())
                .orElseThrow()
                .make();

        assertThat(account.requests)
                .last()
                .asString()
                .contains("CONSUMER.DURABLE.CREATE.foo.billing")
                .doesNotContain("secret");
        assertThat(reply.text()).contains("`token`");
    }

    /** The interrupted creation may have assigned the consumer to the lost server (2.10.27). */
    @Test
    void aSingleReplicaConsumerIsDeletedAgainWhileItsStreamHasALostPeer() throws QueryFault {
        var single = new ConsumerState(
                "billing", true, 1, "{\"durable_name\":\"billing\",\"num_replicas\":1}", List.of(), null);
        startRun(new ScriptedAccount("{}", ScriptedAccount.ERROR))
                .recreateDurable(FOO, List.of(single), "it is lost")
                .make();
        var account = new ScriptedAccount();

        startRun(account)
                .restore(
                        FOO,
                        "billing",
                        ClusterFixture.healthy().killed("us_2").snapshot(),
                        Set.of(new ServerName("us_2")))
                .orElseThrow()
                .make();

        assertThat(account.requests)
                .satisfiesExactly(
                        request -> assertThat(request).contains("CONSUMER.DELETE.foo.billing"),
                        request -> assertThat(request).contains("CONSUMER.DURABLE.CREATE.foo.billing"));
    }

    @Test
    void nothingIsSentIfTheJournalCannotBeWritten() throws QueryFault {
        var account = new ScriptedAccount();
        Recorder full = entry -> {
            throw new Recorder.RecorderFault("The disk is full.");
        };

        Call.Reply reply = new ConsumerRepairs(account, full, clock, new Progress())
                .recreateDurable(FOO, CONSUMERS, "it is lost")
                .make();

        assertThat(reply.mayHaveSucceeded()).isFalse();
        assertThat(account.requests).isEmpty();
    }
}

package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.run.BlockedMove.Blocker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ConsumerBlockedMoveTest {
    private static final String SCALE_BILLING = "CONSUMER.DURABLE.CREATE.foo.billing";
    private static final ServerName OLD_PEER = new ServerName("us_1");
    private static final String REMOVE_PEER = "STREAM.PEER.REMOVE.foo";

    @Test
    void anEphemeralConsumerOnAnOldPeerIsDeletedAndNothingElseIsTouched() throws Exception {
        var move = new BlockedMove(Blocker.EPHEMERAL);

        move.run.runToEnd();

        assertThat(move.requests).containsExactly("CONSUMER.DELETE.foo.new");
        assertThat(move.hasEndedUnharmed()).isTrue();
    }

    @Test
    void theOldPeerIsRemovedIfApplicationsCreateConsumersFasterThanTheyAreDeleted() throws Exception {
        var move = new BlockedMove(Blocker.ENDLESS_EPHEMERALS);

        move.run.runToEnd();

        assertThat(move.requests).endsWith(SCALE_BILLING, REMOVE_PEER, SCALE_BILLING);
        assertThat(move.hasEndedUnharmed()).isTrue();
    }

    @Test
    void aDurableConsumerIsNeverDeletedAndASingleReplicaGetsMoreForTheRemoval() throws Exception {
        var move = new BlockedMove(Blocker.DURABLE);

        move.run.runToEnd();

        assertThat(move.requests).containsExactly(SCALE_BILLING, SCALE_BILLING, REMOVE_PEER, SCALE_BILLING);
        assertThat(move.hasEndedUnharmed()).isTrue();
    }

    @Test
    void anOldPeerThatKeepsGettingTheLeadershipBackIsRemovedAsTheLeader() throws Exception {
        var move = new BlockedMove(Blocker.DURABLE);
        move.doesOldPeerRetakeLead = true;

        move.run.runToEnd();

        assertThat(move.requests).containsExactly(SCALE_BILLING, SCALE_BILLING, REMOVE_PEER, SCALE_BILLING);
        assertThat(move.hasEndedUnharmed()).isTrue();
    }

    @Test
    void scalingManyConsumersBackDoesNotUseUpTheTimeout() throws Exception {
        var move = new BlockedMove(Blocker.DURABLE);
        IntStream.range(0, 30).forEach(number -> move.addOlderConsumer("older" + number));

        move.run.runToEnd();

        assertThat(move.hasEndedUnharmed()).isTrue();
    }

    @Test
    void aConsumerThatKeepsARemovedPeerIsScaledDownAndUp() throws Exception {
        var move = new BlockedMove(Blocker.DURABLE_THAT_KEEPS_THE_PEER);

        move.run.runToEnd();

        assertThat(move.requests)
                .filteredOn("CONSUMER.DURABLE.CREATE.foo.new"::equals)
                .hasSize(3);
        assertThat(move.hasEndedUnharmed()).isTrue();
    }

    @Test
    void aLeaderThatIgnoresTheOtherNewPeersIsToldAboutThem() throws Exception {
        StuckClusters.Stuck stuck = StuckClusters.leaderThatIgnoresItsNewPeers();

        stuck.run().runToEnd();

        assertThat(stuck.isRepaired().getAsBoolean()).isTrue();
        assertThat(stuck.run().violations()).isEmpty();
    }

    @Test
    void aStreamWithoutALeaderWhoseNewPeersLackMessagesIsScaledUp() throws Exception {
        assertThat(requestedReplicasDuringCatchUp(null)).contains(4);
    }

    @Test
    void aSlowCatchUpUnderOneLeaderIsLeftAlone() throws Exception {
        assertThat(requestedReplicasDuringCatchUp(OLD_PEER)).doesNotContain(4);
    }

    /** For 30 s, or until the stream is scaled up, only an old peer has all its messages. */
    private static List<Integer> requestedReplicasDuringCatchUp(@Nullable ServerName leader) throws Exception {
        SimulatedRun run = SimulatedRun.of("recover", "2.12.15");
        run.runUntil("move-APP-foo");
        long end = run.cluster().nanos() + Duration.ofSeconds(30).toNanos();
        var requested = new ArrayList<Integer>();
        run.cluster().intercept = (subject, payload) -> {
            if (!subject.equals("$JS.API.STREAM.UPDATE.foo")) {
                return Optional.empty();
            }
            requested.add(JsonText.parseOrMissing(payload).path("num_replicas").asInt());
            return Optional.of("{}");
        };
        run.cluster().snapshotFilter = snapshot -> run.cluster().nanos() > end || requested.contains(4)
                ? snapshot
                : StuckClusters.withFoo(snapshot, stream -> withUnlistedOldPeerAhead(stream, leader));

        run.runToEnd();
        return requested;
    }

    private static StreamState withUnlistedOldPeerAhead(StreamState stream, @Nullable ServerName leader) {
        long lastSequence = stream.maxOverReplicas(StreamState.Replica::lastSequence);
        var replicas = new ArrayList<>(List.of(new StreamState.Replica(OLD_PEER, 1, 1, 1, lastSequence)));
        stream.live()
                .replicas()
                .forEach(replica -> replicas.add(new StreamState.Replica(replica.server(), 0, 0, 0, 0)));
        return stream.with(stream.members(), stream.consumers(), new StreamState.Live(leader, replicas));
    }

    @Test
    void aSuccessionOfNewConsumersThatAwaitTheirFirstElectionIsNotRescaled() throws Exception {
        SimulatedRun run = StuckClusters.runAwaitingFoo();
        long start = run.cluster().nanos();
        var requests = new ArrayList<String>();
        run.cluster().intercept = (subject, payload) -> {
            requests.add(subject);
            return Optional.empty();
        };
        run.cluster().snapshotFilter = snapshot -> {
            long seconds = Duration.ofNanos(run.cluster().nanos() - start).toSeconds();
            return seconds > 40
                    ? snapshot
                    : StuckClusters.withFoo(snapshot, stream -> withLeaderlessConsumer(stream, "c" + seconds / 2));
        };

        run.runToEnd();

        assertThat(requests).noneMatch(subject -> subject.startsWith("$JS.API.CONSUMER.DURABLE.CREATE"));
    }

    /** The stream's followers lag, so that the step keeps waiting. */
    private static StreamState withLeaderlessConsumer(StreamState stream, String name) {
        var consumer = new ConsumerState(
                name, /* durable= */ true, 0, "{\"durable_name\":\"" + name + "\"}", stream.members(), null);
        List<Member> lagging =
                stream.members().stream().map(peer -> peer.withKeepsUp(false)).toList();
        return stream.with(lagging, List.of(consumer), stream.live());
    }

    @Test
    void aPlanThatDoesNotNameTheRiskTouchesNoConsumer() throws Exception {
        var move = new BlockedMove(Blocker.EPHEMERAL);
        Engine.Setup setup = move.run.setup();
        var engine = new Engine(
                setup.withPlan(
                        setup.plan()
                                .withLimits(new ApprovalLimits(
                                        0, List.of(ApprovalLimits.Allowance.MOVE_UNDECLARED_STREAMS))),
                        setup.endCheck()),
                Progress.of(move.run.cluster().journal),
                Runnable::run);

        assertThatThrownBy(() -> engine.run(null))
                .isInstanceOfSatisfying(
                        ApplyFailure.class,
                        failure -> assertThat(failure.hasReason(ApplyFailure.Reason.STEP_TIMED_OUT))
                                .isTrue());
        assertThat(move.requests).isEmpty();
    }
}

package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.run.BlockedMove.Blocker;
import org.junit.jupiter.api.Test;

class BlockedMoveRuleTest {
    private static final String SCALE_BILLING = "CONSUMER.DURABLE.CREATE.foo.billing";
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

        assertThat(move.requests).containsExactly(SCALE_BILLING, REMOVE_PEER, SCALE_BILLING);
        assertThat(move.hasEndedUnharmed()).isTrue();
    }

    @Test
    void aConsumerThatKeepsARemovedPeerIsScaledDownAndUp() throws Exception {
        var move = new BlockedMove(Blocker.DURABLE_THAT_KEEPS_THE_PEER);

        move.run.runToEnd();

        assertThat(move.requests)
                .filteredOn("CONSUMER.DURABLE.CREATE.foo.new"::equals)
                .hasSize(2);
        assertThat(move.hasEndedUnharmed()).isTrue();
    }

    @Test
    void aMoveHasNotEndedWhileAConsumerIsOnAPeerThatTheLeaderNoLongerLists() throws Exception {
        var move = new BlockedMove(Blocker.EPHEMERAL);
        move.isOldPeerUnlisted = true;

        move.run.runToEnd();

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
    void aPlanThatDoesNotNameTheRiskTouchesNoConsumer() throws Exception {
        var move = new BlockedMove(Blocker.EPHEMERAL);
        Engine.Setup setup = move.run.setup();
        var engine = new Engine(
                setup.withPlan(setup.plan().withLimits(null), setup.endCheck()),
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

package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each precondition explains a violation only in the state that it describes. */
class StatePreconditionTest {
    private static final StreamId FOO = new StreamId(Worlds.ACCOUNT, "foo");
    private static final Scenario HOME = new Scenario.Home();
    private static final int STEP = 2;

    @Test
    void noViolationInAHealthyClusterHasACause() {
        for (SafetyRule rule : SafetyRule.values()) {
            assertThat(causeOf(healthy(), HOME, rule, FOO))
                    .as("%s of a stream", rule)
                    .isEmpty();
            assertThat(causeOf(healthy(), HOME, rule, null)).as("%s", rule).isEmpty();
        }
    }

    @Test
    void aSplitAtTheCensusWasThereBeforeThePlan() {
        assertThat(StatePrecondition.findCause(healthy(), HOME, new Violation(0, SafetyRule.SPLIT, "")))
                .contains(StatePrecondition.START_IS_SAFE);
        assertThat(StatePrecondition.findCause(healthy(), HOME, new Violation(0, SafetyRule.CENSUS, "")))
                .isEmpty();
    }

    @Test
    void aMissingStreamExplainsItsViolation() {
        assertThat(causeOf(healthy(), HOME, SafetyRule.AFTER, new StreamId(Worlds.ACCOUNT, "missing")))
                .contains(StatePrecondition.STREAM_EXISTS);
    }

    @Test
    void aStreamWithoutAnyReplicaExplainsItsViolation() {
        World world = healthy()
                .mapStreams(stream -> stream.withEmptyStoresOn(stream.peers().keySet()));

        assertThat(causeOf(world, HOME, SafetyRule.END, FOO)).contains(StatePrecondition.STREAM_HAS_A_REPLICA);
    }

    @Test
    void aPlacementWithTooFewServersExplainsAViolationOfItsStream() {
        World world = healthy().mapStreams(stream -> stream.withTags(List.of("unique:us_1")));

        assertThat(causeOf(world, HOME, SafetyRule.WORKS, FOO))
                .contains(StatePrecondition.PLACEMENT_HAS_ENOUGH_SERVERS);
    }

    @Test
    void aStreamWithTooFewPeersExplainsOnlyItsOwnFailureToComplete() {
        World world = healthy().mapStreams(stream -> stream.withReplicas(5));

        assertThat(causeOf(world, HOME, SafetyRule.WORKS, FOO)).contains(StatePrecondition.STREAM_HAS_ALL_PEERS);
        assertThat(causeOf(world, HOME, SafetyRule.WORKS, null)).isEmpty();
        assertThat(causeOf(world, HOME, SafetyRule.DATA, FOO)).isEmpty();
    }

    @Test
    void aMovingStreamExplainsItsViolation() {
        World world = healthy().mapStreams(stream -> stream.withReplicas(1));

        assertThat(causeOf(world, HOME, SafetyRule.END, FOO)).contains(StatePrecondition.STREAM_IS_NOT_MOVING);
    }

    @Test
    void anEmptyReachablePeerExplainsAViolationOfItsStream() {
        World world = healthy().mapStreams(stream -> stream.withEmptyStoresOn(Worlds.names("us_2")));

        assertThat(causeOf(world, HOME, SafetyRule.END, FOO))
                .contains(StatePrecondition.REACHABLE_PEERS_HAVE_A_REPLICA);
    }

    @Test
    void aMetaGroupLargerThanItsKnownPeersExplainsAFailedStep() {
        Meta meta = healthy().meta();
        World world = healthy()
                .with(new Meta(
                        meta.peers(),
                        7,
                        meta.peersWithLog(),
                        meta.loweredQuorums(),
                        /* wasRescued= */ false,
                        meta.leader()));

        assertThat(causeOf(world, HOME, SafetyRule.WORKS, null))
                .contains(StatePrecondition.META_GROUP_SIZE_MATCHES_ITS_PEERS);
    }

    @Test
    void aLeaderlessStreamExplainsAMissedEndStateOfARefillOnly() {
        World world = healthy().mapStreams(stream -> stream.withLeader(null));

        assertThat(causeOf(world, new Scenario.Refill(), SafetyRule.END, FOO))
                .contains(StatePrecondition.STREAM_HAS_A_LEADER);
        assertThat(causeOf(world, HOME, SafetyRule.END, FOO)).isEmpty();
    }

    @Test
    void aStreamPeerOutsideTheMetaGroupExplainsABlockedStep() {
        World world = healthy().with(healthy().meta().withoutPeer(new ServerName("us_2")));

        assertThat(causeOf(world, HOME, SafetyRule.BEFORE, null))
                .contains(StatePrecondition.STREAM_PEERS_ARE_META_PEERS);
    }

    @Test
    void anArbiterOutsideTheMetaGroupExplainsAFailedStep() {
        assertThat(causeOf(healthy().with(arbiter()), HOME, SafetyRule.WORKS, null))
                .contains(StatePrecondition.RUNNING_SERVERS_ARE_META_PEERS);
    }

    @Test
    void anUnreachablePeerExplainsAMissedEndStateOfAPurgeButNotOfAReturn() {
        World world = cluster().kill("emea_3").world();

        assertThat(causeOf(world, new Scenario.Purge(), SafetyRule.END, null))
                .contains(StatePrecondition.DECLARED_META_PEERS_ARE_REACHABLE);
        assertThat(causeOf(world, new Scenario.Return(new SiteName("emea")), SafetyRule.END, null))
                .isEmpty();
    }

    @Test
    void anArbiterInTheMetaGroupExplainsAMissedEndStateOfARefillButNotOfAPurge() {
        World world = healthy()
                .with(arbiter())
                .with(healthy().meta().withPeer(arbiter().name()));

        assertThat(causeOf(world, new Scenario.Refill(), SafetyRule.END, null))
                .contains(StatePrecondition.NO_STANDBY_IS_A_META_PEER);
        assertThat(causeOf(world, new Scenario.Purge(), SafetyRule.END, null)).isEmpty();
    }

    @Test
    void aStreamWithoutASparePeerExplainsAnUnsafeRestart() {
        assertThat(causeOf(cluster().kill("us_2").world(), HOME, SafetyRule.RESTART, null))
                .contains(StatePrecondition.QUORUMS_TOLERATE_A_RESTART);
    }

    private static Optional<StatePrecondition> causeOf(
            World start, Scenario scenario, SafetyRule rule, @Nullable StreamId stream) {
        return StatePrecondition.findCause(start, scenario, new Violation(STEP, rule, /* cause= */ null, stream, ""));
    }

    private static Worlds cluster() {
        return Worlds.on("2.10.27").site("emea", 3).site("us", 3).stream("foo", "live", "emea_1 us_1 us_2");
    }

    private static World healthy() {
        return cluster().world();
    }

    private static Node arbiter() {
        return new Node(
                new ServerName("arb_1"),
                new SiteName("emea"),
                healthy().version(),
                List.of(),
                Role.ARBITER,
                Node.State.UP);
    }
}

package io.stretchc.recovery.mirroring.sync;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.MirroredPlanResult;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.mirroring.state.ReplicaAgreement;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.run.ApplyFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeletionsTest {
    private final ModelOperator operator = new ModelOperator();
    private final ModelSites sites = operator.sites;

    @BeforeEach
    void mirrorFiveMessages() throws StretchcException {
        operator.settle();
        sites.publish(EAST, ORDERS, 5);
        operator.saveCheckpoint();
    }

    @Test
    void checkpointRemovesWhatTheOriginHasRemoved() throws StretchcException {
        sites.deleteMessages(EAST, 1, 3, 5);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).containsExactly(2L, 4L);
        assertThat(operator.warnings).isEmpty();
    }

    @Test
    void overwrittenValueStaysUntilTheMirrorHasItsSuccessor() throws StretchcException {
        sites.isLinkCut = true;
        sites.publish(EAST, ORDERS);
        sites.deleteMessages(EAST, 3);

        assertCheckpointRemovesNothing("is behind its origin");
    }

    @ParameterizedTest
    @EnumSource(names = "COMPLETE", mode = EnumSource.Mode.EXCLUDE)
    void leaderIsNoEvidenceUnlessItsFollowersAgree(ReplicaAgreement result) throws StretchcException {
        sites.deleteMessages(EAST, 3);
        sites.replicas.put(EAST, result);

        assertCheckpointRemovesNothing("in site `east`");
    }

    @Test
    void recreatedOriginDeletesNothingEvenAfterItHasPassedItsMirror() throws StretchcException {
        recreateOrigin();
        sites.deleteMessages(EAST, 1, 2, 3, 4, 5);

        assertCheckpointRemovesNothing("recreated");
        operator.changePrimary();
        assertThat(operator.tryPlan()).isInstanceOf(MirroredPlanResult.Refused.class);
    }

    @Test
    void recreatedOriginIsNoticedByAnEarlierMessage() throws StretchcException {
        recreateOrigin();
        sites.creationTimes.clear();
        sites.deleteMessages(EAST, 1, 2);

        assertCheckpointRemovesNothing("recreated");
    }

    @Test
    void switchoverCopiesADeletionThatWasMadeJustBeforeTheParking() throws StretchcException {
        operator.changePrimary();
        ModelOperator.Saved plan = operator.plan();
        sites.hook = step -> {
            if (!sites.acceptsWrites(EAST, ORDERS)) {
                sites.deleteMessages(EAST, 2);
                sites.hook = later -> {};
            }
        };

        operator.apply(plan);

        assertThat(sequencesIn(WEST)).containsExactly(1L, 3L, 4L, 5L);
    }

    @Test
    void switchoverRepeatsADeletionThatAClientMadeInTheParkedStream() throws StretchcException {
        operator.changePrimary();
        ModelOperator.Saved plan = operator.plan();
        sites.hook = step -> {
            if (sites.clients.equals(WEST)) {
                sites.deleteMessages(EAST, 2);
                sites.publish(WEST, ORDERS);
                sites.hook = later -> {};
            }
        };

        operator.apply(plan);

        assertThat(sequencesIn(WEST)).hasSize(5).startsWith(1L, 3L, 4L, 5L).isEqualTo(sequencesIn(EAST));
    }

    @Test
    void switchoverWarnsOfALateDeletionThatTheFollowersDoNotConfirm() throws StretchcException {
        operator.changePrimary();
        ModelOperator.Saved plan = operator.plan();
        sites.hook = step -> {
            if (sites.clients.equals(WEST)) {
                sites.deleteMessages(EAST, 2);
                sites.replicas.put(EAST, ReplicaAgreement.FOLLOWER_INCOMPLETE);
                sites.hook = later -> sites.replicas.clear();
            }
        };

        operator.apply(plan);

        assertThat(sequencesIn(WEST)).contains(2L);
        assertThat(operator.warnings)
                .singleElement()
                .asString()
                .contains("may still have messages that clients deleted", "`APP/ORDERS`");
    }

    @Test
    void switchoverFailsIfTheNewPrimaryKeepsALateDeletion() throws StretchcException {
        operator.changePrimary();
        ModelOperator.Saved plan = operator.plan();
        sites.hook = step -> {
            if (sites.clients.equals(WEST)) {
                sites.deleteMessages(EAST, 2);
                sites.ignoresRemovals = true;
                sites.hook = later -> {};
            }
        };

        assertThatThrownBy(() -> operator.apply(plan)).hasMessageContaining("has not removed message 2");
        assertThat(sites.get(EAST, ORDERS).describe().isParked()).isTrue();
        assertThat(sites.get(EAST, ModelSites.SETTINGS).describe().isMirror()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 5})
    void checkpointReportsMessagesThatAClientHasDeletedInTheMirror(long count) throws StretchcException {
        LongStream.rangeClosed(1, count)
                .forEach(index -> sites.get(WEST, ORDERS).messages.remove(index % 5 + 1));

        operator.saveCheckpoint();

        assertThat(sequencesIn(EAST)).hasSize(5);
        assertThat(operator.warnings).singleElement().asString().contains("would lose messages", "stream rm");
    }

    @Test
    void switchoverIsRefusedIfTheMirrorLacksAMessageAlthoughTheCountsAgree() throws StretchcException {
        operator.changePrimary();
        ModelOperator.Saved earlier = operator.plan();
        sites.deleteMessages(EAST, 3);
        sites.get(WEST, ORDERS).messages.remove(2L);

        assertThat(operator.tryPlan().toString()).contains("lacks message 2", "stream rm");
        assertStopsBeforeParking(earlier, "lacks message 2");
    }

    @Test
    void switchoverStopsIfAReplicaOfTheMirrorIsDamaged() throws StretchcException {
        operator.changePrimary();
        ModelOperator.Saved plan = operator.plan();
        sites.replicas.put(WEST, ReplicaAgreement.FOLLOWER_INCOMPLETE);

        assertStopsBeforeParking(plan, "a replica of `APP/ORDERS` in site `west` lacks messages");
    }

    @Test
    void failbackCopiesAStreamAgainIfTheFailoverHasBroughtAMessageBack() throws StretchcException {
        sites.deleteMessages(EAST, 3);
        sites.lose(EAST);
        operator.apply(operator.planWithout(EAST));
        sites.bringBack(EAST);
        operator.primary = WEST;

        operator.settle();

        assertThat(sequencesIn(EAST)).isEqualTo(sequencesIn(WEST)).contains(3L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"east", "west"})
    void failbackKeepsAStreamWhileALeaderLacksMessages(String damagedSite) throws StretchcException {
        sites.lose(EAST);
        operator.apply(operator.planWithout(EAST));
        sites.bringBack(EAST);
        operator.primary = WEST;
        sites.replicas.put(new SiteName(damagedSite), ReplicaAgreement.LEADER_INCOMPLETE);

        assertThatThrownBy(operator::settle).hasMessageContaining("--in-site " + damagedSite);
        assertThat(sites.get(EAST, ORDERS).describe().isParked()).isTrue();

        sites.replicas.clear();
        operator.settleAndCheck();
    }

    @Test
    void failbackSavesMessagesOnlyOnceACompleteReplicaLeads() throws StretchcException {
        ModelOperator failback = Situation.FAILBACK.arrange();
        failback.sites.replicas.put(EAST, ReplicaAgreement.LEADER_INCOMPLETE);
        failback.sites.betterLeaders = List.of(new ServerName("east_2"));
        ModelOperator.Saved plan = failback.plan();
        var whileSaving = new ArrayList<ReplicaAgreement>();
        failback.sites.hook = step -> {
            if (step.contains("ORDERS_TAIL")) {
                whileSaving.add(failback.sites.replicas.remove(EAST));
                failback.sites.hook = later -> {};
            }
        };

        failback.apply(plan);

        assertThat(plan.plan().warnings())
                .anyMatch(warning -> warning.contains("`APP/ORDERS` has a replica that lacks"));
        assertThat(whileSaving).containsExactly(ReplicaAgreement.FOLLOWER_INCOMPLETE);
        assertThat(failback.sites.get(EAST, SavedTail.idOf(ORDERS, 1)).messages).hasSize(2);
        failback.settleAndCheck();
    }

    /** The mirror never notices, and fetches the messages after its own. */
    private void recreateOrigin() throws QueryFault {
        sites.rollBack(EAST, ORDERS, 5);
        sites.pause(Duration.ofSeconds(1));
        sites.creationTimes.put(EAST, sites.now());
        sites.publish(EAST, ORDERS, 7);
        sites.letMirrorsCopy();
    }

    private void assertCheckpointRemovesNothing(String cause) throws StretchcException {
        Optional<Instant> earlier = sites.findCheckpoint(WEST, "APP").map(Checkpoint::time);

        operator.saveCheckpoint();

        assertThat(sequencesIn(WEST)).startsWith(1L, 2L, 3L, 4L, 5L);
        assertThat(operator.warnings).singleElement().asString().contains(cause);
        assertThat(sites.findCheckpoint(WEST, "APP").map(Checkpoint::time)).isEqualTo(earlier);
    }

    private void assertStopsBeforeParking(ModelOperator.Saved plan, String cause) {
        sites.hook = step -> assertThat(sites.acceptsWrites(EAST, ORDERS)).isTrue();

        assertThatThrownBy(() -> operator.apply(plan))
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining(cause);
    }

    private List<Long> sequencesIn(SiteName site) {
        return List.copyOf(sites.get(site, ORDERS).messages.keySet());
    }
}

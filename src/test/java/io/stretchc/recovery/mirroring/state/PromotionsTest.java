package io.stretchc.recovery.mirroring.state;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.SETTINGS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.ModelOperator;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.simulate.SimulatedStream;
import io.stretchc.recovery.steps.AssetIdentity;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The records of promotions survive what applications do to their streams, and end with those streams. */
class PromotionsTest {
    @Test
    void failbackSavesOnlyUnmirroredMessagesAfterAnApplicationHasUpdatedItsStream() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        SimulatedStream promoted = operator.sites.get(WEST, ORDERS);
        var config = (ObjectNode) JsonText.parseOrMissing(promoted.form().config());
        promoted.setConfig(JsonText.toLine(config.without("metadata")));

        assertFailbackSavesOnlyUnmirrored(operator);
    }

    @Test
    void recordDoesNotHoldForARecreatedStream() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        assertThat(wasPromoted(operator, 1)).isTrue();
        assertThat(wasPromoted(operator, 2)).isFalse();
        Collection<Instant> ofFormerPrimary =
                List.copyOf(operator.sites.get(EAST, ORDERS).messages.values());

        SimulatedStream deleted = operator.sites.get(WEST, ORDERS);
        SimulatedStream recreated = SimulatedStream.of(
                new SiteStream(ORDERS, deleted.form().config(), null, /* hasOriginContact= */ false, List.of()));
        recreated.lastSequence = deleted.lastSequence; // Its sequences do not give it away.
        operator.sites.stored(WEST).put(ORDERS, recreated);

        assertThat(wasPromoted(operator, 1)).isFalse();
        operator.settle();
        assertThat(savedOrders(operator)).containsExactlyElementsOf(ofFormerPrimary);
    }

    @Test
    void streamIsTheSameAfterARestartOrAScaling() {
        var recorded = new AssetIdentity(Instant.EPOCH, "S-R3F-a");

        assertThat(recorded.isSameAs(new AssetIdentity(Instant.ofEpochSecond(60), "S-R3F-a")))
                .isTrue();
        assertThat(recorded.isSameAs(new AssetIdentity(Instant.ofEpochMilli(20), "S-R1F-b")))
                .isTrue();
        assertThat(recorded.isSameAs(new AssetIdentity(Instant.ofEpochSecond(1), "S-R3F-b")))
                .isFalse();
        assertThat(new AssetIdentity(Instant.EPOCH, null).isSameAs(new AssetIdentity(Instant.ofEpochSecond(-1), null)))
                .isFalse();
    }

    @Test
    void recordsInTheMetadataOfEarlierVersionsAreReadAndMoved() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        writeRecordsIntoMetadata(operator.sites);
        assertThat(wasPromoted(operator, 1)).isTrue();

        assertFailbackSavesOnlyUnmirrored(operator);

        assertThat(operator.sites.get(WEST, ORDERS).form().metadata()).isEmpty();
        assertThat(wasPromoted(operator, 1)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsAreMovedWhileTheFormerPrimaryIsStillLost(boolean namesLostSite) throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        operator.sites.lose(EAST);
        writeRecordsIntoMetadata(operator.sites);

        operator.apply(namesLostSite ? operator.planWithout(EAST) : operator.plan());

        assertThat(operator.sites.get(WEST, ORDERS).form().metadata()).isEmpty();
        assertThat(operator.plan().plan().stages()).isEmpty();
        operator.sites.bringBack(EAST);
        assertFailbackSavesOnlyUnmirrored(operator);
    }

    @Test
    void failoverOpensTheStreamsIfTheBucketsRejectRecords() throws StretchcException {
        ModelOperator operator = Situation.FAILOVER.arrange();
        ModelOperator.Saved failover = operator.planWithout(EAST);
        operator.sites.rejectsControlWrites = true;

        operator.apply(failover);

        assertThat(operator.sites.acceptsWrites(WEST, ORDERS)).isTrue();
        assertThat(operator.warnings).anyMatch(warning -> warning.contains("records of stretchc in their metadata"));
        operator.sites.rejectsControlWrites = false;
        operator.sites.bringBack(EAST);
        operator.primary = WEST;
        assertFailbackSavesOnlyUnmirrored(operator);
        assertThat(operator.sites.get(WEST, ORDERS).form().metadata()).isEmpty();
    }

    @Test
    void standbyKeepsNoRecordOfItsPromotions() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        operator.settle();
        assertThat(operator.sites.listRecords(WEST, "APP", Promotion.ALL_KEYS)).containsExactly("promotion.ORDERS");

        operator.changePrimary();
        operator.settle();

        assertThat(operator.sites.listRecords(WEST, "APP", Promotion.ALL_KEYS)).isEmpty();
    }

    @Test
    void sequencesUpToTheOpeningHadNoCopyOfATailThatFollowsTheFork() throws StretchcException {
        ModelOperator operator = Situation.FAILBACK.arrange();
        operator.apply(operator.plan());
        Fork fork = operator.sites
                .findRecord(WEST, "APP", Promotion.keyOf("ORDERS"))
                .flatMap(Promotion::parse)
                .orElseThrow()
                .fork();
        assertThat(fork.openedAfter()).isGreaterThan(fork.sequence());
        assertThat(findSequencesWithoutCopy(operator)).isEqualTo(SequenceSet.between(1, fork.openedAfter()));

        operator.sites.get(EAST, SavedTail.idOf(ORDERS, 1)).messages.put(fork.sequence(), fork.time());

        assertThat(findSequencesWithoutCopy(operator)).isEqualTo(SequenceSet.EMPTY);
    }

    private static SequenceSet findSequencesWithoutCopy(ModelOperator operator) throws QueryFault {
        MirroredState state = operator.sites.observe(List.of(EAST, WEST));
        SavedTail tail = SavedTail.of(
                        EAST, state.find(EAST, SavedTail.idOf(ORDERS, 1)).orElseThrow())
                .orElseThrow();
        return new Promotions(state, WEST, operator.sites).findSequencesWithoutCopy(tail);
    }

    private static void writeRecordsIntoMetadata(ModelSites sites) throws QueryFault {
        for (StreamId id : List.of(ORDERS, SETTINGS)) {
            Fork fork = sites.findRecord(WEST, id.account(), Promotion.keyOf(id.name()))
                    .flatMap(Promotion::parse)
                    .orElseThrow()
                    .fork();
            sites.control().removeRecords(WEST, id.account(), Promotion.ALL_KEYS);
            var config = (ObjectNode)
                    JsonText.parseOrMissing(sites.get(WEST, id).form().config());
            config.putObject("metadata")
                    .put("stretchc.epoch", "1")
                    .put("stretchc.fork_sequence", Long.toString(fork.sequence()))
                    .put("stretchc.fork_time", fork.time().toString())
                    .put("stretchc.opened_after", Long.toString(fork.openedAfter()));
            sites.get(WEST, id).setConfig(JsonText.toLine(config));
        }
    }

    private static boolean wasPromoted(ModelOperator operator, long epoch) throws QueryFault {
        MirroredState state = operator.sites.observe(List.of(WEST));
        return new Promotions(state, WEST, operator.sites)
                .findFork(epoch, state.find(WEST, ORDERS).orElseThrow())
                .isPresent();
    }

    private static void assertFailbackSavesOnlyUnmirrored(ModelOperator operator) throws StretchcException {
        var unmirrored =
                new ArrayList<>(operator.sites.get(EAST, ORDERS).messages.values());
        assertThat(unmirrored.removeAll(
                        operator.sites.get(WEST, ORDERS).messages.values()))
                .isTrue();

        operator.apply(operator.plan());

        assertThat(savedOrders(operator)).isNotEmpty().containsExactlyElementsOf(unmirrored);
        assertThat(operator.plan().plan().stages()).isEmpty();
        operator.sites.rules().checkSettled(WEST);
    }

    private static Collection<Instant> savedOrders(ModelOperator operator) {
        return operator.sites
                .get(EAST, new StreamId("APP", "ORDERS_TAIL_1"))
                .messages
                .values();
    }
}

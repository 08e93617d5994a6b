package io.stretchc.recovery.mirroring;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.simulate.SimulatedStream;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.status.UnsupportedStreams;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the settings of streams and consumers mean for their copies, and for a switchover. */
class SettingsOfTheStandbyTest {
    private static final String EXPIRING =
            "{\"durable_name\":\"audit\",\"inactive_threshold\":5000000000,\"pause_until\":\"2100-01-01T00:00:00Z\"}";
    private static final String ONLY_NEW = "{\"durable_name\":\"audit\",\"deliver_policy\":\"new\"}";

    private final ModelOperator operator;

    SettingsOfTheStandbyTest() throws StretchcException {
        operator = Situation.deployed();
    }

    @Test
    void aCopyNeitherExpiresNorResumesAndGetsItsConfigurationBack() throws StretchcException {
        addConsumer(EAST, EXPIRING);
        operator.saveCheckpoint();
        JsonNode copy = JsonText.parseOrMissing(audit(WEST).config());
        assertThat(copy.has("inactive_threshold")).isFalse();
        assertThat(copy.path("pause_until").asText()).isEqualTo(SiteConsumer.STANDBY_PAUSE.toString());

        operator.sites.lose(EAST);
        operator.apply(operator.planWithout(EAST));

        assertThat(StreamSettingChange.between(audit(WEST).config(), EXPIRING)).isEmpty();
    }

    @Test
    void theCopyOfAPausedConsumerIsDeletedWithIt() throws StretchcException {
        addConsumer(EAST, EXPIRING);
        operator.saveCheckpoint();
        operator.sites.get(EAST, ORDERS).consumers.remove("audit");

        operator.saveCheckpoint();

        assertThat(operator.sites.get(WEST, ORDERS).consumers).doesNotContainKey("audit");
    }

    @Test
    void aCopyWithAStartTimeIsNotResetToBeforeTheFirstMessage() throws StretchcException {
        addConsumer(EAST, "{\"deliver_policy\":\"by_start_time\",\"opt_start_time\":\"2020-01-01T00:00:00Z\"}");
        for (SiteName site : List.of(EAST, WEST)) {
            operator.sites.get(site, ORDERS).messages.headMap(4L).clear();
        }

        operator.saveCheckpoint();

        assertThat(audit(WEST).ackFloor()).hasValue(3);
    }

    @Test
    void aStartTimeThatHasPassedIsUnsupportedUntilTheEarlierMessagesAreAcknowledged() throws StretchcException {
        NavigableMap<Long, Instant> messages = operator.sites.get(EAST, ORDERS).messages;
        Instant created = Objects.requireNonNull(messages.get(1L));
        String config = "{\"deliver_policy\":\"by_start_time\",\"opt_start_time\":\"%s\"}".formatted(messages.get(4L));
        Map<String, SiteConsumer> originals = operator.sites.get(EAST, ORDERS).consumers;
        messages.headMap(4L).values().forEach(message -> operator.sites.ledger.receive("audit", message));
        operator.sites.pause(Duration.ofMinutes(1));
        originals.put(
                "audit",
                new SiteConsumer("audit", config, OptionalLong.of(2), 0, /* hasUnfinishedMessages= */ false, created));
        operator.saveCheckpoint();
        assertThat(audit(WEST).startSequence()).isEqualTo(3);
        operator.changePrimary();
        assertThat(operator.tryPlan()).isInstanceOf(MirroredPlanResult.Refused.class);

        originals.put(
                "audit",
                new SiteConsumer("audit", config, OptionalLong.of(3), 0, /* hasUnfinishedMessages= */ false, created));
        operator.saveCheckpoint();
        operator.apply(operator.plan());

        assertThat(StreamSettingChange.between(audit(WEST).config(), config)).isEmpty();
        assertThat(audit(WEST).ackFloor()).hasValue(3);
    }

    @Test
    void aCheckpointTakesTheConsumerLimitsFromAnOlderMirror() throws StretchcException {
        addSetting(WEST, "\"consumer_limits\":{\"inactive_threshold\":60000000000}");

        operator.saveCheckpoint();

        assertThat(operator.sites.get(WEST, ORDERS).form().config()).doesNotContain("inactive_threshold");
    }

    @ParameterizedTest
    @CsvSource({"allow_msg_schedules, true", "persist_mode, \"async\""})
    void aSwitchoverIsRefusedForASettingThatOnlyTheLiveStreamHas(String setting, String value)
            throws StretchcException {
        addSetting(EAST, "\"" + setting + "\":" + value);
        operator.changePrimary();

        assertThat(operator.tryPlan())
                .isInstanceOfSatisfying(
                        MirroredPlanResult.Refused.class,
                        refused -> assertThat(refused.reasons())
                                .anyMatch(refusal -> refusal.problem().contains("`" + setting + "`")));
    }

    @Test
    void consumersThatUseUpTheLimitAreUnsupported() throws StretchcException {
        addSetting(EAST, "\"max_consumers\":1");
        var primary = new StageContext(
                operator.topology(), SiteView.of(EAST, operator.roles()), operator.sites.observe(List.of(EAST, WEST)));

        assertThat(new UnsupportedStreams(primary).findAll())
                .extracting(finding -> finding.setting().name())
                .containsExactly("max_consumers");
    }

    @Test
    void aPlannedSwitchoverParksNothingOnceAConsumerIsUnsupported() throws StretchcException {
        operator.changePrimary();
        ModelOperator.Saved plan = operator.plan();
        addConsumer(EAST, ONLY_NEW);
        operator.sites.hook =
                step -> assertThat(operator.sites.acceptsWrites(EAST, ORDERS)).isTrue();

        assertThatThrownBy(() -> operator.apply(plan)).hasMessageContaining("`deliver_policy`");
    }

    @Test
    void aFormerPrimaryRejoinsAlthoughTheSwitchoverBackIsRefused() throws StretchcException {
        ModelOperator failedOver = Situation.FAILBACK_AND_SWITCHOVER.arrange();
        failedOver
                .sites
                .get(WEST, ORDERS)
                .consumers
                .put("audit", new SiteConsumer("audit", ONLY_NEW, OptionalLong.of(0)));

        failedOver.apply(failedOver.plan());

        failedOver.sites.rules().checkSettled(WEST);
        assertThat(failedOver.tryPlan()).isInstanceOf(MirroredPlanResult.Refused.class);
    }

    @Test
    void parkingLeavesTheTransformForMessagesThatAreUnderWay() throws StretchcException {
        operator.entries = List.of(
                ModelOperator.ORDERS_ENTRY.replace(
                        "consumers:", "subject_transform: { dest: \"moved.>\" }, consumers:"),
                ModelOperator.SETTINGS_ENTRY,
                ModelOperator.JOBS_ENTRY);
        operator.settle();
        operator.changePrimary();

        assertThat(operator.interrupt(operator.plan(), step -> !operator.sites.acceptsWrites(EAST, ORDERS)))
                .isTrue();

        assertThat(operator.sites.get(EAST, ORDERS).form().config()).contains("moved.>");
    }

    @ParameterizedTest
    @CsvSource({
        "all in order,          50, 50, 50, 50, 0,  0",
        "the first is pending,  50, 50,  0,  0, 1, 49",
        "with redeliveries,     50, 90,  0,  0, 1, 49",
        "with a filter,        500, 50, 90,  9, 2, 39",
        "the last are pending,  50, 50, 47, 47, 3,  0"
    })
    void countsTheAcknowledgedMessagesAboveTheFloor(
            String situation,
            long delivered,
            long deliveries,
            long floor,
            long floorDelivery,
            long pending,
            long expected) {
        var position = new ConsumerState.Live(
                new ServerName("east_1"), delivered, deliveries, floor, floorDelivery, 0, pending);

        assertThat(SiteConsumer.of(new ConsumerState("audit", true, 0, "{}", List.of(), position))
                        .ackedAboveFloor())
                .as(situation)
                .isEqualTo(expected);
    }

    private void addConsumer(SiteName site, String config) {
        operator.sites.get(site, ORDERS).consumers.put("audit", new SiteConsumer("audit", config, OptionalLong.of(0)));
    }

    private SiteConsumer audit(SiteName site) {
        return Objects.requireNonNull(operator.sites.get(site, ORDERS).consumers.get("audit"));
    }

    private void addSetting(SiteName site, String fields) {
        SimulatedStream stream = operator.sites.get(site, ORDERS);
        var config = (ObjectNode) JsonText.parseOrMissing(stream.form().config());
        config.setAll((ObjectNode) JsonText.parseOrMissing("{" + fields + "}"));
        stream.setConfig(config.toString());
    }
}

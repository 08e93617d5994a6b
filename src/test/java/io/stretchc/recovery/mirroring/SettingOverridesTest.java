package io.stretchc.recovery.mirroring;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.JOBS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.SETTINGS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A stream has the configuration that its application gave it, in whichever site it opens. */
class SettingOverridesTest {
    private static void addOwnSettings(ObjectNode config) {
        config.put("compression", "s2")
                .put("allow_direct", true)
                .put("allow_msg_ttl", true)
                .put("duplicate_window", Duration.ofMinutes(10).toNanos())
                .put("setting_of_a_newer_server", 7);
        config.putObject("metadata").put("owner.team", "billing");
    }

    private static ModelApplication startApplication(
            ModelOperator operator, StreamId stream, Consumer<ObjectNode> editor) {
        ModelApplication application = ModelApplication.of(operator.sites, stream, editor);
        assertThat(application.startIn(EAST)).isTrue();
        return application;
    }

    @Test
    void switchoversCarryThemThereAndBack() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        List<ModelApplication> applications = List.of(
                startApplication(operator, ORDERS, SettingOverridesTest::addOwnSettings),
                startApplication(operator, JOBS, SettingOverridesTest::addOwnSettings),
                startApplication(operator, SETTINGS, config -> {}));

        for (SiteName primary : List.of(WEST, EAST)) {
            operator.primary = primary;
            operator.apply(operator.plan());
            applications.forEach(application -> application.assertCanCreateIn(primary));
        }
    }

    @Test
    void failoverRestoresThoseOfTheLastCheckpoint() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        ModelApplication application = startApplication(operator, ORDERS, config -> {
            addOwnSettings(config);
            config.put("max_msgs", 500).putArray("subjects").add("returns").add("orders.>");
        });
        operator.saveCheckpoint();
        assertThat(operator.sites.get(WEST, ORDERS).form().config()).contains("\"allow_msg_ttl\":true");

        failOver(operator);

        application.assertCanCreateIn(WEST);
    }

    @Test
    void limitsThatAnApplicationHasRaisedNeverApplyWithTheirDeclaredValues() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        ModelApplication application =
                startApplication(operator, SETTINGS, config -> config.put("max_msgs_per_subject", 10));
        operator.saveCheckpoint();
        var limits = new ArrayList<Long>();
        operator.sites.hook = step -> limits.add(JsonText.parseOrMissing(
                        operator.sites.get(WEST, SETTINGS).form().config())
                .path("max_msgs_per_subject")
                .asLong());

        failOver(operator);

        assertThat(limits).containsOnly(10L);
        application.assertCanCreateIn(WEST);
    }

    @Test
    void settingThatAnApplicationHasRemovedDoesNotReturn() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        ModelApplication plain = ModelApplication.of(operator.sites, ORDERS, config -> {});
        startApplication(operator, ORDERS, config -> config.put("compression", "s2"));
        operator.changePrimary();
        operator.settle();
        assertThat(plain.startIn(WEST)).isTrue();

        operator.changePrimary();
        operator.settle();

        plain.assertCanCreateIn(EAST);
    }

    @Test
    void undoneSwitchoverRestoresWhatParkingRemoved() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved switchover = operator.plan();
        ModelApplication application = startApplication(
                operator,
                ORDERS,
                config -> config.putArray("subjects").add("returns").add("orders.>"));
        operator.sites.hook = step -> {
            if (step.startsWith("east")) {
                operator.sites.lose(WEST);
            }
        };

        assertThatThrownBy(() -> operator.apply(switchover)).hasMessageContaining("The switchover was undone");

        application.assertCanCreateIn(EAST);
    }

    @Test
    void limitOfARecreatedOriginIsNotSaved() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        ModelApplication application = ModelApplication.of(operator.sites, ORDERS, config -> config.put("max_msgs", 1));
        operator.sites.stored(EAST).remove(ORDERS);
        application.startIn(EAST);

        operator.saveCheckpoint();

        assertThat(operator.sites.listRecords(WEST, "APP", "settings.*")).isEmpty();
    }

    @Test
    void switchoverKeepsALimitThatAnApplicationHasRaised() throws StretchcException {
        ModelOperator operator = withRaisedLimit();
        operator.changePrimary();

        operator.apply(operator.plan());

        assertThat(operator.sites.acceptsWrites(WEST, ORDERS)).isTrue();
        assertThat(operator.sites.get(WEST, ORDERS).describe().parsedConfig().maxMessages())
                .isEqualTo(1000);
        assertThat(operator.sites.get(WEST, ORDERS).describe().stored().messages())
                .isGreaterThanOrEqualTo(20);
    }

    @Test
    void failbackKeepsALimitThatAnApplicationHasRaised() throws StretchcException {
        ModelOperator operator = withRaisedLimit();
        failOver(operator);
        operator.sites.bringBack(EAST);
        operator.primary = WEST;

        operator.apply(operator.plan());

        assertThat(operator.sites.get(EAST, ORDERS).describe().isMirror()).isTrue();
        assertThat(operator.sites.get(WEST, ORDERS).describe().parsedConfig().maxMessages())
                .isEqualTo(1000);
    }

    private static ModelOperator withRaisedLimit() throws StretchcException {
        var operator = new ModelOperator();
        declareLimit(operator, 5);
        operator.settle();
        startApplication(operator, ORDERS, config -> config.put("max_msgs", 1000));
        operator.sites.publish(EAST, ORDERS, 20);
        operator.saveCheckpoint();
        return operator;
    }

    private static void declareLimit(ModelOperator operator, int messages) {
        operator.entries =
                List.of(ModelOperator.ORDERS_ENTRY.replace("consumers:", "max_msgs: " + messages + ", consumers:"));
    }

    @Test
    void savedValueYieldsToALaterDeclaration() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        startApplication(operator, ORDERS, config -> config.put("max_msgs", 500));
        operator.saveCheckpoint();
        operator.entries = List.of(ModelOperator.ORDERS_ENTRY.replace("consumers:", "max_msgs: 1000, consumers:"));

        failOver(operator);

        assertThat(operator.sites.get(WEST, ORDERS).describe().parsedConfig().maxMessages())
                .isNotEqualTo(500);
    }

    @Test
    void streamWhoseSettingsAreRejectedOpensAsDeclared() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        startApplication(operator, ORDERS, config -> config.put("compression", "s2"));
        ModelApplication other = startApplication(operator, SETTINGS, SettingOverridesTest::addOwnSettings);
        operator.saveCheckpoint();
        operator.sites.rejects = action -> action.stream().equals(ORDERS)
                && action.settingChanges().stream()
                        .anyMatch(change -> change.setting().equals("compression"));

        failOver(operator);

        assertThat(operator.sites.acceptsWrites(WEST, ORDERS)).isTrue();
        assertThat(operator.warnings).singleElement().asString().startsWith("Stream `APP/ORDERS` lacks the settings");
        other.assertCanCreateIn(WEST);
    }

    @Test
    void checkpointKeepsRecordsOnlyOfStreamsThatDiffer() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        ModelApplication plain = ModelApplication.of(operator.sites, ORDERS, config -> {
            config.put("duplicate_window", Duration.ofMinutes(2).toNanos()).put("max_msgs", -1);
            config.putObject("metadata").put("_nats.req.level", "0");
        });
        startApplication(operator, ORDERS, config -> config.put("compression", "s2"));
        operator.saveCheckpoint();
        assertThat(operator.sites.listRecords(WEST, "APP", "settings.*")).containsExactly("settings.ORDERS");

        plain.startIn(EAST);
        operator.saveCheckpoint();

        assertThat(operator.sites.listRecords(WEST, "APP", "settings.*")).isEmpty();
    }

    @Test
    void switchoverRefusesBeforeParkingIfTheyDoNotFitIntoTheBucket() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        ModelOperator.Saved switchover = operator.plan();
        startApplication(
                operator, ORDERS, config -> config.putObject("metadata").put("schema", "x".repeat(2 << 20)));

        assertThatThrownBy(() -> operator.apply(switchover)).hasMessageContaining("Declare them");

        assertThat(operator.sites.acceptsWrites(EAST, ORDERS)).isTrue();
    }

    private static void failOver(ModelOperator operator) throws StretchcException {
        operator.sites.lose(EAST);
        operator.apply(operator.planWithout(EAST));
    }
}

package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.Topologies;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.compiler.mirroring.UnsupportedSetting;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.jetstream.StandbyRule;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** No row of the table of settings says anything about mirroring that {@link MirroredSettingsIT} does not check. */
class MirroredSettingCasesTest {

    @Test
    void everySupportedSettingOfAStreamHasACase() {
        assertThat(StreamCase.ALL)
                .extracting(StreamCase::row)
                .containsExactlyInAnyOrderElementsOf(findSupported(SettingTable.STREAM));
        assertThat(StreamCase.ALL).allSatisfy(stream -> {
            ObjectNode settings = read(stream.declare(1)).config().settings().toTree();
            assertThat(valueOf(stream.row(), settings).isMissingNode())
                    .as(stream.row())
                    .isFalse();
            assertThat(UnsupportedSetting.ofStream(settings)).isEmpty();
        });
    }

    @Test
    void everySupportedSettingOfAConsumerHasACase() {
        assertThat(ConsumerCase.ALL)
                .extracting(ConsumerCase::row)
                .containsExactlyInAnyOrderElementsOf(findSupported(SettingTable.CONSUMER));
        assertThat(read(ConsumerCase.declareStream(1)).consumers()).allSatisfy(consumer -> {
            assertThat(consumer.settings().isStated(consumer.name()))
                    .as(consumer.name())
                    .isTrue();
            assertThat(UnsupportedSetting.ofConsumer(consumer.settings().toTree()))
                    .isEmpty();
        });
    }

    @Test
    void everyUnsupportedSettingAndValueHasACase() {
        assertCovers(
                SettingTable.STREAM,
                UnsupportedCase.OF_STREAMS,
                stream -> stream.config().settings());
        assertCovers(
                SettingTable.CONSUMER,
                UnsupportedCase.OF_CONSUMERS,
                stream -> stream.consumers().get(0).settings());
    }

    private static void assertCovers(
            SettingTable table, List<UnsupportedCase> cases, Function<StreamSpec, DeclaredSettings> settingsOf) {
        rowsOf(table).forEach((row, rule) -> {
            List<JsonNode> values = cases.stream()
                    .filter(unsupported -> unsupported.row().equals(row))
                    .map(unsupported -> valueOf(
                            row,
                            settingsOf
                                    .apply(read(unsupported.declareWithSetting()))
                                    .toTree()))
                    .toList();
            boolean hasExceptions = rule.handling() == StandbyRule.Handling.UNSUPPORTED
                    || !rule.unsupportedValues().isEmpty()
                    || !rule.minimum().isZero();
            assertThat(!values.isEmpty()).as(row).isEqualTo(hasExceptions);
            assertThat(values).as(row).noneMatch(value -> value.isMissingNode() || rule.supports(value));
            assertThat(values.stream().map(JsonNode::asText)).as(row).containsAll(rule.unsupportedValues());
        });
    }

    @Test
    void theTableNamesAsAdaptedWhatTheFormsOfAStreamChange() {
        List<String> changedByForms = StreamForms.ROLE_SETTINGS.stream()
                .filter(name -> !List.of("mirror", "mirror_direct").contains(name))
                .toList();

        assertThat(SettingTable.STREAM.settings())
                .filteredOn(setting -> setting.mirroring().handling() == StandbyRule.Handling.ADAPTED)
                .extracting(ApiSetting::name)
                .containsExactlyInAnyOrderElementsOf(changedByForms);
    }

    @Test
    void noFormChangesASettingThatIsMirroredAsItIs() {
        for (StreamCase stream : StreamCase.ALL) {
            StreamSpec declared = read(stream.declare(1));
            List<StreamSpec> forms = List.of(
                    StreamForms.parked(declared),
                    StreamForms.mirror(declared, new SiteName("east")),
                    StreamForms.promoted(declared));
            SettingTable.STREAM.settings().stream()
                    .filter(setting -> setting.mirroring().handling() == StandbyRule.Handling.SAME)
                    .forEach(setting -> assertThat(forms)
                            .as(setting.name())
                            .extracting(form -> form.config().settings().get(setting.name()))
                            .containsOnly(declared.config().settings().get(setting.name())));
        }
    }

    private static List<String> findSupported(SettingTable table) {
        return rowsOf(table).entrySet().stream()
                .filter(row -> row.getValue().handling() != StandbyRule.Handling.UNSUPPORTED)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the rules of a table, and of each field of a supported block. */
    private static Map<String, StandbyRule> rowsOf(SettingTable table) {
        var rows = new LinkedHashMap<String, StandbyRule>();
        for (ApiSetting setting : table.settings()) {
            assertThat(setting.mirroring().handling()).as(setting.name()).isNotEqualTo(StandbyRule.Handling.AS_BLOCK);
            rows.put(setting.name(), setting.mirroring());
            if (!setting.blockName().isEmpty()) {
                setting.fields().settings().stream()
                        .filter(field -> setting.mirroring().handling() != StandbyRule.Handling.UNSUPPORTED)
                        .forEach(field -> rows.put(setting.name() + "." + field.name(), field.mirroring()));
            }
        }
        return rows;
    }

    private static JsonNode valueOf(String row, JsonNode settings) {
        return settings.at("/" + row.replace('.', '/'));
    }

    private static StreamSpec read(String entry) {
        return Topologies.read(PlainMirroredSites.topologyOf("2.15.4", 4222, 1, List.of(entry)))
                .streams()
                .get(0);
    }
}

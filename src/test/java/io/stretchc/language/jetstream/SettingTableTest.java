package io.stretchc.language.jetstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.golden.GoldenFile;
import io.stretchc.language.schema.TopologyKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of settings, the schema and the manual say the same. */
class SettingTableTest {
    private static final List<String> STREAM_KEYS = List.of(
            "name",
            "kv",
            "object",
            "account",
            "state",
            "replicas",
            "num_replicas",
            "placement",
            "renamed_from",
            "mirroring",
            "consumers",
            "extra");

    private static final String INTRODUCTION = """
            # Stream and consumer settings

            Each setting has its name from the JetStream API. The [topology reference](topology.md) describes its values, and
            [Streams and consumers](../stream-settings.md) explains the other columns, and their exceptions. The column
            "Stored messages" says what a change does to them, as measured on nats-server 2.10.27, 2.12.15 and 2.15.4. Only a source
            can change; a mirror can at most be removed.

            The column "Mirrored clusters" says what the standby has of a setting: the same value, or an *adapted* one until it takes
            over. `MirroredSettingsIT` checks each entry on real servers. [MR102](../codes/MR102.md) describes the adaptations, and
            what *unsupported* means.
            """;

    private final TopologyKey streams = child(Topologies.schema().explained(), "streams");

    @Test
    void theSchemaHasExactlyTheSettingsOfTheTable() {
        assertSameSettings(streams, SettingTable.STREAM, STREAM_KEYS);
        assertSameSettings(child(streams, "consumers"), SettingTable.CONSUMER, List.of("state", "extra"));
    }

    private static void assertSameSettings(TopologyKey parent, SettingTable table, List<String> otherKeys) {
        Stream<String> settingKeys = table.settings().stream().flatMap(setting -> setting.keys().stream());
        assertThat(parent.children())
                .extracting(TopologyKey::simpleName)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(settingKeys, otherKeys.stream()).toList());
        for (ApiSetting setting : table.settings()) {
            TopologyKey key = child(parent, setting.name());
            assertThat(key.type()).as(key.name()).startsWith(schemaTypeOf(setting.type()));
            if (!setting.blockName().isEmpty()) {
                assertSameSettings(key, setting.fields(), List.of());
            }
        }
    }

    private static String schemaTypeOf(ApiSetting.Type type) {
        return switch (type) {
            case TEXT, TIME, PERCENTAGE, SIZE, DURATION -> "string";
            case FLAG -> "boolean";
            case NUMBER, LIMIT -> "integer";
            case TEXTS, DURATIONS, BLOCKS -> "list";
            case MAP, BLOCK -> "mapping";
        };
    }

    @Test
    void settingsOfOneNameAreComparedAlike() {
        assertThat(Stream.of(SettingTable.STREAM, SettingTable.CONSUMER).flatMap(SettingTableTest::withNested))
                .allSatisfy(setting -> assertThat(
                                SettingTable.findInAny(setting.name()).orElseThrow())
                        .extracting(ApiSetting::type, ApiSetting::defaultText)
                        .containsExactly(setting.type(), setting.defaultText()));
    }

    @Test
    void constraintsNameOnlySettingsOfTheirTable() {
        Map.of(
                        SettingTable.STREAM, SettingConstraint.OF_STREAMS,
                        SettingTable.ORIGIN, SettingConstraint.OF_ORIGINS,
                        SettingTable.CONSUMER, SettingConstraint.OF_CONSUMERS)
                .forEach((table, constraints) -> assertThat(
                                constraints.stream().flatMap(rule -> Stream.of(rule.first(), rule.second())))
                        .allSatisfy(term -> assertThat(table.find(term.setting()))
                                .as(term.setting())
                                .isPresent()));
    }

    @Test
    void theManualListsTheTable() {
        new GoldenFile(Path.of("src/docs/reference/jetstream-settings.md"))
                .assertMatches(INTRODUCTION
                        + section("Streams and buckets", SettingTable.STREAM, "no")
                        + section("Mirrors and sources", SettingTable.ORIGIN, "no")
                        + section("Consumers", SettingTable.CONSUMER, "by recreation"));
    }

    private static String section(String title, SettingTable table, String ifImmutable) {
        boolean hasEffects = !table.equals(SettingTable.STREAM);
        boolean isMirrored = !table.equals(SettingTable.ORIGIN);
        String columns = "| Setting | Also | From | Can change | If omitted |"
                + (hasEffects ? " Stored messages |" : "") + (isMirrored ? " Mirrored clusters |" : "");
        var text = new StringBuilder(
                "\n## " + title + "\n\n" + columns + "\n" + columns.replaceAll("[^|]+", "---") + "\n");
        for (ApiSetting setting : table.settings()) {
            String update = switch (setting.update()) {
                case ALWAYS -> "yes";
                case ENABLE -> "only to `true`";
                case NEVER -> ifImmutable;
            };
            String omitted = switch (setting.omitted()) {
                case RESET -> "reset";
                case KEEP -> "kept";
                case MERGE -> "[depends](../stream-settings.md#omitted-keys)";
            };
            String aliases =
                    setting.aliases().stream().map(alias -> "`" + alias + "`").collect(Collectors.joining(", "));
            text.append("| `%s` | %s | %s | %s | %s |"
                    .formatted(setting.name(), aliases, setting.since(), update, omitted));
            text.append(hasEffects ? " " + describe(setting.effect()) + " |" : "");
            text.append(isMirrored ? " " + describeMirroring(setting) + " |\n" : "\n");
        }
        return text.toString();
    }

    private static String describeMirroring(ApiSetting setting) {
        StandbyRule rule = setting.mirroring();
        List<ApiSetting> fields =
                setting.blockName().isEmpty() ? List.of() : setting.fields().settings();
        String ofFields = fields.stream()
                .filter(field -> field.mirroring().handling() != StandbyRule.Handling.AS_BLOCK)
                .map(field -> "`" + field.name() + "`: " + describeMirroring(field))
                .collect(Collectors.joining("; "));
        if (!ofFields.isEmpty()) {
            return ofFields;
        }
        String handling = rule.handling().name().toLowerCase(Locale.ROOT);
        if (!rule.minimum().isZero()) {
            return handling + ", but unsupported below " + rule.minimum().toSeconds() + " s";
        }
        return rule.unsupportedValues().isEmpty()
                ? handling
                : handling + ", but unsupported with `" + String.join("`, `", rule.unsupportedValues()) + "`";
    }

    private static String describe(ApiSetting.Effect effect) {
        return switch (effect) {
            case NONE -> "unaffected";
            case DELAYS -> "may wait; none is skipped";
            case STALLS -> "none is delivered until the consumer gets a new leader";
            case RESTARTS -> "repeated or skipped: the position is lost";
            case IGNORED -> "an earlier start copies none";
            case FILTERS -> "skipped before the position on added subjects, and after it on removed ones";
            case REDELIVERS -> "unacknowledged ones can be delivered again at once";
            case ABANDONS -> "unacknowledged ones at a lower limit are not delivered again";
            case STRIPS -> "delivered without payloads";
            case EXPIRES -> "the position is lost if the consumer is idle";
        };
    }

    private static Stream<ApiSetting> withNested(SettingTable table) {
        return table.settings().stream()
                .flatMap(setting -> Stream.concat(
                        Stream.of(setting),
                        setting.blockName().isEmpty() ? Stream.empty() : withNested(setting.fields())));
    }

    private static TopologyKey child(TopologyKey parent, String name) {
        return parent.children().stream()
                .filter(key -> key.simpleName().equals(name))
                .findFirst()
                .orElseThrow();
    }
}

package io.stretchc.recovery.steps;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.platform.json.WireNames;
import io.stretchc.recovery.codec.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A trait that an action lacks, or an accessor that it does not override, switches checks off without an error. So
 * {@code action-properties.txt} decides each of them for each kind, and a new kind or trait fails until it is there.
 */
class ActionPropertiesTest {
    private static final Path TABLE = Path.of("src/test/resources/io/stretchc/steps/action-properties.txt");

    private static final SortedMap<String, List<Action>> SAMPLES_BY_KIND = Samples.of(Action.class).stream()
            .collect(Collectors.groupingBy(
                    action -> WireNames.kindOf(action.getClass()), TreeMap::new, Collectors.toList()));

    private static final Map<String, Predicate<Action>> PROPERTIES = properties();

    /** Returns the traits, and the accessors that do not follow from a trait or from another accessor. */
    private static Map<String, Predicate<Action>> properties() {
        var properties = new LinkedHashMap<String, Predicate<Action>>();
        for (Trait trait : Trait.values()) {
            properties.put(trait.name(), action -> action.is(trait));
        }
        properties.put("completionEvidence", action -> action.completionEvidence() != Action.CompletionEvidence.REPLY);
        properties.put("site", action -> action.site() != null);
        properties.put("lostSites", action -> !action.lostSites().isEmpty());
        properties.put("server", action -> action.server() != null);
        properties.put("role", action -> action.role() != null);
        properties.put("needsEmptyStore", Action::needsEmptyStore);
        properties.put("installs", action -> action.installs() != null);
        properties.put("configuredTags", action -> action.configuredTags().isPresent());
        properties.put("rebootedServers", action -> !action.rebootedServers().isEmpty());
        properties.put("serversToCopy", action -> !action.serversToCopy().isEmpty());
        properties.put("preparedServers", action -> !action.preparedServers().isEmpty());
        properties.put("fencedServers", action -> !action.fencedServers().isEmpty());
        properties.put("removedMetaPeer", action -> action.removedMetaPeer() != null);
        properties.put("awaitedMembers", action -> !action.awaitedMembers().isEmpty());
        properties.put(
                "configuredReplicas", action -> action.configuredReplicas().isPresent());
        properties.put("destinationTags", action -> action.destinationTags().isPresent());
        properties.put("settingChanges", action -> !action.settingChanges().isEmpty());
        properties.put("sourcingStreams", action -> !action.sourcingStreams().isEmpty());
        properties.put("removedStreamPeer", action -> action.removedStreamPeer() != null);
        properties.put("awaitedReplicas", action -> action.awaitedReplicas() > 0);
        properties.put("backup", action -> action.backup() != null);
        properties.put(
                "unreachableMembers", action -> !action.unreachableMembers().isEmpty());
        return properties;
    }

    static List<String> kinds() {
        return List.copyOf(SAMPLES_BY_KIND.keySet());
    }

    @Test
    void tableHasAColumnForEachPropertyAndARowForEachKind() throws IOException {
        assertThat(readColumns())
                .as("the columns of %s", TABLE)
                .containsExactlyInAnyOrderElementsOf(PROPERTIES.keySet());
        assertThat(readRows().keySet()).as("the rows of %s", TABLE).containsExactlyInAnyOrderElementsOf(kinds());
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void kindHasThePropertiesThatTheTableDecides(String kind) throws IOException {
        List<String> columns = readColumns();
        List<String> cells = readRows().getOrDefault(kind, List.of());
        List<Action> samples = requireNonNull(SAMPLES_BY_KIND.get(kind));

        assertThat(cells).as("decide every column for %s in %s", kind, TABLE).hasSameSizeAs(columns);
        for (int column = 0; column < columns.size(); column++) {
            String property = columns.get(column);
            assertThat(cellOf(samples, requireNonNull(PROPERTIES.get(property), property)))
                    .as("%s of %s", property, kind)
                    .isEqualTo(cells.get(column));
        }
    }

    private static String cellOf(List<Action> samples, Predicate<Action> property) {
        if (samples.stream().allMatch(property)) {
            return "x";
        }
        return samples.stream().anyMatch(property) ? "?" : ".";
    }

    private static List<String> readColumns() throws IOException {
        return Files.readAllLines(TABLE, UTF_8).stream()
                .filter(line -> line.startsWith(" "))
                .map(line -> line.replace('|', ' ').strip())
                .toList();
    }

    private static Map<String, List<String>> readRows() throws IOException {
        return Files.readAllLines(TABLE, UTF_8).stream()
                .filter(line -> line.matches("[a-z].*"))
                .map(line -> List.of(line.split(" +")))
                .collect(Collectors.toMap(words -> words.get(0), words -> words.subList(1, words.size())));
    }
}

package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.SettingSupport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code import} reads from one cluster, {@code apply} creates in an empty one with the same configurations. */
@Tag("long")
@Tag("settings")
final class RoundTripIT {
    private static final long SEED = Long.getLong("seed", 1);

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void everySettingSurvivesImportAndApply(String version, @TempDir Path directory) throws IOException {
        assertRoundTrip(version, directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.11.17", "2.12.15", "2.14.11"})
    void everySettingSurvivesImportAndApplyOnOtherVersions(String version, @TempDir Path directory) throws IOException {
        assertRoundTrip(version, directory);
    }

    private static void assertRoundTrip(String version, Path directory) throws IOException {
        Path topology = directory.resolve("imported.yaml");
        Map<String, JsonNode> original;
        try (var first = StreamCluster.start(version, Files.createDirectory(directory.resolve("first")))) {
            first.createStream(RandomJetStream.ORIGIN);
            new RandomJetStream(SEED, version).generate().forEach(stream -> create(first, stream));
            original = readConfigurations(first);
            assertSucceeds(first.stretchc(
                    "import",
                    first.serverFiles().toString(),
                    "--server",
                    StreamCluster.URL,
                    "--user",
                    "sys",
                    "--password-env",
                    "SYS_PASSWORD",
                    "--output",
                    topology.toString()));
        }
        assertUsesAllSettings(original.values(), ServerVersion.parse(version).orElseThrow());

        Path home = Files.createDirectory(directory.resolve("second"));
        try (var second = StreamCluster.startImported(version, Files.readString(topology), home)) {
            assertOnlyUnconnectedOriginsFail(
                    second.apply(second.plan(topology.toString()), "--topology", topology.toString()));

            Map<String, JsonNode> copy = readConfigurations(second);
            assertThat(copy.keySet()).isEqualTo(original.keySet());
            copy.forEach((name, config) ->
                    assertThat(config).as("%s with -Dseed=%s", name, SEED).isEqualTo(original.get(name)));
            assertThat(second.showAsJson(second.plan(topology.toString())).path("steps"))
                    .isEmpty();
            assertSucceeds(second.stretchc("drift", topology.toString()));
        }
    }

    private static void create(StreamCluster cluster, RandomJetStream.Definition stream) {
        cluster.createStream(stream.config().deepCopy().put("sealed", false).toString());
        stream.consumers().forEach(consumer -> cluster.putConsumer(stream.name(), consumer.toString()));
        if (stream.config().has("sealed")) {
            cluster.request("STREAM.UPDATE." + stream.name(), stream.config().toString());
        }
    }

    /** Returns the configurations of all streams, and of their consumers as {@code STREAM/CONSUMER}. */
    private static Map<String, JsonNode> readConfigurations(StreamCluster cluster) {
        var configurations = new TreeMap<String, JsonNode>();
        for (String stream : cluster.streamNames()) {
            configurations.put(stream, cluster.streamConfig(stream));
            for (String consumer : cluster.consumerNames(stream)) {
                JsonNode config = cluster.consumerInfo(stream, consumer).path("config");
                if (config.has("durable_name")) {
                    configurations.put(stream + "/" + consumer, config);
                }
            }
        }
        return configurations;
    }

    /** Fails if the table gets a setting that the generator lacks, or if a server has it later than the table says. */
    private static void assertUsesAllSettings(Collection<JsonNode> configurations, ServerVersion version) {
        List<String> unused = Stream.of(SettingTable.STREAM, SettingTable.CONSUMER, SettingTable.ORIGIN)
                .flatMap(table -> table.settings().stream())
                .filter(setting -> SettingSupport.exists(setting, version))
                .map(ApiSetting::name)
                .filter(name -> configurations.stream()
                        .flatMap(config -> config.findValues(name).stream())
                        .noneMatch(value -> ApiValues.isSet(name, value)))
                .toList();
        assertThat(unused).as("the API has other names only for these").containsOnly("placement_cluster", "domain");
    }

    private static void assertOnlyUnconnectedOriginsFail(CommandRun apply) {
        String output = apply.out() + apply.err();
        assertThat(apply.code()).as(output).isIn(0, 3);
        assertThat(output.lines().filter(line -> line.matches(".*\\bIV\\d{3}\\b.*") && !line.contains("waiting")))
                .allSatisfy(line -> assertThat(line).contains("IV211", RandomJetStream.UNCONNECTED_PREFIX));
    }
}

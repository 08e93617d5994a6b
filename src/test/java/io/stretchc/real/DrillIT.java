package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Drills under load, all of it by the product's commands: a site lost and got back, once by each way of getting a quorum
 * back, and what else is rehearsed, each on one release.
 */
final class DrillIT {
    private static final int FIRST = 17_500;

    @TempDir
    private Path home = Path.of("");

    /** Whatever a drill leaves, this ends; only what has a configuration below the test's own directory. */
    @AfterEach
    void down() {
        ProcessHandle.allProcesses()
                .filter(p ->
                        p.info().arguments().stream().flatMap(Stream::of).anyMatch(a -> a.startsWith(home.toString())))
                .forEach(ProcessHandle::destroyForcibly);
    }

    @ParameterizedTest
    @CsvSource("2.15.1, rescue")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aSiteIsLostAndComesBack(String version, String technique) throws Exception {
        lostAndBack(version, technique);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2.10.27, arbiter", "2.12.8, new servers", "2.12.15, stand-ins"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aSiteIsLostAndComesBackOnOlderReleases(String version, String technique) throws Exception {
        lostAndBack(version, technique);
    }

    private void lostAndBack(String version, String technique) throws Exception {
        JsonNode report = drill("recover", version);

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("technique").asText()).isEqualTo(technique);
        assertThat(report.path("rto").path("every_stream_back").asBoolean()).isTrue();
        assertThat(report.path("rpo").path("lost_though_held").asLong(-1)).isZero();
        assertThat(report.path("applied")).hasSize(2);
        assertThat(report.path("streams"))
                .hasSize(5)
                .allSatisfy(s -> assertThat(s.path("acked").asLong()).isGreaterThan(50));
        assertThat(Files.readString(home.resolve("out/report.html"), StandardCharsets.UTF_8))
                .contains("passed", "What clients waited for");
    }

    /**
     * 80 ms there and back, and writers in both sites that send to each stream twenty times a second. Each plan comes to its end
     * at once, so that nobody runs it again.
     */
    @ParameterizedTest
    @CsvSource({"recover, 2.12.15, 2", "retag, 2.15.1, 1"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @Tag("long")
    void sitesMayBeFarApart(String scenario, String version, int plans) throws Exception {
        Networks.assumeDistance();

        JsonNode report =
                drill(scenario, version, List.of("--netns", "--delay", "40ms", "--jitter", "5ms", "--rate", "200"));

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("rpo").path("lost_though_held").asLong(-1)).isZero();
        assertThat(report.path("applied"))
                .hasSize(plans)
                .allSatisfy(a -> assertThat(a.path("tries").asInt()).isEqualTo(1));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2.9.10", "2.15.1"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aSiteComesBackUnderItsOldNames(String version) throws Exception {
        JsonNode report = drill("same-names", version);

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("rpo").path("lost_though_held").asLong(-1)).isZero();
        assertThat(report.path("applied")).hasSize(2);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "fallback, 2.10.27, 2",
        "replace, 2.15.1, 1",
        "readmit, 2.10.27, 1",
        "purge, 2.12.15, 1",
        "upgrade, 2.12.15, 1",
        "evacuate, 2.10.27, 2",
        "evacuate, 2.15.1, 2",
        "shrink, 2.12.15, 2",
        "retag, 2.12.15, 1",
        "move-site, 2.10.27, 1",
        "third-site, 2.12.15, 1",
        "rename, 2.12.15, 1",
        "scaled-down, 2.15.1, 1",
        "rollback, 2.12.15, 1",
        "rotate-ca, 2.12.15, 3"
    })
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void nothingAcknowledgedIsLostAndTheClusterIsWhole(String scenario, String version, int plans) throws Exception {
        nothingLost(scenario, version, plans);
    }

    private void nothingLost(String scenario, String version, int plans) throws Exception {
        JsonNode report = drill(scenario, version);

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("technique").asText()).isEqualTo("none needed");
        assertThat(report.path("rpo").path("lost").asLong(-1)).isZero();
        assertThat(report.path("applied")).hasSize(plans);
    }

    @Tag("long")
    @Test
    @EnabledIf("io.stretchc.lab.process.Lab#canFill")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aServerWithAFullDiskKeepsItsStore() throws Exception {
        nothingLost("disk-full", "2.10.27", 1);
    }

    @Tag("long")
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aStreamOfFiveReplicasGetsThemBack() throws Exception {
        JsonNode report = drill("five-replicas", "2.15.1");

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("rpo").path("lost_though_held").asLong(-1)).isZero();
        assertThat(report.path("applied")).hasSize(2);
    }

    /** The meta group keeps its quorum, and a stream is left with one of three copies. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2.12.15", "2.15.1"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void serversOfBothSitesAreLostAndComeBack(String version) throws Exception {
        JsonNode report = drill("recover", version, "--lost", "emea_1,us_1");

        assertThat(report.path("outcome").asText()).as("%s", report).isEqualTo("passed");
        assertThat(report.path("technique").asText()).isEqualTo("none needed");
        assertThat(report.path("rpo").path("lost_though_held").asLong(-1)).isZero();
        assertThat(report.path("applied")).hasSize(2);
    }

    private JsonNode drill(String scenario, String version, String... more) throws Exception {
        var words = new ArrayList<>(List.of("--ports", Integer.toString(FIRST), "--rate", "50"));
        words.addAll(List.of(more));
        return drill(scenario, version, words);
    }

    private JsonNode drill(String scenario, String version, List<String> more) throws Exception {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.toString());
        var words = new ArrayList<>(List.of(
                "drill",
                "topologies/stretch.yaml",
                "--scenario",
                scenario,
                "--server-version",
                version,
                "--out",
                home.resolve("out").toString(),
                "--format",
                "json"));
        words.addAll(more);
        Stretchc drill = Stretchc.run(environment, words.toArray(String[]::new));
        assertThat(drill.code()).as(drill.err() + drill.out()).isZero();
        assertThat(Files.readString(home.resolve("out/junit.xml"), StandardCharsets.UTF_8))
                .doesNotContain("<failure");
        return SystemView.json(drill.out());
    }
}

package io.stretchc.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KnownVersionsTest {
    @Test
    void newestPatchOfEachMinorVersionIsListed() {
        assertThat(KnownVersions.newestOfEachMinor())
                .extracting(ServerVersion::toString)
                .containsExactly("2.9.25", "2.10.29", "2.11.17", "2.12.15", "2.14.11", "2.15.4");
        assertThat(KnownVersions.newest()).isEqualTo(version("2.15.4"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2.9.0", "2.9.10", "2.10.4", "2.10.27", "2.11.17", "2.12.0", "2.12.8", "2.12.14", "2.12.15", "2.14.0",
                "2.14.5", "2.15.1", "2.15.3"
            })
    void publishedVersionIsNeitherSkippedNorNewer(String release) {
        assertThat(KnownVersions.wasSkipped(version(release))).isFalse();
        assertThat(KnownVersions.findAssumedEquivalent(version(release))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2.9.13, 2.9.12 2.9.14",
        "2.10.13, 2.10.12 2.10.14",
        "2.10.15, 2.10.14 2.10.16",
        "2.11.13, 2.11.12 2.11.14",
        "2.12.13, 2.12.12 2.12.14",
        "2.13.0, 2.12.15 2.14.0",
        "2.13.7, 2.12.15 2.14.0"
    })
    void unpublishedVersionIsSkippedAndHasNeighbours(String skipped, String neighbours) {
        assertThat(KnownVersions.wasSkipped(version(skipped))).isTrue();
        assertThat(KnownVersions.findAssumedEquivalent(version(skipped))).isEmpty();
        assertThat(KnownVersions.neighboursOf(version(skipped)))
                .extracting(ServerVersion::toString)
                .containsExactly(neighbours.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "2.9.26, 2.9.25",
        "2.10.30, 2.10.29",
        "2.11.18, 2.11.17",
        "2.12.16, 2.12.15",
        "2.14.12, 2.14.11",
        "2.15.5, 2.15.4",
        "2.15.9, 2.15.4",
        "2.16.0, 2.15.4",
        "3.0.0, 2.15.4"
    })
    void newerVersionIsTreatedAsTheNewestKnownBeforeIt(String newer, String known) {
        assertThat(KnownVersions.findAssumedEquivalent(version(newer))).contains(version(known));
        assertThat(KnownVersions.wasSkipped(version(newer))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0", "1.4.1", "2.8.4", "2.8.99"})
    void versionBefore29IsNeitherSkippedNorNewer(String old) {
        assertThat(KnownVersions.wasSkipped(version(old))).isFalse();
        assertThat(KnownVersions.findAssumedEquivalent(version(old))).isEmpty();
    }

    @Test
    void oldestKnownVersionIsTheFirstSupportedOne() {
        assertThat(ServerFact.SUPPORTED.since()).isEqualTo(version("2.9.0"));
        assertThat(KnownVersions.neighboursOf(version("2.9.1"))).contains(version("2.9.0"));
        assertThat(KnownVersions.neighboursOf(version("2.9.0"))).containsExactly(version("2.9.1"));
    }

    private static ServerVersion version(String text) {
        return ServerVersion.parse(text).orElseThrow();
    }
}

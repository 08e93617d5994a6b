package io.stretchc.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradesTest {
    /** Measured with a mirror across deleted messages: the older server either crashed or kept running. */
    @ParameterizedTest
    @CsvSource({
        "2.12.15, 2.15.1, false",
        "2.12.15, 2.15.3, false",
        "2.10.27, 2.15.3, false",
        "2.14.6, 2.15.3, false",
        "2.14.10, 2.15.3, true",
        "2.10.27, 2.12.15, true",
        "2.15.1, 2.15.3, true"
    })
    void versionCompatibilityIsSymmetricAndAsMeasured(String one, String other, boolean together) {
        assertThat(Upgrades.areCompatible(version(one), version(other))).isEqualTo(together);
        assertThat(Upgrades.areCompatible(version(other), version(one))).isEqualTo(together);
    }

    @ParameterizedTest
    @CsvSource({
        "2.10.27, 2.15.3, 2.14.11 2.15.3",
        "2.14.5, 2.15.3, 2.14.11 2.15.3",
        "2.14.10, 2.15.3, 2.15.3",
        "2.9.10, 2.12.15, 2.12.15"
    })
    void upgradePathHasAnIntermediateVersionOnlyIfNeeded(String from, String to, String path) {
        List<String> releases = Upgrades.path(version(from), version(to)).stream()
                .map(ServerVersion::toString)
                .toList();

        assertThat(String.join(" ", releases)).isEqualTo(path);
    }

    private static ServerVersion version(String text) {
        return ServerVersion.parse(text).orElseThrow();
    }
}

package io.stretchc.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownSettingsTest {
    /** A setting can be backported, so a later minor version may start without it, like {@code write_timeout}. */
    @ParameterizedTest
    @CsvSource({
        "top, debug, 2.9.10, true",
        "top, write_timeout, 2.11.10, false",
        "top, write_timeout, 2.11.11, true",
        "top, write_timeout, 2.12.1, false",
        "top, write_timeout, 2.12.2, true",
        "top, write_timeout, 2.14.0, true",
        "jetstream, max_buffered_msgs, 2.10.27, false",
        "jetstream, nonsense, 2.15.3, false",
        "jetstream, nonsense, 2.99.0, true",
    })
    void settingExistsFromTheVersionThatIntroducedIt(String block, String name, String release, boolean has) {
        assertThat(KnownSettings.has(block, name, version(release))).isEqualTo(has);
    }

    @ParameterizedTest
    @CsvSource({"write_timeout, 2.12.1, 2.12.2", "write_timeout, 2.10.27, 2.11.11", "proxies, 2.11.17, 2.12.0"})
    void firstVersionOfASettingPrefersTheSameMinorVersion(String name, String release, String since) {
        assertThat(KnownSettings.since(KnownSettings.TOP, name, version(release)))
                .contains(version(since));
    }

    private static ServerVersion version(String text) {
        return ServerVersion.parse(text).orElseThrow();
    }
}

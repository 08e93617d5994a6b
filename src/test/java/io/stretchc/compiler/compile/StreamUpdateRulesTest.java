package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamUpdateRulesTest {
    @ParameterizedTest
    @CsvSource({"2.11.1, '', true, false", "2.11.2, '', true, true", "2.15.4, true, '', false"})
    void messageTtlCanOnlyBeEnabledAndNotInItsFirstVersions(
            String version, String before, String after, boolean isAccepted) {
        SettingChange change = SettingChange.ofValue("allow_msg_ttl", before, after);

        assertThat(StreamUpdateRules.accepts(
                        change, ServerVersion.parse(version).orElseThrow()))
                .isEqualTo(isAccepted);
    }
}

package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import org.junit.jupiter.api.Test;

/** {@code sync_interval} was introduced in 2.10, and its default changed with it. */
class SyncIntervalTest {
    @Test
    void syncIntervalOfStandbysRequiresVersion210() {
        assertThat(Findings.of(topology("2.9.10"), Code.TP107))
                .extracting(d -> d.span().line())
                .containsExactly(4, 5);
        assertThat(Findings.of(topology("2.10.0"), Code.TP107)).isEmpty();
    }

    @Test
    void defaultSyncIntervalIsOneMinuteOn29AndTwoMinutesLater() {
        assertThat(Findings.valuesOfOnly(topology("2.9.10"), Code.DU101))
                .contains("1")
                .doesNotContain("2");
        assertThat(Findings.valuesOfOnly(topology("2.10.0"), Code.DU101)).contains("2");
    }

    private static String topology(String version) {
        return """
                cluster: { name: C, server_version: %s }
                sites:
                  - name: a
                    arbiters: [{ name: a_4, sync_interval: 1m }]
                    stand_ins: [{ for: b_1, sync_interval: 1m }]
                  - { name: b, servers: [{ name: b_1 }] }
                """.formatted(version);
    }
}

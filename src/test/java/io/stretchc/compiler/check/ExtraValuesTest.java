package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Code;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExtraValuesTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: 2.12.15 }
            defaults: { extra: { %s } }
            sites: [{ name: a, servers: [{ name: a1, host: h1 }, { name: a2, host: h2 }, { name: a3, host: h3 }] }]
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "debug: no",
                "ping_interval: 1d",
                "max_control_line: 4Ki",
                "log_size_limit: 1 GB",
                "lame_duck_duration: 5",
                "lame_duck_duration: 20s",
                "lame_duck_grace_period: 2m",
                "PID_FILE: 7",
                "cluster: { pool_size: many }",
                "jetstream: { cipher: des }",
                "trace: { all: true }"
            })
    void extraValueThatKeepsAServerFromStartingIsAnError(String extra) {
        assertThat(Topologies.codes(TOPOLOGY.formatted(extra))).containsOnlyOnce(Code.TP109);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "debug: false",
                "debug: { env: DEBUG }",
                "ping_interval: 1m30s",
                "ping_interval: 20",
                "max_control_line: 4KB",
                "lame_duck_duration: 0.5m",
                "lame_duck_duration: 5m, lame_duck_grace_period: 2m",
                "jetstream: { cipher: AES, max_outstanding_catchup: 64MB }"
            })
    void extraValueThatServersAcceptIsNotReported(String extra) {
        assertThat(Topologies.codes(TOPOLOGY.formatted(extra))).doesNotContain(Code.TP109);
    }
}

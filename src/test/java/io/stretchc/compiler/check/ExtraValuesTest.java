package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Code;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
                "lame_duck_grace_period: -1s",
                "write_deadline: 9999999h",
                "write_timeout: Retry",
                "max_sub_tokens: 256",
                "server_metadata: { rack: 7 }",
                "cluster: { compression: gzip }",
                "cluster: { compression: { mode: s2_auto, rtt_thresholds: [10ms, 1d] } }",
                "jetstream: { limits: { duplicate_window: 120 } }",
                "leafnodes: { remotes: [{ url: 'nats://h:1', hub: yes }] }",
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
                "server_metadata: { app.example/rack: '7', include: x }",
                "cluster: { compression: Off }",
                "jetstream: { limits: { max_ha_assets: 1e3 } }",
                "max_control_line: 4KB",
                "lame_duck_duration: 0.5m",
                "lame_duck_duration: 5m, lame_duck_grace_period: 2m",
                "jetstream: { cipher: AES, max_outstanding_catchup: 64MB }"
            })
    void extraValueThatServersAcceptIsNotReported(String extra) {
        assertThat(Topologies.codes(TOPOLOGY.formatted(extra))).doesNotContain(Code.TP109);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "accounts: [{ name: A, extra: { limits: { max_connections: many } } }]",
                "accounts: [{ name: A, extra: { jetstream: { max_bytes_required: 1 } } }]",
                "accounts: [{ name: A, users: [{ user: u, extra: { allowed_connection_types: [HTTP] } }] }]",
                "tls: { client: { cert_file: c, key_file: k, extra: { verify_cert_and_check_known_urls: true } } }",
                "tls: { client: { cert_file: c, key_file: k, extra: { min_version: 1.3 } } }"
            })
    void extraValuesOfAccountsUsersAndTlsAreChecked(String yaml) {
        assertThat(Topologies.codes(TOPOLOGY.formatted("") + yaml)).containsOnlyOnce(Code.TP109);
    }

    @Test
    void unknownSettingPassesThroughOnlyForAVersionThatIsNotKnown() {
        String yaml = TOPOLOGY.formatted("jetstream: { limits: { max_novelties: [1] } }");

        assertThat(Topologies.codes(yaml)).contains(Code.TP107);
        assertThat(Topologies.codes(yaml.replace("2.12.15", "2.99.0"))).doesNotContain(Code.TP107, Code.TP109);
    }

    @Test
    void numberOfSecondsIsCompiledWithItsUnitWhereTheVersionAcceptsOne() {
        String yaml =
                TOPOLOGY.formatted("ping_interval: 20, leafnodes: { reconnect: 3, remotes: [{ url: 'nats://h:1' }] }");

        assertThat(Topologies.compile(yaml).get("C/servers/a1.conf"))
                .contains("ping_interval: \"20s\"\n", "reconnect: \"3s\"\n");
        assertThat(Topologies.compile(yaml.replace("2.12.15", "2.9.25")).get("C/servers/a1.conf"))
                .contains("reconnect: 3\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            store_dir: /x                                               | true
            default_js_domain: { NOPE: hub }                            | true
            default_js_domain: { APP: hub }                             | true
            default_js_domain: { PLAIN: hub }                           | false
            cluster: { accounts: [APP, APP] }                           | true
            cluster: { accounts: APP, pool_size: -1 }                   | true
            cluster: { accounts: APP, pool_size: 5 }                    | false
            websocket: { jwt_cookie: c }                                | true
            mqtt: { port: 1883, no_auth_user: nobody }                  | true
            mqtt: { port: 1883, no_auth_user: app }                     | false
            authorization: { token: { env: T } }                        | true
            authorization: { timeout: 3 }                               | false
            leafnodes: { remotes: [{ url: 'nats://h', account: NOPE }] } | true
            leafnodes: { remotes: [{ url: 'nats://h', account: $G }] }  | false
            """)
    void extraSettingThatConflictsWithTheRestOfTheTopologyIsAnError(String extra, boolean isRefused) {
        String accounts =
                "accounts: [{ name: APP, users: [{ user: app }] }, { name: PLAIN, jetstream: { enabled: false } }]";

        assertThat(Topologies.check(TOPOLOGY.formatted(extra) + accounts, Code.TP109))
                .hasSize(isRefused ? 1 : 0);
    }
}

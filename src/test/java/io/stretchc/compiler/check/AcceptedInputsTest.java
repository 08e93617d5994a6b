package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A topology whose servers start has no error, and its broken neighbour still has one. */
class AcceptedInputsTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: 2.12.15, routes: { %s } }
            sites: [{ name: s, defaults: { extra: { trace: true } }, servers: [{ name: a, host: a }, { name: b, host: b }] }]
            accounts: [{ name: $SHOP }]
            %s
            """;

    private static List<Code> errors(String topology) {
        return Topologies.codes(topology).stream()
                .filter(code -> code.severity() == Severity.ERROR)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "defaults: { extra: { trace: no } }",
                "defaults: { jetstream: false, extra: { jetstream: { cipher: rot13 } } }",
                "defaults: { extra: { cluster: { compression: '' } } }",
                "defaults: { limits: { max_file_store: 99999999999TB } }",
                "defaults: { limits: { max_pending: -1, max_payload: -1 } }",
                "tls: { websocket: { cert_file: c, key_file: k, extra: { min_version: 1.3 } } }",
                "streams: [{ name: S, account: $SHOP, max_age: 365000d }]",
                "streams: [{ name: S, account: $SHOP, max_bytes: -1KB }]",
                "streams: [{ name: S, account: $SHOP, description: \"\\ud800\" }]"
            })
    void invalidValueThatStopsNoServerIsAWarning(String line) {
        String topology = TOPOLOGY.formatted("", line);

        assertThat(errors(topology)).isEmpty();
        assertThat(Topologies.codes(topology)).containsOnlyOnce(Code.TP120);
        assertThat(Topologies.compile(topology)).containsKey("C/servers/a.conf");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "defaults: { extra: { debug: no } }",
                "defaults: { extra: { store_dir: '' } }",
                "defaults: { extra: { jetstream: { cipher: rot13 } } }",
                "tls: { client: { cert_file: c, key_file: k, extra: { min_version: 1.3 } } }"
            })
    void invalidValueThatAServerReadsIsAnError(String line) {
        assertThat(errors(TOPOLOGY.formatted("", line))).containsExactly(Code.TP109);
    }

    @ParameterizedTest
    @CsvSource({
        "ssh://git@git.example/s, false",
        "git+ssh://git@git.example/s, false",
        "postgres://orders@db/shop, false",
        "https://team@git.example/shop/s.git, false",
        "ssh://git:pw@git.example/s, true",
        "ssh://git@pw@git.example/s, true",
        "nats://token@hub, true",
        "https://ghp_0123456789@git.example/s.git, true",
        "ssh://git@a/s and nats://u:p@b, true"
    })
    void loginNameInAUrlIsNoSecret(String description, boolean isSecret) {
        String streams = "streams: [{ name: S, account: $SHOP, description: '" + description + "' }]";

        assertThat(errors(TOPOLOGY.formatted("", streams))).isEqualTo(isSecret ? List.of(Code.AC105) : List.of());
    }

    @Test
    void routeUserNeedsAPasswordOrACertificate() {
        String user = "authorization: { user: CN=peer }";

        assertThat(errors(TOPOLOGY.formatted(user, ""))).containsExactly(Code.TP109);
        assertThat(errors(TOPOLOGY.formatted(
                        user, "tls: { cluster: { cert_file: c, key_file: k, verify_and_map: true } }")))
                .isEmpty();
    }

    @Test
    void routeAuthorizationWithOnlyATimeoutAdmitsAnyone() {
        String topology = TOPOLOGY.formatted("", "defaults: { extra: { cluster: { authorization: { timeout: 5 } } } }");

        assertThat(errors(topology)).isEmpty();
        assertThat(Topologies.codes(topology)).contains(Code.NW205).doesNotContain(Code.NW202);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | authorization: { user: CN=peer }
            false | authorization: { user: route, password: { env: PW } }
            false | mode: full_mesh
            """)
    void routesMapCertificatesOnlyToAUserWithoutAPassword(boolean isMapped, String routes) {
        String topology =
                TOPOLOGY.formatted(routes, "tls: { cluster: { cert_file: c, key_file: k, verify_and_map: true } }");

        assertThat(Topologies.compile(topology)
                        .getOrDefault("C/servers/a.conf", "")
                        .contains("verify_and_map"))
                .isEqualTo(isMapped);
    }
}

package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys for certificates, limits and route authorization. */
class ServerKeysTest {
    private static final String CREDENTIALS = "{ user: route, password: { env: ROUTE_PASSWORD }, timeout: 0.5 }";
    private static final String CERTS =
            "certs: [{ cert_file: '{server}.crt', key_file: a.key }, { cert_file: b.crt, key_file: b.key }]";

    private static String topology(String cluster, String rest) {
        return """
                format: 1
                cluster: { name: C, %s }
                sites: [{ name: a, servers: [{ name: a1, host: h1 }, { name: a2, host: h2 }], arbiters: [{ name: a3 }] }]
                %s
                """.formatted(cluster, rest);
    }

    private static List<Code> errors(String yaml) {
        return Topologies.codes(yaml).stream()
                .filter(code -> code.severity() == Severity.ERROR)
                .toList();
    }

    @Test
    void routeAuthorizationCompilesToTheSameFilesAsItsExtraSetting() {
        String byKey = topology("server_version: 2.12.15, routes: { authorization: " + CREDENTIALS + " }", "");
        String byExtra = topology(
                "server_version: 2.12.15", "defaults: { extra: { cluster: { authorization: " + CREDENTIALS + " } } }");

        assertThat(errors(byKey)).isEmpty();
        assertThat(errors(byExtra)).isEmpty();
        assertThat(Topologies.compile(byKey)).isEqualTo(Topologies.compile(byExtra));
        assertThat(Topologies.compile(byKey).get("C/arbiters/a3.conf"))
                .contains("password: $ROUTE_PASSWORD\n", "routes: $ROUTE_PASSWORD_ROUTES\n");
    }

    @Test
    void routeAuthorizationCannotBeDeclaredTwice() {
        String yaml = topology(
                "server_version: 2.12.15, routes: { authorization: " + CREDENTIALS + " }",
                "defaults: { extra: { cluster: { authorization: { timeout: 3 } } } }");

        assertThat(errors(yaml)).containsExactly(Code.TP108);
    }

    @Test
    void plaintextRoutePasswordIsRefusedAndNotShown() {
        String yaml =
                topology("server_version: 2.12.15, routes: { authorization: { user: r, password: hunter2 } }", "");

        assertThat(errors(yaml)).containsExactly(Code.AC105);
        assertThat(Topologies.check(yaml).toString()).doesNotContain("hunter2");
    }

    @Test
    void certificatesAreCompiledInTheirOrder() {
        String yaml = topology("server_version: 2.10.8", "tls: { client: { " + CERTS + " } }");

        assertThat(errors(yaml)).isEmpty();
        assertThat(Topologies.compile(yaml).get("C/servers/a1.conf"))
                .containsSubsequence("certs: [", "a1.crt", "b.crt");
    }

    @Test
    void listOfCertificatesNeedsItsVersionAndExcludesASingleOne() {
        assertThat(errors(topology("server_version: 2.10.7", "tls: { client: { " + CERTS + " } }")))
                .containsExactly(Code.TP107);
        assertThat(errors(topology("server_version: 2.10.8", "tls: { client: { cert_file: c, " + CERTS + " } }")))
                .containsExactly(Code.SC105);
        assertThat(errors(topology("server_version: 2.10.8", "tls: { client: { ca_file: c } }")))
                .containsExactly(Code.SC103, Code.SC103);
    }

    @ParameterizedTest
    @CsvSource({"2.12.4, -1, false", "2.12.5, -1, true", "2.15.4, 0, true", "2.15.4, 1, false"})
    void connectionLimitBelowOneIsReportedWhereItRejectsClients(String version, int limit, boolean isReported) {
        String yaml =
                topology("server_version: " + version, "defaults: { limits: { max_connections: " + limit + " } }");

        assertThat(errors(yaml)).isEmpty();
        assertThat(Topologies.codes(yaml).contains(Code.TP117)).isEqualTo(isReported);
        assertThat(Topologies.compile(yaml).get("C/servers/a1.conf")).contains("max_connections: " + limit + "\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"max_pending: -1 | TP115", "max_payload: 2GB, max_pending: 8GB | TP109"})
    void limitThatKeepsAServerFromRunningIsAnError(String limits, Code code) {
        assertThat(errors(topology("server_version: 2.12.15", "defaults: { limits: { " + limits + " } }")))
                .containsExactly(code);
    }
}

package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Code;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExposureRulesTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: 2.12.15, routes: { %s } }
            sites: [{ name: a, servers: [{ name: a1, ports: { client: 1, cluster: 2 } }, { name: a2 }] }]
            defaults: { %s }
            tls: { %s }
            accounts: [{ name: A, users: [%s] }]
            """;
    private static final String FILES = "cert_file: c, key_file: k";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                            | host: h                                             | ''                                  | NW205
            ''                                            | host: h                                             | cluster: { FILES }                  | NW205
            ''                                            | host: h                                             | cluster: { FILES, ca_file: ca }     | ''
            ''                                            | host: h, listen: '::1'                              | ''                                  | ''
            ''                                            | host: h, listen: '::1', extra: { cluster: { host: h } } | ''                              | NW205
            ''                                            | listen: 127.0.0.1                                   | ''                                  | ''
            ''                                            | host: localhost                                     | ''                                  | NW206
            authorization: { user: r, password: { env: P } } | host: h                                          | ''                                  | NW202
            authorization: { user: r, password: { env: P } } | host: h                                          | cluster: { FILES }                  | ''
            """)
    void routesAreReportedIfOthersCanJoinOrReadTheirPassword(String routes, String defaults, String tls, String code) {
        assertThat(findings(routes, defaults, tls, "")).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            host: h                           | ''                  | { user: u, password: { env: P } } | NW202
            host: h                           | ''                  | { user: u }                       | ''
            host: h                           | , client: { FILES } | { user: u, password: { env: P } } | ''
            host: h, ports: { websocket: 80 } | , client: { FILES } | { user: u, password: { env: P } } | NW202
            host: h, ports: { mqtt: 1883 }    | , client: { FILES } | { user: u, password: { env: P } } | NW202
            host: 127.0.0.1                   | ''                  | { user: u, password: { env: P } } | ''
            """)
    void passwordsAreReportedIfAListenerOnTheNetworkHasNoTls(String defaults, String tls, String user, String code) {
        assertThat(findings("", defaults, "cluster: { FILES, ca_file: ca }" + tls, user))
                .isEqualTo(code);
    }

    private static String findings(String routes, String defaults, String tls, String user) {
        return Topologies.codes(TOPOLOGY.formatted(routes, defaults, tls.replace("FILES", FILES), user)).stream()
                .filter(Set.of(Code.NW202, Code.NW205, Code.NW206)::contains)
                .map(Code::name)
                .collect(Collectors.joining(" "));
    }
}

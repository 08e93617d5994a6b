package io.stretchc.compiler.resolve;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitRiskTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.11.17 | 10.0.0. |                                                                    | false
            2.11.17 | host    |                                                                    | true
            2.12.9  | host    |                                                                    | true
            2.12.10 | host    |                                                                    | false
            2.14.1  | host    |                                                                    | true
            2.14.2  | host    |                                                                    | false
            2.11.17 | 10.0.0. | { name: WEST, hosts: ["10.1.0.1:1"] }                              | false
            2.11.17 | 10.0.0. | { name: WEST, hosts: ["lb:1"] }                                    | true
            2.11.17 | 10.0.0. | { name: WEST, hosts: ["10.1.0.1:1"], urls: ["nats://10.1.0.1:1"] } | true
            2.12.9  | 10.0.0. | { name: WEST, hosts: ["lb:1"], urls: ["nats://10.1.0.1:1"] }       | false
            2.12.9  | 10.0.0. | { name: WEST, hosts: ["10.1.0.1:1"], urls: ["tls://lb:1"] }        | true
            """)
    void onlyUrlsThatAlwaysCountPreventASplit(String version, String host, String gateway, boolean isAtRisk) {
        String servers = "{ name: %1$s1, host: %2$s1 }, { name: %1$s2, host: %2$s2 }, { name: %1$s3, host: %2$s3 }";
        ResolvedTopology topology = Topologies.resolve("""
                format: 1
                cluster: { name: C, server_version: %s }
                defaults: { ports: { gateway: 7222 } }
                sites: [{ name: e, cluster: EAST, servers: [%s] }, { name: w, cluster: WEST, servers: [%s] }]
                gateway: { clusters: [%s] }
                accounts: [{ name: SYS, system: true, users: [{ user: sys, password: { env: PW } }] }]
                """.formatted(
                        version,
                        servers.formatted("e", host + 1),
                        servers.formatted("w", host + 2),
                        gateway == null ? "" : gateway));

        assertThat(SplitRisk.findUnaccepted(topology).isPresent()).isEqualTo(isAtRisk);
    }
}

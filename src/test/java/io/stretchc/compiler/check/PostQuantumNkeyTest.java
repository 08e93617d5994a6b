package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Severity;
import org.junit.jupiter.api.Test;

class PostQuantumNkeyTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: %s }
            sites: [{ name: a, servers: [{ name: a1, host: h1 }] }]
            accounts: [{ name: APP, users: [{ nkey: UPQ2%s }] }]
            """;

    @Test
    void onlyVersionsThatReadSuchAKeyGetIt() {
        String key = "A".repeat(2104);

        assertThat(Topologies.codes(TOPOLOGY.formatted("2.15.3", key))).contains(Code.TP107);
        assertThat(Topologies.check(TOPOLOGY.formatted("2.15.4", key)))
                .noneMatch(finding -> finding.severity() == Severity.ERROR);
    }
}

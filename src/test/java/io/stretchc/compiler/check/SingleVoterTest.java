package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import org.junit.jupiter.api.Test;

/** A clustered server expects a meta group of at least two, and alone never elects a leader (2.9 to 2.15). */
class SingleVoterTest {
    @Test
    void clusterWithFewerThanThreeVotersIsReportedWithTheirNumber() {
        assertThat(Findings.valuesOfOnly(topology("{ name: a_1 }, { name: a_2, jetstream: false }", ""), Code.QM105))
                .contains("C", "1");
        assertThat(Findings.valuesOfOnly(topology("{ name: a_1 }", "arbiters: [{ name: a_2 }]"), Code.QM105))
                .contains("C", "1");
        assertThat(Findings.valuesOfOnly(topology("{ name: a_1 }, { name: a_2, host: h }", ""), Code.QM105))
                .contains("C", "2");
    }

    @Test
    void standaloneServerIsReportedByItsName() {
        assertThat(Findings.valuesOfOnly(topology("{ name: a_1 }", ""), Code.QM105))
                .contains("C", "a_1");
    }

    @Test
    void standaloneServerUsesNoRoutePortAndRejectsExtraClusterSettings() {
        String leaf = "\nleaf_clusters: [{ name: L, domain: l, servers: [{ name: l_1, ports: { client: 4223 } }] }]";

        assertThat(Findings.of(topology("{ name: a_1 }", "") + leaf, Code.NW101))
                .isEmpty();
        assertThat(Findings.messages(topology("{ name: a_1 }, { name: a_2, host: h }", "") + leaf, Code.NW101))
                .isEmpty();
        assertThat(Findings.valuesOfOnly(
                        topology("{ name: a_1, extra: { cluster: { pool_size: 5 } } }", ""), Code.TP108))
                .contains("a_1");
    }

    private static String topology(String servers, String reserves) {
        return """
                cluster: { name: C, server_version: 2.12.15 }
                sites: [{ name: a, servers: [%s], %s }]
                """.formatted(servers, reserves);
    }
}

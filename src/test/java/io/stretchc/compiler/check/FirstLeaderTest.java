package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * For a first leader, an empty server needs the votes of more than half of its routes and gateway addresses (2.9 to
 * 2.11), or of all of them (2.12 to 2.15).
 */
class FirstLeaderTest {
    @Test
    void upTo211AClusterElectsItsFirstLeaderAloneIfItHasAMajorityOfExpectedPeers() {
        assertThat(Findings.of(topology("2.11.17", 3, 0, 2), Code.NW108)).isEmpty();
        assertThat(Findings.valuesOfOnly(topology("2.11.17", 3, 0, 3), Code.NW108))
                .contains("3", "4");
    }

    @Test
    void from212AFullMeshWithGatewayAddressesCannotElectItsFirstLeaderAlone() {
        assertThat(Findings.valuesOfOnly(topology("2.12.0", 6, 0, 2), Code.NW108))
                .contains("6", "2", "8");
        assertThat(Findings.of(withSeedRoutes(topology("2.12.0", 6, 0, 2)), Code.NW108))
                .isEmpty();
    }

    @Test
    void serversWithoutJetStreamCountAsExpectedPeersUntilAllHaveBeenSeen() {
        assertThat(Findings.of(withSeedRoutes(topology("2.11.17", 2, 3, 1)), Code.NW108))
                .isEmpty();
        assertThat(Findings.valuesOfOnly(topology("2.11.17", 2, 3, 1), Code.NW108))
                .contains("5", "1", "4", "2");
    }

    @Test
    void clusterWithoutGatewayAddressesElectsItsFirstLeaderAlone() {
        assertThat(Findings.of(topology("2.12.0", 3, 0, 0), Code.NW108)).isEmpty();
    }

    private static String withSeedRoutes(String topology) {
        return topology.replace("full_mesh", "seeds, seeds_per_site: 4");
    }

    private static String topology(String version, int voters, int others, int addresses) {
        var servers = new StringBuilder();
        for (int i = 0; i < voters + others; i++) {
            servers.append("{ name: s_" + i + ", host: h" + i + ", jetstream: " + (i < voters) + " }, ");
        }
        List<String> urls = IntStream.range(0, addresses)
                .mapToObj(i -> "'nats://other:1/" + i + "'")
                .toList();
        return """
                cluster: { name: C, server_version: %s, routes: { mode: full_mesh } }
                sites: [{ name: a, servers: [%s] }]
                gateway: { clusters: [{ name: C, hosts: [own:1] }, { name: OTHER, hosts: %s, urls: %s }] }
                """.formatted(version, servers, Collections.nCopies(addresses, "other:1"), urls);
    }
}

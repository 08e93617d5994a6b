package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * An empty server expects as many members as it has routes and gateway addresses (2.9 to 2.15). Up to 2.11, more than
 * half of them elect a first leader; from 2.12.0 on, all of them have to vote.
 */
class SeedRoutesTest {
    @Test
    void remedyNamesTheFewestRoutesThatPreventSplitBrain() {
        assertThat(remedyValues("2.11.17", 6, 2)).last().isEqualTo("6");
        assertThat(remedyValues("2.11.17", 5, 2)).last().isEqualTo("4");
        assertThat(remedyValues("2.12.0", 6, 2)).last().isEqualTo("4");
        assertThat(remedyValues("2.12.0", 5, 2)).last().isEqualTo("3");
    }

    @Test
    void splitBrainIsReportedExactlyBelowTheSafeNumberOfRoutes() {
        for (String version : new String[] {"2.11.17", "2.12.0"}) {
            for (int servers = 3; servers <= 9; servers++) {
                for (int seeds = 1; seeds <= servers; seeds++) {
                    int safe = version.equals("2.12.0") ? servers / 2 + 1 : servers - servers % 2;

                    assertThat(Findings.of(topology(version, servers, seeds, ""), Code.NW103))
                            .as("%s, %s servers, %s seeds", version, servers, seeds)
                            .hasSize(Math.max(2, seeds) < safe ? 1 : 0);
                }
            }
        }
    }

    @Test
    void gatewayAddressesCountLikeRoutesTowardsExpectedPeers() {
        String gateway =
                "gateway: { clusters: [{ name: OTHER, hosts: [a:1], urls: [%s] }, { name: C, hosts: [d:1] }] }";

        assertThat(Findings.of(topology("2.14.2", 3, 2, gateway.formatted("nats://a:1, nats://b:1")), Code.NW103))
                .isEmpty();
        assertThat(Findings.valuesOfOnly(topology("2.14.2", 3, 2, gateway.formatted("nats://a:1")), Code.NW103))
                .contains("3", "4");
    }

    private static List<String> remedyValues(String version, int servers, int seeds) {
        return Findings.values(
                Findings.only(topology(version, servers, seeds, ""), Code.NW103).fix());
    }

    private static String topology(String version, int servers, int seeds, String more) {
        var list = new StringBuilder();
        for (int i = 0; i < servers; i++) {
            list.append("{ name: s_" + i + ", host: h" + i + " }, ");
        }
        return """
                cluster: { name: C, server_version: %s, routes: { mode: seeds, seeds_per_site: %d } }
                sites: [{ name: a, servers: [%s] }]
                %s
                """.formatted(version, seeds, list, more);
    }
}

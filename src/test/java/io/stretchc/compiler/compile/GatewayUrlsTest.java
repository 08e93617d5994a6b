package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.GatewayUrls;
import io.stretchc.compiler.resolve.ServerModel;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayUrlsTest {
    private static final String EAST =
            "{ name: east, cluster: EAST, servers: [{ name: e1, host: e1 }, { name: e2, host: e2 }, { name: e3, host: e3 }] }";
    private static final String WEST =
            "{ name: west, cluster: WEST, servers: [{ name: w1, host: w1 }, { name: w2, host: w2 }, { name: w3, host: w3 }] }";
    private static final String BALANCER = "{ name: WEST, hosts: ['10.0.0.2:7222'] }";

    @ParameterizedTest
    @CsvSource({"2.11.17, 10.0.0.2:7222 10.0.0.2:7222/2 10.0.0.2:7222/3", "2.12.15, 10.0.0.2:7222"})
    void addressIsRepeatedUntilNoClusterCanElectALeaderAlone(String version, String urls) {
        assertThat(urlsOfEast(version, EAST + ", " + WEST, BALANCER)).containsExactly(urls.split(" ", -1));
    }

    @Test
    void addressOfAnotherTopologyIsRepeatedToo() {
        assertThat(urlsOfEast("2.11.17", EAST.replace("cluster: EAST, ", ""), BALANCER))
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void derivedAddressesAreListedOnce() {
        assertThat(urlsOfEast("2.11.17", EAST + ", " + WEST, "")).containsExactly("w1:7222", "w2:7222", "w3:7222");
    }

    @Test
    void declaredUrlsAreNotRepeated() {
        String declared = "{ name: WEST, hosts: ['10.0.0.2:7222'], urls: ['nats://10.0.0.2:7222'] }";

        assertThat(urlsOfEast("2.11.17", EAST + ", " + WEST, declared)).hasSize(1);
    }

    private static List<String> urlsOfEast(String version, String sites, String gateways) {
        ClusterModel cluster =
                Topologies.resolve("""
                format: 1
                cluster: { name: C, server_version: %s }
                sites: [%s]
                gateway: { clusters: [%s] }
                accounts: [{ name: SYS, system: true, users: [{ user: sys, password: { env: PW } }] }]
                """.formatted(version, sites, gateways)).backbone();
        ServerModel server = cluster.servers().get(0);
        return new GatewayUrls(cluster, server).of(cluster.gatewaysOf(server).get(0));
    }
}

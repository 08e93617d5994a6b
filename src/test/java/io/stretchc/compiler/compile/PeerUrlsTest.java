package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.ServerName;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PeerUrlsTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster:
              name: WORLD
              routes: { authorization: { user: route, password: { env: ROUTE } } }
            gateway:
              authorization: { user: gw, password: { env: GW } }
              clusters: [{ name: PARTNER, hosts: ["p1:7222"] }]
            defaults: { ports: { cluster: 6222, gateway: 7222 } }
            sites:
              - { name: east, cluster: EAST, servers: [{ name: e1, host: e1 }, { name: e2, host: e2 }] }
              - { name: west, cluster: WEST, servers: [{ name: w1, host: w1 }] }
            """;

    private static final ClusterModel CLUSTER = Topologies.resolve(TOPOLOGY).backbone();

    @Test
    void aServerGetsTheRoutesOfItsClusterAndTheGatewaysOfTheOtherMembers() {
        Map<String, String> passwords = Map.of("ROUTE", "r", "GW", "\"a/b c\"");

        assertThat(derive(CLUSTER, "e2", passwords))
                .containsOnly(
                        entry("ROUTE_ROUTES", "[\"nats://route:r@e1:6222\", \"nats://route:r@e2:6222\"]"),
                        entry("GW_WEST", "[\"nats://gw:a%2Fb%20c@w1:7222\"]"));
        assertThat(derive(CLUSTER, "w1", passwords))
                .containsOnlyKeys("ROUTE_ROUTES", "GW_EAST")
                .containsEntry("ROUTE_ROUTES", "[\"nats://route:r@w1:6222\"]");
    }

    @Test
    void aVariableThatIsSetStaysUnlessItDiffersBetweenClusters() {
        Map<String, String> environment = Map.of("ROUTE", "r", "GW", "g", "ROUTE_ROUTES", "[]", "GW_WEST", "[]");
        ClusterModel single =
                Topologies.resolve(TOPOLOGY.replace("WEST", "EAST")).backbone();

        assertThat(derive(CLUSTER, "e1", environment)).containsOnlyKeys("ROUTE_ROUTES");
        assertThat(derive(single, "e1", environment)).isEmpty();
    }

    @Test
    void nothingIsDerivedFromAMissingOrHashedPassword() {
        assertThat(derive(CLUSTER, "e1", Map.of("GW", "$2a$04$yQu2Uau.sOin1loXvXuVWe")))
                .isEmpty();
    }

    @Test
    void aGatewayGetsTheCredentialsThatTheOtherClusterRequires() {
        ClusterModel cluster = Topologies.resolve(TOPOLOGY.replace(
                        "cluster: WEST,",
                        "cluster: WEST, defaults: { extra: { gateway: { authorization: { user: west } } } },"))
                .backbone();

        assertThat(derive(cluster, "e1", Map.of("GW", "g"))).containsEntry("GW_WEST", "[\"nats://west:g@w1:7222\"]");
    }

    private static Map<String, String> derive(ClusterModel cluster, String server, Map<String, String> environment) {
        return PeerUrls.derive(cluster, cluster.server(new ServerName(server)).orElseThrow(), environment::get);
    }
}

package io.stretchc.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.lab.LoadStreams;
import io.stretchc.binary.Origin;
import io.stretchc.binary.ServerBinary;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.load.StreamSetup;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SuperClusterLabTest {
    private static final String ONE_CLUSTER = """
            format: 1
            cluster: { name: WORLD, server_version: 2.12.15 }
            accounts: [{ name: SYS, system: true }, { name: APP }]
            sites:
              - name: east
                cluster: EAST
                servers:
                  - { name: e1, host: e1.example.com }
                  - { name: e2, host: e2.example.com }
                  - { name: e3, host: e3.example.com }
            """;

    private static final String THREE_CLUSTERS = ONE_CLUSTER + """
              - name: west
                cluster: WEST
                servers:
                  - { name: w1, host: w1.example.com }
                  - { name: w2, host: w2.example.com }
                  - { name: w3, host: w3.example.com }
              - name: south
                cluster: SOUTH
                servers:
                  - { name: s1, host: s1.example.com }
                  - { name: s2, host: s2.example.com, cluster: WEST }
            """;

    private static final String WITH_DECLARED_GATEWAYS = THREE_CLUSTERS + """
            gateway:
              authorization: { user: gateway, password: { env: GW } }
              clusters:
                - { name: WEST, hosts: ["balancer.example.com:7222"] }
                - { name: APAC, hosts: ["apac.example.com:7222"] }
            """;

    private static LabSpec spec(String topology) {
        return new LabSpec(
                new LabName("world"),
                Path.of("world.yaml"),
                Topologies.resolve(topology),
                20_000,
                /* useNamespaces= */ false,
                null,
                server -> new ServerBinary(Path.of("/"), new ServerVersion(2, 12, 15), Origin.PATH),
                new ConfigCompiler(Topologies.templates())::compile,
                new LabSpec.Secrets("p", new LabSpec.UserKey("s", "k")));
    }

    private static LabSpec.Compiled compile(String topology, @Nullable String network) throws LocalServerException {
        return spec(topology).compile(Path.of("/lab"), "p", "k", null, network);
    }

    private static String configurationOf(String server, LabSpec.Compiled lab) {
        return lab.files().stream()
                .filter(file -> file.path().endsWith("/servers/" + server + ".conf"))
                .findFirst()
                .orElseThrow()
                .text();
    }

    private static List<String> select(LabState lab, String name) throws LocalServerException {
        return new ServerSelector(lab)
                .servers(List.of(name)).stream().map(LocalServer::label).toList();
    }

    @Test
    void gatewaysLeadOnlyToTheServersOfTheLab() throws Exception {
        LabSpec.Compiled lab = compile(WITH_DECLARED_GATEWAYS, null);

        assertThat(configurationOf("e1", lab))
                .contains("nats://127.0.0.1:20011", "nats://127.0.0.1:20020")
                .doesNotContain("example.com", "APAC", "$GW");
        assertThat(lab.notes()).contains(LabOmission.EXTERNAL_GATEWAYS.note(), LabOmission.GATEWAY_LOGIN.note());
    }

    @Test
    void clustersInNamespacesKeepTheirGateways() throws Exception {
        LabSpec.Compiled lab = compile(THREE_CLUSTERS, "10.213.0.");

        assertThat(configurationOf("e1", lab)).contains("nats://10.213.0.4:7222", "nats://10.213.0.7:7222");
        assertThat(lab.notes()).isEmpty();
    }

    @Test
    void serversAreSelectedBySiteClusterOrSuperCluster() throws Exception {
        LabState lab = compile(THREE_CLUSTERS, null).state();

        assertThat(select(lab, "south")).containsExactly("s1", "s2");
        assertThat(select(lab, "WEST")).containsExactly("w1", "w2", "w3", "s2");
        assertThat(select(lab, "WORLD")).hasSize(8);
    }

    @Test
    void aServerKeepsItsAddressesWhenItGetsItsFirstGateway() throws Exception {
        LabState before = compile(ONE_CLUSTER, null).state();

        LabState after =
                spec(THREE_CLUSTERS).compileChange(Path.of("/lab"), before).state();

        assertThat(after.servers().get(0).ports()).startsWith(20_000, 20_001).hasSize(3);
        assertThat(Lab.members(after).stream().flatMap(server -> server.ports().stream()))
                .doesNotHaveDuplicates();
    }

    @Test
    void aLoadHasStreamsInEachClusterWithTheReplicasThatItCanHold() {
        List<StreamSetup> streams = new LoadStreams(List.of("r3"), List.of()).in(Topologies.resolve(THREE_CLUSTERS));

        assertThat(streams.stream().map(stream -> stream.name() + " " + stream.cluster() + " " + stream.replicas()))
                .containsExactly("LOAD_R3_EAST EAST 3", "LOAD_R3_WEST WEST 3", "LOAD_R3_SOUTH SOUTH 1");
    }
}

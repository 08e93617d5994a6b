package io.stretchc.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.binary.Origin;
import io.stretchc.binary.ServerBinary;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LabTopologyTest {
    private static final Path STORES = Path.of("/lab/stores");

    static List<Path> topologies() throws IOException {
        try (Stream<Path> all = Files.list(Path.of("topologies"))) {
            return all.sorted().toList();
        }
    }

    private static ResolvedTopology lab(ResolvedTopology topology) throws LocalServerException {
        return LabTopology.of(
                topology, Layout.withPortsFrom(20_000, topology.clusters()), Path.of("/lab"), "UKEY", null);
    }

    @ParameterizedTest
    @MethodSource("topologies")
    void labUsesOnlyLoopbackAddressesAndItsOwnStores(Path file) throws Exception {
        ResolvedTopology topology = Topologies.resolve(Files.readString(file));

        ResolvedTopology lab = lab(topology);

        for (ClusterModel cluster : lab.clusters()) {
            assertThat(cluster.all())
                    .allMatch(s -> s.host().equals("127.0.0.1") && s.listen().equals("127.0.0.1") && !s.advertise())
                    .allMatch(s -> s.storeDir().startsWith(STORES.toString()))
                    .allMatch(s -> s.ports().client() >= 20_000);
            assertThat(cluster.routes()).allMatch(r -> r.host().equals("127.0.0.1") && r.port() >= 20_000);
            assertThat(cluster.remotes().stream().flatMap(r -> r.addresses().stream()))
                    .allMatch(a -> a.host().equals("127.0.0.1") && a.port() >= 20_000);
            assertThat(cluster.gateway() != null).isEqualTo(cluster.isSuperCluster());
            assertThat(cluster.all()
                            .flatMap(s -> cluster.gatewaysOf(s).stream())
                            .flatMap(g -> g.hosts().stream()))
                    .allMatch(address -> address.startsWith("127.0.0.1:20"));
            assertThat(cluster.tls()).isEqualTo(Tls.NONE);
        }
        assertThat(new ConfigCompiler(Topologies.templates())
                        .compile(lab).stream().map(ConfigFile::text))
                .noneMatch(t -> t.contains("0.0.0.0") || t.contains("cert_file"));
    }

    @Test
    void replacementKeepsItsPortsAndStoreWhenDeclaredAsAServer() throws Exception {
        ResolvedTopology before = Topologies.resolve(Topologies.STRETCH);
        ResolvedTopology after =
                Topologies.resolve(Topologies.STRETCH.replace("name: us_1,", "name: us_1, generation: 1,"));
        var plan = new LabSpec(
                new LabName("l"),
                Path.of("t.yaml"),
                before,
                20_000,
                false,
                null,
                s -> new ServerBinary(Path.of("/"), new ServerVersion(2, 10, 27), Origin.PATH),
                t -> List.of(),
                new LabSpec.Secrets("p", new LabSpec.UserKey("s", "k")));

        LabState state = plan.compile(Path.of("/lab"), "p", "k", null, null).state();
        ResolvedTopology changed =
                LabTopology.of(after, Layout.afterChange(state, after.clusters()), Path.of("/lab"), "k", null);

        LocalServer replaced = named(state, "us_1");
        LocalServer replacement = named(state, "us_1.1");
        assertThat(replacement.ports()).isEqualTo(replaced.ports());
        assertThat(changed.backbone().server(new ServerName("us_1.1"))).hasValueSatisfying(s -> {
            assertThat(s.ports().client()).isEqualTo(replacement.client());
            assertThat(s.storeDir())
                    .isEqualTo(replacement.store().toString())
                    .isNotEqualTo(replaced.store().toString());
        });
    }

    private static LocalServer named(LabState state, String name) {
        return state.servers().stream()
                .filter(s -> s.name().text().equals(name) && s.role() != Role.STAND_IN)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void gatewayIsKeptOnlyIfItLeadsToThisMachine() throws Exception {
        String gateway = "gateway: { clusters: [{ name: APAC, hosts: [\"127.0.0.1:7222\"] }] }\n";
        ResolvedTopology here = Topologies.resolve(Topologies.STRETCH + gateway);
        ResolvedTopology elsewhere =
                Topologies.resolve(Topologies.STRETCH + gateway.replace("127.0.0.1", "gw.apac.example"));

        assertThat(lab(here).backbone().gateway()).isEqualTo(here.backbone().gateway());
        assertThat(lab(elsewhere).backbone().gateway()).isNull();
        assertThat(LabTopology.findOmissions(here, Networking.LOOPBACK, null))
                .doesNotContain(LabOmission.GATEWAYS_IN_NAMESPACES, LabOmission.REMOTE_GATEWAYS);
        assertThat(LabTopology.findOmissions(here, Networking.NAMESPACES, null))
                .contains(LabOmission.GATEWAYS_IN_NAMESPACES);
        assertThat(LabTopology.findOmissions(elsewhere, Networking.LOOPBACK, null))
                .contains(LabOmission.REMOTE_GATEWAYS);
    }

    @Test
    void mqttIsOmittedWithANote() throws Exception {
        ResolvedTopology topology = Topologies.resolve(
                Topologies.STRETCH.replace("defaults:\n", "defaults:\n  extra: { mqtt: { port: 1883 } }\n"));

        assertThat(LabTopology.findOmissions(topology, Networking.LOOPBACK, null))
                .contains(LabOmission.MQTT);
        assertThat(new ConfigCompiler(Topologies.templates())
                        .compile(lab(topology)).stream().map(ConfigFile::text))
                .noneMatch(t -> t.contains("mqtt"));
    }

    @ParameterizedTest
    @MethodSource("topologies")
    void labKeepsNamesTagsLimitsAndRoutes(Path file) throws Exception {
        ResolvedTopology topology = Topologies.resolve(Files.readString(file));

        ResolvedTopology lab = lab(topology);

        assertThat(lab.source()).isEqualTo(topology.source());
        for (int i = 0; i < topology.clusters().size(); i++) {
            ClusterModel before = topology.clusters().get(i);
            ClusterModel after = lab.clusters().get(i);
            assertThat(after.all()
                            .map(s -> s.name() + " " + s.role() + " " + s.site() + " " + s.tags() + " " + s.limits()
                                    + " " + s.syncInterval()))
                    .containsExactlyElementsOf(before.all()
                            .map(s -> s.name() + " " + s.role() + " " + s.site() + " " + s.tags() + " " + s.limits()
                                    + " " + s.syncInterval())
                            .toList());
            // Replacements and stand-ins add no routes, because they have the addresses of servers.
            assertThat(after.routes())
                    .hasSameSizeAs(before.routes())
                    .isSubsetOf(after.servers().stream()
                            .map(ServerModel::routeAddress)
                            .toList());
            assertThat(after.domain()).isEqualTo(before.domain());
            assertThat(after.uniqueTag()).isEqualTo(before.uniqueTag());
            assertThat(after.access().accounts().stream().filter(a -> a.system()))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @MethodSource("topologies")
    void everyAccountHasALabUserAndNoFileHasAPlainPassword(Path file) throws Exception {
        ResolvedTopology lab = lab(Topologies.resolve(Files.readString(file)));

        for (ClusterModel cluster : lab.clusters()) {
            assertThat(cluster.access().accounts())
                    .allMatch(a -> a.users().stream().anyMatch(u -> ("stretchc-lab-" + a.name()).equals(u.user())));
        }
        new ConfigCompiler(Topologies.templates())
                .compile(lab).stream()
                        .flatMap(f -> f.text().lines())
                        .filter(l -> l.strip().startsWith("password:"))
                        .forEach(l -> assertThat(l.strip())
                                .matches("password: (\\$STRETCHC_LAB_PASSWORD|\"\\$2a\\$[^\"]+\")"));
    }
}

package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImportSuperClusterTest {
    private static final int AMBIGUOUS = 2;
    private static final int DIFFERENT = 3;
    private static final String TO_A = "gateways: [{ name: a, urls: [nats://a1:7222, nats://a2:7222] }]";
    private static final String TO_B = "gateways: [{ name: b, urls: [nats://b1:7222, nats://b2:7222] }]";

    private final ImportRig rig;

    ImportSuperClusterTest(@TempDir Path directory) {
        rig = new ImportRig(directory);
    }

    private void writeCluster(String cluster, String gateway, String other) throws IOException {
        for (String server : List.of(cluster + 1, cluster + 2)) {
            rig.write(server + ".conf", """
                    server_name: %2$s
                    jetstream { store_dir: /data }
                    cluster { name: %1$s, port: 6222, routes: [nats://%1$s1:6222, nats://%1$s2:6222] }
                    gateway { name: %1$s, port: 7222, %3$s }
                    %4$s
                    """.formatted(cluster, server, gateway, other));
        }
    }

    @Test
    void connectedClustersBecomeOneTopologyWithDerivedGateways() throws Exception {
        writeCluster("a", TO_B, "");
        writeCluster("b", TO_A, "");
        rig.write("a.json", "{\"name\":\"A\",\"subjects\":[\"a\"],\"placement\":{\"cluster\":\"a\"}}");
        rig.write(
                "b.json",
                "{\"config\":{\"name\":\"B\",\"subjects\":[\"b\"],\"retention\":\"limits\"},\"state\":{},\"cluster\":{\"name\":\"b\"}}");

        ResolvedTopology topology = rig.importEquivalent();

        Topology source = topology.source();
        assertThat(topology.backbone().clusterNames()).containsExactly("a", "b");
        assertThat(source.gateway()).isNull();
        assertThat(source.streams())
                .extracting(source::placementCluster)
                .containsExactly(Optional.of("a"), Optional.of("b"));
        assertThat(rig.run("diff", rig.path("in"), rig.path(ImportRig.TOPOLOGY), "--exit-code")
                        .code())
                .isZero();
    }

    @Test
    void optionSelectsOneOfTheConnectedClusters() throws Exception {
        writeCluster("a", TO_B, "");
        writeCluster("b", TO_A, "");

        ClusterModel cluster = rig.importEquivalent("--cluster", "b").backbone();

        assertThat(cluster.clusterNames()).containsExactly("b");
        assertThat(cluster.externalGateways())
                .extracting(GatewaySpec.Remote::name)
                .containsExactly("a");
    }

    @Test
    void clusterThatNoGatewayConnectsIsAnAmbiguity() throws Exception {
        writeCluster("a", TO_B, "");
        writeCluster("b", TO_A, "");
        writeCluster("c", "gateways: [{ name: d, url: nats://d1:7222 }]", "");

        assertThat(rig.runImport().code()).isEqualTo(AMBIGUOUS);
    }

    @Test
    void serversOfOneSiteKeepTheirClusters() throws Exception {
        writeCluster("a", TO_B, "server_tags: [dc:paris]");
        writeCluster("b", TO_A, "server_tags: [dc:madrid]");
        rig.write("b2.conf", rig.read("in/b2.conf").replace("madrid", "paris"));

        assertThat(rig.importEquivalent().backbone().servers())
                .extracting(server -> server.name() + " " + server.site() + " " + server.cluster())
                .containsExactly("a1 paris a", "a2 paris a", "b2 paris b", "b1 madrid b");
    }

    /** Each value has the gateways of cluster {@code a}, and those of {@code b}. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "gateways: [{ name: b, urls: [nats://b2:7222, nats://b1:7222] }] | gateways: [{ name: a, urls: [nats://lb:443] }]",
                "gateways: [{ name: b, urls: [nats://b1:7222] }] | gateways: []",
                "gateways: [{ name: a, urls: [nats://a1:7222] }, { name: b, urls: [tls://b1:7222] }]"
                        + " | gateways: [{ name: a, urls: [nats://a1:7222] }, { name: b, urls: [tls://b1:7222] }]",
                "gateways: [{ name: b, urls: [nats://b1:7222] }, { name: x, urls: [nats://x1:7222] }]"
                        + " | gateways: [{ name: x, urls: [nats://x2:7222] }]",
                "authorization { user: a, password: hiddenA }, gateways: [{ name: b, urls: [nats://b:hiddenB@b1:7222, tls://b:hiddenB@b2:7222] }]"
                        + " | authorization { user: b, password: hiddenB }, gateways: [{ name: a, urls: [nats://a:hiddenA@a1:7222] }]",
                "authorization { user: g, password: hidden }, gateways: [{ name: b, urls: [nats://b1:7222, nats://b2:7222] }]"
                        + " | authorization { user: g, password: hidden }, gateways: [{ name: a, urls: [nats://g:hidden@a1:7222, nats://a2:7222] }]",
                "gateways: [{ name: b, urls: [nats://b:hidden@b1:7222] }]"
                        + " | authorization { user: b, password: hidden }, gateways: [{ name: a, urls: [nats://a1:7222] }]",
                "authorization { user: g, password: $GW }, gateways: [{ name: b, urls: $GW_B }, { name: x, urls: $GW_X }]"
                        + " | authorization { user: g, password: $GW }, gateways: [{ name: a, urls: [nats://g:hidden@a1:7222] }]",
                "gateways: [{ name: b, urls: $OTHERS }] | gateways: [{ name: a, urls: [$FIRST, nats://a2:7222] }]"
            })
    void gatewaysAreCompiledExactlyAsTheServersHaveThem(String gateways) throws Exception {
        String[] byCluster = gateways.split(" \\| ", -1);
        writeCluster("a", byCluster[0], "");
        writeCluster("b", byCluster[1], "");

        rig.importEquivalent();

        assertThat(rig.read(ImportRig.TOPOLOGY)).doesNotContain("hidden");
        assertThat(rig.directory().resolve("secrets")).isDirectoryNotContaining("glob:**.env");
        for (String server : List.of("a2", "b2")) {
            ConfBlock before = ConfReader.standalone()
                    .read("", rig.read("in/" + server + ".conf"))
                    .block("gateway");
            ConfBlock after = rig.compiled(server).block("gateway");
            assertThat(List.<Object>copyOf(after.list("gateways")))
                    .containsExactlyInAnyOrderElementsOf(before.list("gateways"));
            assertThat(after.get("authorization")).isEqualTo(before.get("authorization"));
        }
    }

    @Test
    void serverWithAnotherOrderOfUrlsThanItsClusterIsReported() throws Exception {
        writeCluster("a", TO_B, "");
        writeCluster("b", TO_A, "");
        rig.write("a2.conf", rig.read("in/a2.conf").replace("b1:7222, nats://b2", "b2:7222, nats://b1"));

        ImportRig.Result result = rig.runImport();

        assertThat(result.code()).isEqualTo(DIFFERENT);
        assertThat(result.messages()).contains("a2.conf:4", "gateway.gateways.b.urls");
    }

    @Test
    void changeNeedsARestartIfTheTopologyListsUrlsInAnotherOrder() throws Exception {
        writeCluster("a", TO_B, "");
        writeCluster("b", TO_A, "");
        rig.importEquivalent();
        writeCluster("a", TO_B, "debug: true");
        String[] diff = {"diff", rig.path("in"), rig.path(ImportRig.TOPOLOGY)};
        assertThat(rig.run(diff).messages()).contains("debug").doesNotContain("gateway.gateways");

        writeCluster("a", "gateways: [{ name: b, urls: [nats://b2:7222, nats://b1:7222] }]", "debug: true");

        assertThat(rig.run(diff).messages()).contains("gateway.gateways.b.urls", "restart");
    }

    @Test
    void accountsThatDifferBetweenClustersAreReported() throws Exception {
        writeCluster("a", TO_B, "accounts { APP { users: [{ user: app, password: hiddenA }] } }");
        writeCluster(
                "b",
                TO_A,
                "accounts { APP { users: [{ user: app, password: hiddenB }] }, NEW { jetstream: enabled } }");

        ImportRig.Result result = rig.runImport();

        assertThat(result.code()).isEqualTo(DIFFERENT);
        assertThat(List.of(result.messages(), rig.read(ImportRig.TOPOLOGY)))
                .allSatisfy(text -> assertThat(text)
                        .contains("cluster `a`: accounts.NEW", "cluster `b`: accounts.APP.users.app.password")
                        .doesNotContain("hidden", "equivalent"));
        assertThat(rig.compiled("a1").block("accounts")).containsOnlyKeys("APP", "NEW");
    }

    @Test
    void certificatesThatAreNamedAfterTheirClusterAreKept() throws Exception {
        writeCluster(
                "east",
                "gateways: [{ name: west, url: nats://west1:7222 }]",
                "tls { cert_file: east.crt, key_file: east.key }");
        writeCluster("west", "gateways: []", "tls { cert_file: west.crt, key_file: west.key }");

        rig.importEquivalent();

        assertThat(rig.compiled("west1").block("tls")).containsEntry("cert_file", "west.crt");
    }

    @Test
    void eachClusterGetsItsOwnRoutesWithCredentials() throws Exception {
        writeCluster("a", TO_B, "");
        writeCluster("b", TO_A, "");
        for (String server : List.of("a1", "a2", "b1", "b2")) {
            rig.write(
                    server + ".conf",
                    rig.read("in/" + server + ".conf")
                            .replace("port: 6222,", "port: 6222, authorization { user: r, password: hidden },")
                            .replaceAll("//(\\w+:6222)", "//r:hidden@$1"));
        }

        rig.importEquivalent();

        assertThat(rig.compiled("b1").block("cluster").get("routes"))
                .isEqualTo(List.of("nats://r:hidden@b1:6222", "nats://r:hidden@b2:6222"));
    }

    @Test
    void composeServicesWithOnlyGatewaysGetNoRoutePort() throws Exception {
        rig.write("a.conf", "gateway { name: a, port: 7222, gateways: [{ name: b, url: nats://two:7222 }] }");
        rig.write("b.conf", "gateway { name: b, port: 7222, gateways: [{ name: a, url: nats://one:7222 }] }");
        rig.write("compose.yaml", """
                services:
                  one: { image: "nats:2.12", command: -c /n.conf --name first, volumes: ["./a.conf:/n.conf"] }
                  two: { image: "nats:2.12", command: -c /n.conf --name second, volumes: ["./b.conf:/n.conf"] }
                """);

        assertThat(rig.importEquivalent().backbone().servers())
                .extracting(ServerModel::host)
                .containsExactly("one", "two");
        assertThat(rig.compiled("first")).doesNotContainKey("cluster");
    }

    @Test
    void helmReleasesWithTheSamePodAddressesKeepTheirOwnVariables() throws Exception {
        var files = new ArrayList<String>();
        for (String cluster : List.of("a", "b")) {
            files.add(rig.write(cluster + ".yaml", """
                    config:
                      serverNamePrefix: %1$s-
                      jetstream: { enabled: true }
                      cluster: { enabled: true, merge: { name: %1$s }, routeURLs: { user: r, password: hidden-%1$s } }
                      gateway:
                        enabled: true
                        merge:
                          name: %1$s
                          gateways: [{ name: a, url: "nats://a.example:7222" }, { name: b, url: "nats://b.example:7222" }]
                    """.formatted(cluster)).toString());
        }

        ResolvedTopology topology = rig.importEquivalent(files.get(0), files.get(1), "--helm-release", "nats");

        assertThat(topology.backbone().serversOfCluster("b")).hasSize(3);
        assertThat(rig.read("secrets/variables-b.env"))
                .contains("r:hidden-b@nats-0.")
                .doesNotContain("hidden-a");
    }

    @Test
    void manifestsOfEachClusterAreRead() throws Exception {
        for (String cluster : List.of("a", "b")) {
            rig.write(cluster + ".yaml", """
                    apiVersion: v1
                    kind: ConfigMap
                    metadata: { name: %1$s }
                    data:
                      nats.conf: |
                        server_name: $POD
                        cluster { name: %1$s, port: 6222, routes: ["nats://%1$s-0.%1$s:6222", "nats://%1$s-1.%1$s:6222"] }
                        gateway { name: %1$s, port: 7222, gateways: [{ name: a, url: "nats://a:7222" }, { name: b, url: "nats://b:7222" }] }
                    ---
                    apiVersion: apps/v1
                    kind: StatefulSet
                    metadata: { name: %1$s }
                    spec:
                      serviceName: %1$s
                      replicas: 2
                      template:
                        spec:
                          volumes: [{ name: conf, configMap: { name: %1$s } }]
                          containers:
                            - name: nats
                              image: nats:2.12.15
                              args: [-c, /etc/nats/nats.conf]
                              env: [{ name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
                              volumeMounts: [{ name: conf, mountPath: /etc/nats }]
                    """.formatted(cluster));
        }

        assertThat(rig.importEquivalent().backbone().servers())
                .extracting(ServerModel::host)
                .containsExactly("a-0.a", "a-1.a", "b-0.b", "b-1.b");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{ name: b, hosts: [\"b:1\"], listed_by: [c] } | TP105",
                "{ name: b, hosts: [\"b:1\"] }, { name: b, hosts: [\"b:2\"], listed_by: [a] } | TP110",
                "{ name: b, hosts: [] } | NW104",
                "{ name: b, hosts: [], urls: [b] } | NW104",
                "{ name: b, hosts: [], urls: { name: B } } | NW104"
            })
    void invalidGatewayEntryIsAnError(String entries, Code code) {
        String topology = """
                format: 1
                cluster: { name: S, server_version: 2.12.15 }
                sites: [{ name: a, cluster: a, servers: [{ name: a1, host: a1 }] }, { name: b, cluster: b, servers: [{ name: b1, host: b1 }] }]
                gateway: { clusters: [%s] }
                """.formatted(entries);

        assertThat(Topologies.check(topology)).extracting(Diagnostic::code).contains(code);
    }
}

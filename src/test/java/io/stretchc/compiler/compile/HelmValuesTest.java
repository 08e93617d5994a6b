package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Resources;
import io.stretchc.change.diff.ConfComparison;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.TopologyImporter;
import io.stretchc.importer.deployment.DeployedServer;
import io.stretchc.importer.deployment.Deployments;
import io.stretchc.importer.deployment.InputFiles;
import io.stretchc.importer.deployment.ReadContext;
import io.stretchc.importer.deployment.ReleaseNaming;
import io.stretchc.language.topology.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HelmValuesTest {
    private static final String EVERYTHING = """
            format: 1
            cluster: { name: SHOP, server_version: 2.12.15 }
            defaults:
              store_dir: /data
              advertise: true
              ports: { monitor: 8222, leaf: 7422, gateway: 7222, websocket: 8080, mqtt: 1883 }
              extra:
                max_subscriptions: 1000000
                cluster: { authorization: { user: route, password: { env: ROUTE_PASSWORD } } }
            tls:
              client: { cert_file: /certs/c/tls.crt, key_file: /certs/c/tls.key, ca_file: /certs/c/ca.crt }
              cluster: { cert_file: /certs/r/tls.crt, key_file: /certs/r/tls.key }
              websocket: { cert_file: /certs/c/tls.crt, key_file: /certs/c/tls.key }
            gateway: { clusters: [{ name: OTHER, hosts: ["gw.example:7222"] }] }
            sites:
              - name: paris
                dc: paris
                servers:
                  - { name: paris-0, host: paris-0.example, tags: ["ha:1", ssd], limits: { max_payload: 2MB } }
                  - { name: paris-1, host: paris-1.example, tags: ["ha:2"], limits: { max_payload: 8MB } }
                  - { name: paris-2, host: paris-2.example, limits: { max_payload: 8MB } }
              - { name: rome, servers: [{ name: rome-0, host: rome-0.example, listen: "::", store_dir: "/data/{server}" }] }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
              - { name: SHOP, users: [{ user: shop, password: { env: SHOP_PASSWORD } }] }
            """;

    private static final String OPERATOR_MODE = """
            format: 1
            cluster: { name: OPS, server_version: 2.12.15 }
            defaults: { store_dir: /data, limits: { max_file_store: 10GB, max_memory_store: 1GB } }
            sites: [{ name: a, servers: [{ name: a-0, host: a-0.example }, { name: a-1, host: a-1.example }] }]
            operator: { include: operator.conf }
            """;

    private static final String DIFFERENT_PODS = """
            format: 1
            cluster: { name: C, server_version: 2.12.15 }
            defaults: { store_dir: /data, ports: { leaf: 7422 }, limits: { max_file_store: 1GB, max_memory_store: 1GB } }
            sites:
              - name: a
                servers:
                  - { name: a-0, host: 10.0.0.10, listen: 10.0.0.10 }
                  - { name: a-1, host: 10.0.0.11, listen: 10.0.0.11, limits: { max_file_store: 2GB } }
                  - { name: a-2, host: 10.0.0.12, limits: { max_memory_store: 2GB } }
              - { name: b, servers: [{ name: b-0, host: b-0.example, listen: b-0.example }] }
            """;

    private static final String SUPER_CLUSTER = """
            format: 1
            cluster:
              name: WORLD
              server_version: 2.12.15
              routes: { authorization: { user: route, password: { env: ROUTE } } }
            gateway:
              authorization: { user: gateway, password: { env: GW } }
              clusters: [{ name: B, hosts: ["b.example:7222"] }]
            defaults: { store_dir: /data, advertise: true }
            tls: { gateway: { cert_file: /certs/g/tls.crt, key_file: /certs/g/tls.key } }
            sites:
              - { name: a, cluster: A, servers: [{ name: a-0, host: a-0.example }, { name: a-1, host: a-1.example }] }
              - name: b
                cluster: B
                defaults: { extra: { gateway: { advertise: "b.example:7222" } } }
                servers: [{ name: b-0, host: b-0.example }, { name: b-1, host: b-1.example }]
            accounts: [{ name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }]
            """;

    /** The chart adds two settings for stopping servers; all others must be as compiled. */
    @ParameterizedTest
    @ValueSource(strings = {EVERYTHING, OPERATOR_MODE, DIFFERENT_PODS, SUPER_CLUSTER})
    void chartRendersTheCompiledConfigurationsFromTheValues(String text) throws Exception {
        ResolvedTopology topology = Topologies.resolve(text);
        var compiler = new ConfigCompiler(Topologies.templates());
        HelmValues.Values values = HelmValues.of(topology.backbone(), compiler);
        List<ServerConf> pods = new ArrayList<>();
        for (ConfigFile file : values.files()) {
            pods.addAll(pods(file.text(), ""));
        }

        assertThat(values.obstacles()).isEmpty();
        assertThat(new ConfComparison(compiler, Resources.reloads(), variable -> null).servers(pods, topology))
                .hasSameSizeAs(topology.backbone().servers())
                .allSatisfy(s -> assertThat(s.settings())
                        .extracting(c -> c.change().name())
                        .containsExactly("lame_duck_duration", "pid_file"));
    }

    @Test
    void podsOfOneReleaseCannotHaveDifferentPortsOrVolumes() {
        String text =
                DIFFERENT_PODS.replace("listen: 10.0.0.10", "store_dir: /mnt, ports: { client: 4223, cluster: 6223 }");

        HelmValues.Values values = values(text);

        assertThat(values.files()).isEmpty();
        assertThat(values.obstacles())
                .singleElement()
                .asString()
                .contains("`port`", "`cluster.port`", "`jetstream.store_dir`");
    }

    @Test
    void eachClusterHasItsOwnSecretsAndListsOfUrls() {
        assertThat(values(SUPER_CLUSTER).files().get(0).text())
                .contains(
                        "`a-variables`",
                        "a-gateway-tls",
                        "ROUTE_ROUTES='[nats://USER:PASSWORD@a-0.example:6222, nats://USER:PASSWORD@a-1.example:6222]'",
                        "GW_B='[nats://USER:PASSWORD@b.example:7222]'");
    }

    @Test
    void podsOfOneReleaseCannotBeInDifferentClusters() {
        HelmValues.Values values = values(SUPER_CLUSTER.replace("name: a-1,", "name: a-1, cluster: B,"));

        assertThat(values.files()).isEmpty();
        assertThat(values.obstacles().get(0)).contains("`a-1`", "`b-a-0`");
    }

    @Test
    void theStorageLimitDoesNotSizeTheVolume() {
        String text = values(OPERATOR_MODE).files().get(0).text();

        assertThat(text).contains("maxSize: \"10737418240\"").doesNotContain("pvc:");
    }

    private static HelmValues.Values values(String topology) {
        return HelmValues.of(Topologies.resolve(topology).backbone(), new ConfigCompiler(Topologies.templates()));
    }

    @Test
    void importedHelmValuesCompileToTheSameSettings() throws Exception {
        String values = """
                container: { env: { TOKEN: { valueFrom: { secretKeyRef: { name: t, key: t } } } } }
                config:
                  cluster: { enabled: true, replicas: 3, routeURLs: { user: r, password: "123" }, merge: { pool_size: 5 } }
                  jetstream: { enabled: true, fileStore: { pvc: { size: 20Gi } }, memoryStore: { enabled: true, maxSize: 2Gi } }
                  leafnodes: { enabled: true }
                  websocket: { enabled: true, port: 9222 }
                  merge:
                    max_payload: << 8MB >>
                    accounts:
                      SYS: { users: [{ user: sys, password: "<< $TOKEN >>" }] }
                      APP: { jetstream: true, users: [{ user: app, password: "5M" }] }
                    system_account: SYS
                """;
        List<ServerConf> before = pods(values, "shop-nats");
        ServerVersion version = ServerVersion.parse("2.12.15").orElseThrow();

        String text = TopologyImporter.importCluster(before, version, List.of()).text();

        ResolvedTopology topology = Topologies.resolve(text);
        var compiler = new ConfigCompiler(Topologies.templates());
        HelmValues.Values made = HelmValues.of(topology.backbone(), compiler);
        assertThat(made.obstacles()).isEmpty();
        assertThat(pods(made.files().get(0).text(), "")).hasSize(3);
        assertThat(new ConfComparison(compiler, Resources.reloads(), variable -> null)
                        .servers(pods(made.files().get(0).text(), ""), topology))
                .allSatisfy(s -> assertThat(s.settings()).as(text).isEmpty());
        assertThat(new ConfComparison(compiler, Resources.reloads(), variable -> null).servers(before, topology))
                .allSatisfy(s -> assertThat(s.settings()).as(text).isEmpty());
    }

    private static List<ServerConf> pods(String values, String release) throws ConfException {
        var context = new ReadContext(InputFiles.NONE, variable -> null);
        var deployments = new Deployments(context, new ReleaseNaming(release, null, null));
        deployments.add("values.yaml", values, Deployments.Origin.NAMED_BY_USER);
        var pods = new ArrayList<ServerConf>();
        for (DeployedServer pod : deployments.findServers()) {
            pods.add(ServerConf.of(pod, pod.createReader(context).read("nats.conf", pod.configurationText())));
        }
        assertThat(context.unverified()).isEmpty();
        return pods;
    }
}

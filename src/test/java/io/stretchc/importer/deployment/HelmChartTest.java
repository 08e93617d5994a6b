package io.stretchc.importer.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.importer.ServerConf;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HelmChartTest {
    private static final Path RENDERED = Path.of("src/test/resources/helm");
    private static final String VALUES = "values.yaml";
    private static final String CLUSTER = "config: { cluster: { enabled: true, replicas: 1 } }\n";
    private final DeploymentFixture files = new DeploymentFixture();

    @Test
    void configurationEqualsTheOneThatHelmRendered() throws Exception {
        for (String name : List.of("base.yaml", "override.yaml")) {
            files.write(name, Files.readString(RENDERED.resolve(name)));
        }

        assertThat(files.deploy("base.yaml", "override.yaml"))
                .hasSize(2)
                .extracting(DeployedServer::configurationText)
                .containsOnly(Files.readString(RENDERED.resolve("nats.conf")));
        assertThat(files.unverified()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            nameOverride: bus                                                              | r-bus-0
            statefulSet: { name: set }                                                     | set-0
            config: { serverNamePrefix: eu- }                                              | eu-r-nats-0
            container: { env: { SERVER_NAME: x-$(POD_NAME) } }                             | x-r-nats-0
            container: { patch: [{ op: replace, path: /env/1/value, value: own }] }        | own
            container: { merge: { args: [-c, /etc/nats-config/nats.conf, -n, flag] } }     | flag
            container: { patch: [{ op: remove, path: /lifecycle }] }                       | r-nats-0
            statefulSet: { merge: { spec: { ordinals: { start: 5 } } } }                   | r-nats-5
            configMap: { merge: { data: { nats.conf: "server_name: text" } } }             | text
            natsBox: { name: { $tplYaml: "{{ now }}" } }                                   | r-nats-0
            """)
    void laterFileChangesTheNameOfTheServer(String override, String name) throws Exception {
        files.write(VALUES, CLUSTER);
        files.write("more.yaml", override);

        assertThat(files.servers(VALUES, "more.yaml"))
                .extracting(ServerConf::name)
                .containsExactly(name);
        assertThat(files.unverified()).isEmpty();
    }

    @Test
    void filesThatNameDifferentPodsAreSeparateReleasesAndShareTheOthers() throws Exception {
        files.write(VALUES, CLUSTER);
        files.write("east.yaml", "fullnameOverride: east");
        files.write("west.yaml", "fullnameOverride: west");

        assertThat(files.servers(VALUES, "east.yaml", "west.yaml"))
                .extracting(ServerConf::cluster)
                .containsExactly("east", "west");
    }

    @Test
    void parentChartSuppliesItsOwnValuesAndTheAlias() throws Exception {
        files.write("Chart.yaml", "dependencies: [{ name: nats, alias: bus }]");
        files.write(VALUES, "bus:\n  " + CLUSTER);
        files.write("prod.yaml", "bus: { config: { cluster: { replicas: 2 } } }");

        assertThat(files.servers("prod.yaml")).extracting(ServerConf::name).containsExactly("r-bus-0", "r-bus-1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kind: HelmRelease\nspec: { releaseName: shop, values: { config: { nats: {} } } }",
                "kind: Application\nspec: { source: { helm: { releaseName: shop, values: 'config: { nats: {} }' } } }",
                "kind: HelmChart\nmetadata: { name: shop }\nspec: { valuesContent: 'config: { nats: {} }' }"
            })
    void resourceStatesTheNameOfItsRelease(String resource) throws Exception {
        files.write(VALUES, "apiVersion: v1\n" + resource);

        assertThat(files.servers(VALUES)).extracting(ServerConf::name).containsExactly("shop-nats-0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            config: { merge: { debug: { $tplYaml: "{{ gt 1 2 }}" } } }                       | config.merge.debug
            config: { merge: { pid_file: null } }                                            | null
            config: { patch: [{ op: remove, path: /absent }] }                               | /absent
            config: { cluster: { enabled: true, routeURLs: { useFQDN: true } } }             | namespace
            config: { serverNamePrefix: 1 }                                                  | serverNamePrefix
            nats: { enabled: false, config: { nats: {} } }                                   | enabled
            { apiVersion: v1, kind: HelmRelease, spec: { valuesFrom: [a], values: { natsBox: {} } } } | valuesFrom
            """)
    void whatCannotBeDeterminedIsReported(String values, String cause) throws Exception {
        files.write(VALUES, values);

        files.servers(VALUES);

        assertThat(files.unverified()).anyMatch(problem -> problem.contains(cause));
    }

    @Test
    void copyOfTheChartSuppliesItsOwnValues() throws Exception {
        files.write("Chart.yaml", "name: nats");
        files.write("files/config/config.yaml", "");
        files.write(VALUES, CLUSTER);
        files.write("prod.yaml", "config: { cluster: { replicas: 2 } }");

        assertThat(files.servers("prod.yaml")).hasSize(2);
        assertThat(files.unverified()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name: shop                                                            | in this directory
            dependencies: [{ name: nats, version: 0.19.17 }]                      | 0.19.17
            dependencies: [{ name: nats, repository: "oci://hub/bitnamicharts" }] | Bitnami
            dependencies: [{ name: app, alias: nats }]                            | `app`
            """)
    void valuesOfAnotherLocalChartAreReported(String chart, String cause) throws Exception {
        files.write("Chart.yaml", chart);
        files.write(VALUES, "nats:\n  " + CLUSTER);

        files.servers(VALUES);

        assertThat(files.unverified()).singleElement().asString().contains(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { chart: { spec: { chart: shop } }, values: { natsBox: {} } }                         | `shop`
            { chart: { spec: { chart: nats, version: 0.19.x } }, values: { natsBox: {} } }        | 0.19.x
            { source: { path: charts/nats, helm: { valuesObject: { natsBox: {} } } } }            | directory
            { values: { bus: { natsBox: {} } } }                                                  | parent chart
            { chart: nats/nats, valuesSecrets: [a], values: { natsBox: {} } }                     | valuesSecrets
            """)
    void resourceThatMayInstallAnotherChartOrOtherValuesIsReported(String spec, String cause) throws Exception {
        files.write(VALUES, "apiVersion: v1\nkind: Any\nspec: " + spec);

        files.servers(VALUES);

        assertThat(files.unverified()).singleElement().asString().contains(cause);
    }

    @Test
    void helmfileIsReported() throws Exception {
        files.write(VALUES, "releases: [{ name: shop, values: [other.yaml, { natsBox: {} }] }]");

        files.servers(VALUES);

        assertThat(files.unverified()).singleElement().asString().contains("helmfile");
    }
}

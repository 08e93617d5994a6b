package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.Topologies;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

class DriverHelmValuesTest {
    private static String example() throws IOException {
        return Files.readString(Path.of("src/docs/examples/kubernetes.yaml"));
    }

    private static List<ConfigFile> valuesOf(String topology) {
        ResolvedTopology resolved = MirroredTopology.of(Topologies.read(topology))
                .map(MirroredTopology::resolveBoth)
                .orElseGet(() -> Topologies.resolve(topology));
        return resolved.clusters().stream()
                .filter(cluster -> DriverHelmValues.areUsedBy(resolved, cluster))
                .flatMap(cluster -> DriverHelmValues.of(resolved, cluster).stream())
                .toList();
    }

    @Test
    void eachReleaseRestartsOnlyOnDeleteAndKeepsTheSizeOfItsVolume() throws IOException {
        List<ConfigFile> values = valuesOf(example());

        assertThat(values).extracting(ConfigFile::path).containsExactly("PROD/helm/east.yaml", "PROD/helm/west.yaml");
        assertThat(values.get(0).text())
                .contains("type: OnDelete, rollingUpdate: null", "replicas: 3", "prod-east-servers")
                .doesNotContain("pvc");
    }

    @Test
    void bothMirroredSitesShareTheUsersSecretsAndOnlyTheListenerHasALeafPort() throws IOException {
        List<ConfigFile> values = valuesOf(mirroredExample());

        assertThat(values)
                .extracting(ConfigFile::path)
                .containsExactly("PROD/east/helm/east.yaml", "PROD/west/helm/west.yaml");
        assertThat(values).allSatisfy(file -> assertThat(file.text()).contains("`prod-variables`", "`prod-files`"));
        assertThat(values.get(1).text()).contains("`prod-west-servers`");
        assertThat(parse(values.get(0)).at("/config/leafnodes/port").asInt()).isEqualTo(7422);
        assertThat(parse(values.get(1)).at("/config").has("leafnodes")).isFalse();
    }

    @Test
    void mirroredSitesInOneNamespaceHaveADisruptionBudgetEach() throws IOException {
        List<ConfigFile> values = valuesOf(mirroredExample()
                .replace("context: west, namespace: nats-west", "context: east, namespace: nats-east"));

        assertThat(podsOfBudget(values.get(0))).containsExactly("east-0", "east-1", "east-2");
        assertThat(podsOfBudget(values.get(1))).containsExactly("west-0", "west-1", "west-2");
        assertThat(parse(values.get(1)).at("/podDisruptionBudget").has("enabled"))
                .isFalse();
    }

    @Test
    void aReleaseOfASuperClusterOpensTheGatewayPortAndHasTheSecretsOfItsCluster() throws IOException {
        List<ConfigFile> values = valuesOf(superClusterExample());

        assertThat(values)
                .hasSize(3)
                .allMatch(file -> parse(file).at("/config/gateway/port").asInt() == 7222);
        assertThat(values.get(1).text()).contains("`west-west-servers`", "`west-variables`", "`west-files`");
    }

    @Test
    void mergingTopologiesChangesNoValues() throws IOException {
        String single = superClusterExample()
                .replaceFirst("(?s)  - name: west\n.*?\n\n", "\n")
                .replaceAll("(?m)^.*(west|south|cluster: EAST|ORDERS|streams:).*\n", "")
                .replaceFirst("(?s)placements:.*?\n\n", "")
                .replace("name: WORLD", "name: EAST")
                .replace("  advertise: true", "  ports: { gateway: 7222 }\n  advertise: true")
                .replace("- name: east\n", "- name: main\n")
                .replace("east: { context", "main: { context");
        String merged =
                superClusterExample().replace("namespace: nats-east", "namespace: nats-east, former_name: main");

        assertThat(valuesOf(single)).hasSize(1);
        assertThat(valuesOf(merged).get(0).text())
                .isEqualTo(valuesOf(single).get(0).text());
    }

    private static String superClusterExample() throws IOException {
        return Files.readString(Path.of("src/docs/examples/kubernetes-super-cluster.yaml"));
    }

    private static String mirroredExample() throws IOException {
        return Files.readString(Path.of("src/docs/examples/kubernetes-mirrored.yaml"));
    }

    @Test
    void valuesDependNeitherOnTheGenerationNorOnServerSettings() throws IOException {
        String changed = example()
                .replace("    preferred_leader: true\n", "    generation: 1\n")
                .replace("max_connections: 10000", "max_connections: 5, max_file_store: 2GB");

        assertThat(valuesOf(changed)).isEqualTo(valuesOf(example()));
    }

    @Test
    void releasesOfOneNamespaceShareOneDisruptionBudget() throws IOException {
        List<ConfigFile> apart = valuesOf(example());
        List<ConfigFile> together = valuesOf(
                example().replace("context: west, namespace: nats-west", "context: east, namespace: nats-east"));

        assertThat(podsOfBudget(apart.get(1))).hasSize(6).contains("west-2", "east-0-stand-in-0");
        assertThat(podsOfBudget(together.get(0))).hasSize(12).contains("east-0", "west-2");
        assertThat(parse(together.get(1)).at("/podDisruptionBudget/enabled").asText())
                .isEqualTo("false");
    }

    @Test
    void valuesSetNoListThatUsersMayHaveToo() throws IOException {
        JsonNode values = parse(valuesOf(example()).get(0));

        assertThat(values.findValues("patch")).isEmpty();
        assertThat(values.findValues("envFrom")).isEmpty();
    }

    @Test
    void natsBoxNeverLogsInToTheSystemAccount() throws IOException {
        String restricted =
                example().replace("{ user: app,", "{ user: app, permissions: { publish: { allow: [orders.new] } },");

        assertThat(parse(valuesOf(example()).get(0))
                        .at("/stretchc/boxLogin/NATS_USER")
                        .asText())
                .isEqualTo("app");
        assertThat(parse(valuesOf(restricted).get(0)).at("/stretchc/boxLogin")).isEmpty();
    }

    private static List<String> podsOfBudget(ConfigFile values) {
        return JsonText.texts(parse(values).at("/stretchc/budgetSelector/value/matchExpressions/0/values"));
    }

    private static JsonNode parse(ConfigFile values) {
        Object content = new Yaml().load(values.text());
        return new ObjectMapper().valueToTree(content);
    }

    @Test
    void flatConfigurationHasItsAccountsAndIncludesFilesFromBesideIt() {
        String flat = PodLayout.flatten(
                "include \"../operator.conf\"\ninclude \"../accounts.conf\"\n",
                "accounts {\n  include \"/run/secrets/app.conf\"\n}\n");

        assertThat(flat).isEqualTo("include \"operator.conf\"\naccounts {\n  include \"app.conf\"\n}\n");
    }
}

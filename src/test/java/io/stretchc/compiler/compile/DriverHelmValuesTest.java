package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class DriverHelmValuesTest {
    private static String example() throws IOException {
        return Files.readString(Path.of("src/docs/examples/kubernetes.yaml"));
    }

    private static List<ConfigFile> valuesOf(String topology) {
        return DriverHelmValues.of(Topologies.resolve(topology).backbone());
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
    void valuesDependNeitherOnTheGenerationNorOnServerSettings() throws IOException {
        String changed = example()
                .replace("    preferred_leader: true\n", "    generation: 1\n")
                .replace("max_connections: 10000", "max_connections: 5, max_file_store: 2GB");

        assertThat(valuesOf(changed)).isEqualTo(valuesOf(example()));
    }

    @Test
    void flatConfigurationHasItsAccountsAndIncludesFilesFromBesideIt() {
        String flat = PodLayout.flatten(
                "include \"../operator.conf\"\ninclude \"../accounts.conf\"\n",
                "accounts {\n  include \"/run/secrets/app.conf\"\n}\n");

        assertThat(flat).isEqualTo("include \"operator.conf\"\naccounts {\n  include \"app.conf\"\n}\n");
    }
}

package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

class PermissionTest {
    @Test
    void shippedRoleHasWhatThePreflightChecksAndOnlyWhatTheDriverNeedsBesides() throws IOException {
        String manifests = Files.readString(Path.of("src/docs/examples/kubernetes-role.yaml"));
        JsonNode role = new ObjectMapper()
                .valueToTree(new Yaml().loadAll(manifests).iterator().next());
        var granted = new ArrayList<String>();
        for (JsonNode rule : role.path("rules")) {
            for (JsonNode resource : rule.path("resources")) {
                rule.path("verbs").forEach(verb -> granted.add(verb.asText() + " " + resource.asText()));
            }
        }
        List<String> checked = Stream.concat(Permission.FOR_SERVERS.stream(), Permission.FOR_STANDBYS.stream())
                .map(Permission::toString)
                .toList();

        assertThat(granted).containsAll(checked);
        assertThat(granted.stream().filter(permission -> !checked.contains(permission)))
                .containsExactlyInAnyOrder(
                        "create pods",
                        "get pods/exec",
                        "get pods/portforward",
                        "create pods/portforward",
                        "get leases",
                        "create leases",
                        "update leases",
                        "delete leases");
    }
}

package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** The settings of the templates that only GitHub and GitLab evaluate, so that running their jobs cannot test them. */
class ShippedPipelinesTest {
    @Test
    void onGitHubANewerApplyDoesNotCancelOneThatWaits() throws IOException {
        JsonNode concurrency = readLastDocument("github.yml").at("/jobs/apply/concurrency");

        assertThat(concurrency.path("queue").asText()).isEqualTo("max");
        assertThat(concurrency.has("cancel-in-progress")).isFalse();
    }

    @Test
    void onGitLabAPushDoesNotCancelAPipelineThatWaits() throws IOException {
        JsonNode autoCancel = readLastDocument("gitlab-ci.yml").at("/workflow/auto_cancel");

        assertThat(autoCancel.path("on_new_commit").asText()).isEqualTo("none");
    }

    private static JsonNode readLastDocument(String name) throws IOException {
        Object last = "";
        for (Object document : new Yaml().loadAll(Files.readString(Path.of("src/docs/examples", name)))) {
            last = document;
        }
        return new ObjectMapper().valueToTree(last);
    }
}

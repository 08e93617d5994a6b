package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.LostSite;
import org.junit.jupiter.api.Test;

class StandbyManifestsTest {
    private static final StatefulSet RELEASE = new StatefulSet(JsonText.parseOrMissing("""
            { "spec": {
                "selector": { "matchLabels": { "app.kubernetes.io/name": "nats", "app.kubernetes.io/component": "nats" } },
                "template": {
                  "metadata": {
                    "labels": { "app.kubernetes.io/name": "nats", "app.kubernetes.io/component": "nats", "team": "payments" } },
                  "spec": { "containers": [
                    { "name": "nats" },
                    { "name": "reloader", "volumeMounts": [{ "name": "config" }] },
                    { "name": "prom-exporter" } ] } } } }"""));

    private final JsonNode objects = new StandbyManifests(
                    LostSite.RICH
                            .backbone()
                            .all()
                            .filter(server -> server.role() == Role.STAND_IN)
                            .findFirst()
                            .orElseThrow(),
                    new PodLayout("PROD", "west"),
                    RELEASE,
                    "nats:2.12.15-alpine")
            .toList();

    @Test
    void thePodKeepsTheLabelsOfTheReleaseButDoesNotMatchItsSelector() {
        JsonNode labels = objects.at("/items/1/spec/template/metadata/labels");

        assertThat(labels.path("team").asText()).isEqualTo("payments");
        assertThat(labels.path("app.kubernetes.io/name").asText()).isEqualTo("nats");
        assertThat(labels.path("app.kubernetes.io/component").asText()).isEqualTo("standby");
    }

    @Test
    void thePodKeepsTheContainersThatDoNotNeedTheChartsConfiguration() {
        assertThat(objects.at("/items/1/spec/template/spec/containers").valueStream())
                .extracting(container -> container.path("name").asText())
                .containsExactly("nats", "prom-exporter");
    }

    @Test
    void aProbeShowsWhetherTheServerServesButNoneRestartsItOrHidesItsAddress() {
        JsonNode container = objects.at("/items/1/spec/template/spec/containers/0");

        assertThat(container.at("/readinessProbe/httpGet/path").asText()).startsWith("/healthz");
        assertThat(container.has("startupProbe") || container.has("livenessProbe"))
                .isFalse();
        assertThat(objects.at("/items/0/spec/publishNotReadyAddresses").asBoolean())
                .isTrue();
    }

    @Test
    void everyPortOfTheServiceNamesItsProtocol() {
        assertThat(objects.at("/items/0/spec/ports")).isNotEmpty().allMatch(port -> port.has("appProtocol"));
    }
}

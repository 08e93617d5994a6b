package io.stretchc.application.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.GoldenTexts;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LiveTopologyTest {

    @RegisterExtension
    final GoldenTexts wording = new GoldenTexts();

    @Test
    void versionAdviceSuggestsUpgradingOlderServersAndDeclaringNewerOnes() {
        ClusterFixture world = ClusterFixture.healthy(); // on 2.10.27

        assertThat(advice("2.10.27", world)).isEmpty();
        String older = advice("2.12.15", world).orElseThrow();
        String newer = advice("2.10.20", world).orElseThrow();
        world.server("us_1").version = "2.12.15";
        String mixed = advice("2.10.27", world).orElseThrow();

        assertThat(older).endsWith("stretchc plan --upgrade-to 2.12.15 t.yaml").doesNotContain("server_version");
        assertThat(newer).contains("`server_version: 2.10.27`").doesNotContain("--upgrade-to");
        assertThat(mixed).contains("`server_version: 2.12.15`").endsWith("stretchc plan --upgrade-to 2.12.15 t.yaml");
        List.of(older, newer, mixed).forEach(wording::expect);
    }

    private static Optional<String> advice(String declared, ClusterFixture world) {
        return new LiveTopology(
                        ClusterFixture.TOPOLOGY,
                        ServerVersion.parse(declared).orElseThrow(),
                        "",
                        List.of(),
                        Optional.empty())
                .findVersionAdvice(world.snapshot(), "t.yaml");
    }
}

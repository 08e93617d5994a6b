package io.stretchc.application.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.World;
import io.stretchc.language.topology.ServerVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LiveTopologyTest {
    @Test
    void versionAdviceSuggestsUpgradingOlderServersAndDeclaringNewerOnes() {
        World world = World.healthy(); // on 2.10.27

        assertThat(advice("2.10.27", world)).isEmpty();
        assertThat(advice("2.12.15", world))
                .hasValueSatisfying(a -> assertThat(a).endsWith("stretchc plan --release 2.12.15 t.yaml"));
        assertThat(advice("2.10.20", world))
                .hasValueSatisfying(a -> assertThat(a).endsWith("Declare what runs, `server_version: 2.10.27`."));
        world.server("us_1").version = "2.12.15";
        assertThat(advice("2.10.27", world))
                .hasValueSatisfying(a ->
                        assertThat(a).endsWith("and complete the upgrade: stretchc plan --release 2.12.15 t.yaml"));
    }

    private static Optional<String> advice(String declared, World world) {
        return new LiveTopology(
                        World.TOPOLOGY, ServerVersion.parse(declared).orElseThrow(), "", List.of(), Optional.empty())
                .findVersionAdvice(world.snapshot(), "t.yaml");
    }
}

package io.stretchc.application.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.run.SimulatedCluster;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RunningSettingsTest {
    private static final ResolvedTopology TOPOLOGY = Topologies.resolve("""
            format: 1
            cluster: { name: STRETCH, server_version: 2.14.10, unique_value: none }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "/data/{server}" }
            sites:
              - name: ams
                dc: ams
                servers:
                  - { name: a1, ports: { client: 31100, cluster: 31200 } }
                  - { name: a2, ports: { client: 31101, cluster: 31201 } }
                stand_ins:
                  - { for: f1, ports: { client: 31103, cluster: 31203 } }
              - name: fra
                dc: fra
                servers:
                  - { name: f1, ports: { client: 31102, cluster: 31202 } }
            """);

    /** The settings that nats-server 2.14.10 reported when it ran the compiled configuration of the stand-in. */
    private static final String STAND_IN = """
            {"accounts":{"$G":{}},"cluster":{"listen":"127.0.0.1:31203","name":"STRETCH","pool_size":3,
            "routes":["nats://127.0.0.1:31200","nats://127.0.0.1:31201","nats://127.0.0.1:31202"]},
            "jetstream":{"store_dir":"/data/f1-stand-in","sync_interval":"120000ms"},"listen":"127.0.0.1:31103",
            "max_connections":65536,"max_control_line":4096,"max_payload":1048576,"max_pending":67108864,
            "ping_interval":"120000ms","ping_max":2,"server_name":"f1","server_tags":["!jetstream"],
            "write_deadline":"10000ms"}""";

    @Test
    void aStandInIsComparedWithItsOwnConfiguration() {
        assertThat(differences(STAND_IN)).isEmpty();
        assertThat(differences(STAND_IN.replace("31103", "31109"))).containsExactly("listen");
    }

    private static List<String> differences(String settings) {
        ClusterFixture world = ClusterFixture.of(TOPOLOGY);
        world.server("f1").tags = List.of("!jetstream");
        world.server("f1").settings = settings;
        var nowhere = new PrintWriter(Writer.nullWriter());
        var console = new Console(
                nowhere,
                nowhere,
                InputStream.nullInputStream(),
                new TreeMap<>(),
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                new SimulatedCluster(LostSite.world("2.10.27")));
        var topology = new LiveTopology(TOPOLOGY, null, "", List.of(), Optional.empty());
        ConfigComparison known = RunningSettings.of(topology, world.snapshot(), List.of(), console);
        return known.differences().getOrDefault(new ServerName("f1"), List.of());
    }
}

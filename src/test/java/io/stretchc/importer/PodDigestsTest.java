package io.stretchc.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.language.topology.ServerName;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PodDigestsTest {
    private static final String SHOP = """
            format: 1
            cluster: { name: SHOP, server_version: 2.12.15, unique_tag: "unique:" }
            defaults:
              store_dir: /data
              advertise: true
              ports: { client: 4222, cluster: 6222, monitor: 8222 }
              limits: { max_file_store: 1GB, max_memory_store: 256MB }
            sites:
              - name: paris
                dc: paris
                servers:
                  - { name: paris-0, host: paris-0.example, tags: ["ha:1"] }
                  - { name: paris-1, host: paris-1.example, tags: ["ha:2"] }
                  - { name: paris-2, host: paris-2.example, tags: ["ha:2"] }
              - name: rome
                dc: rome
                servers:
                  - { name: rome-0, host: rome-0.example, tags: ["ha:1"] }
                  - { name: rome-1, host: rome-1.example, tags: ["ha:1"] }
                  - { name: rome-2, host: rome-2.example, tags: ["ha:2"] }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
              - { name: SHOP, users: [{ user: shop, password: { env: SHOP_PASSWORD } }] }
            """;

    /** nats-server 2.12.15 reported these digests after Helm 3.16 rendered chart 2.14.2 with the compiled values. */
    @Test
    void podDigestsEqualThoseOfRealPods() {
        var passwords = Map.of("SYS_PASSWORD", "s1", "SHOP_PASSWORD", "a1");

        assertThat(PodDigests.of(
                        Topologies.resolve(SHOP).backbone(),
                        new ConfigCompiler(Topologies.templates()),
                        passwords::get,
                        server -> Fingerprints.NONE))
                .hasSize(6)
                .containsEntry(
                        new ServerName("paris-0"),
                        "sha256:63b36a020b2c80e885822ec95d0b2ed1119ccf6375060214ecf10352e5a4276c")
                .containsEntry(
                        new ServerName("rome-1"),
                        "sha256:c360ba68265a2dc25589a7135be477079f4dca9cde8319dcc97043957df3dd54");
    }

    @Test
    void serversThatTheChartCannotNameHaveNoDigest() {
        assertThat(PodDigests.of(
                        Topologies.resolve(Topologies.STRETCH).backbone(),
                        new ConfigCompiler(Topologies.templates()),
                        variable -> "x",
                        server -> Fingerprints.NONE))
                .isEmpty();
    }
}

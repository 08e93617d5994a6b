package io.stretchc.application.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.Hosts;
import io.stretchc.language.topology.SiteName;
import org.junit.jupiter.api.Test;

class WriteDenialTest {
    private static final SiteName EAST = new SiteName("east");
    private static final String TOPOLOGY = """
            format: 1
            cluster:
              name: SHOP
              server_version: 2.15.4
              mirroring: { primary: east, authorization: { user: link, password: { env: LINK } } }
            sites:
              - { name: east, servers: [{ name: east_1, host: h1 }] }
              - { name: west, servers: [{ name: west_1, host: h2 }] }
            accounts:
              - { name: SYS, system: true, users: [{ user: admin, password: { env: ADMIN } }] }
              - name: APP
                users: [{ user: reader, password: { env: READER }, permissions: { publish: { deny: ["orders.>"] } } }]
            streams: [{ name: ORDERS, account: APP, subjects: ["orders.>"] }]
            """;

    @Test
    void theConfigurationOfASiteThatDeniesWritesIsRecognized() {
        assertThat(WriteDenial.isIn(compile(SiteView.denyingWrites(EAST)))).isTrue();
    }

    @Test
    void aDeclaredDenialOfTheSameSubjectsIsNotMistakenForIt() {
        assertThat(WriteDenial.isIn(compile(SiteView.ofServers(EAST)))).isFalse();
    }

    private static Hosts.ConfigurationSource compile(SiteView view) {
        ClusterModel cluster = MirroredTopology.of(Topologies.resolve(TOPOLOGY).source())
                .orElseThrow()
                .resolve(view)
                .backbone();
        CompiledServer server = CompiledServer.compileAll(cluster, new ConfigCompiler(Topologies.templates()))
                .get(0);
        return new Hosts.ConfigurationSource(
                server.model().name(),
                "/config/nats.conf",
                path -> path.endsWith("accounts.conf") ? server.accounts() : server.configuration());
    }
}

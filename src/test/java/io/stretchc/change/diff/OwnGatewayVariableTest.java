package io.stretchc.change.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Resources;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.importer.ServerConf;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnGatewayVariableTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: WORLD, server_version: 2.12.15 }
            gateway:
              authorization: { user: gateway, password: { env: GW } }
              clusters: [{ name: B, hosts: ["b.example:7222"] }]
            sites:
              - { name: a, cluster: A, servers: [{ name: a1, host: a1.example }, { name: a2, host: a2.example }] }
              - { name: b, cluster: B, servers: [{ name: b1, host: b1.example }, { name: b2, host: b2.example }] }
            accounts: [{ name: APP }]
            """;

    private final ConfigCompiler compiler = new ConfigCompiler(Topologies.templates());

    @Test
    void aServerThatListsItsOwnClusterAlreadyHasThatVariable() {
        assertThat(findChangesOfB1(TOPOLOGY)).isEmpty();
    }

    @Test
    void aVariableThatItDoesNotReadYetIsAChange() {
        assertThat(findChangesOfB1(TOPOLOGY.replace("env: GW", "env: OTHER"))).contains("environment");
    }

    private List<String> findChangesOfB1(String target) {
        ClusterModel cluster = Topologies.resolve(TOPOLOGY).backbone();
        String text = compiler.servers(cluster, server -> server.name().text().equals("b1"))
                .get(0)
                .text();
        ServerConf installed = ServerConf.of(
                "b1.conf", SettingChanges.read(text, compiler.accounts(cluster).text()));
        return new ConfComparison(compiler, Resources.reloads(), variable -> null)
                .installedServers(List.of(installed), Topologies.resolve(target)).stream()
                        .flatMap(change -> change.settings().stream())
                        .map(setting -> setting.change().name())
                        .toList();
    }
}

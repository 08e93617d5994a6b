package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.CompiledServer;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SshSettings;
import io.stretchc.recovery.plan.LostSite;
import org.junit.jupiter.api.Test;

class ServerSetupTest {
    private static final ClusterModel CLUSTER = LostSite.RICH.backbone();

    @Test
    void onlyTheRegularServersOfItsOwnSiteLetAServerStartAfterABoot() {
        assertThat(setupOf("us_1", Role.SERVER).findWitnesses().orElseThrow().lines())
                .containsExactly("127.0.0.1:4221 \"us_2\"", "127.0.0.1:4222 \"us_3\"");
    }

    @Test
    void standInDependsOnTheSiteThatHostsIt() {
        assertThat(setupOf("us_1", Role.STAND_IN).findWitnesses().orElseThrow().lines())
                .containsExactly("127.0.0.1:4223 \"emea_1\"", "127.0.0.1:4224 \"emea_2\"", "127.0.0.1:4225 \"emea_3\"");
    }

    @Test
    void optingOutOfFencingRemovesTheBootCheckFromTheHosts() {
        ServerSetup fenced = setupOf("us_1", Role.SERVER);
        var unfenced = new ServerSetup(
                CLUSTER, fenced.layout(), /* isFencingEnabled= */ false, fenced.settings(), fenced.server());

        assertThat(unfenced.findWitnesses()).isEmpty();
        assertThat(unfenced.digest()).isNotEqualTo(fenced.digest());
    }

    @Test
    void ownAndAdoptedUnitsWaitForTheVolumeOfTheStore() {
        ServerSetup setup = setupOf("us_1", Role.SERVER);
        var adoption = new Adoption(
                new HostLayout(CLUSTER.name()),
                setup.server(),
                new ServerInspection(ReportSection.EMPTY),
                "/etc/nats.conf",
                ServerVersion.parse("2.12.15").orElseThrow());
        String dependency = "RequiresMountsFor=\"/var/lib/nats/data/us_1\"";

        assertThat(setup.serverUnit().lines()).contains(dependency);
        assertThat(adoption.dropIn().lines()).contains(dependency);
    }

    static ServerSetup setupOf(String name, Role role) {
        CompiledServer server = CompiledServer.compileAll(CLUSTER, new ConfigCompiler(Topologies.templates())).stream()
                .filter(compiled ->
                        compiled.location().equals(new ServerLocation(new ServerName(name), role, "127.0.0.1")))
                .findFirst()
                .orElseThrow();
        return new ServerSetup(
                CLUSTER, HostLayout.of(CLUSTER.name()), /* isFencingEnabled= */ true, SshSettings.DEFAULT, server);
    }
}

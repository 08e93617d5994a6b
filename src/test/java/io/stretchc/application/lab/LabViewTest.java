package io.stretchc.application.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LabViewTest {
    private static LocalServer server(String name, Role role) {
        var file = Path.of("/lab", role.directory(), name + ".conf");
        return new LocalServer(
                new ServerName(name),
                role,
                "STRETCH",
                new SiteName("us"),
                new ServerVersion(2, 12, 15),
                Path.of("/nats-server"),
                file,
                file,
                file,
                "127.0.0.1",
                4222,
                List.of(),
                null);
    }

    /** The topology got `generation: 1` after its servers had come back as replacements. */
    @Test
    void serverRunningAsItsFormerReplacementIsListedOnce() {
        LocalServer replacement = server("us_1.1", Role.REPLACEMENT);
        LocalServer renamed = server("us_1.1", Role.SERVER);
        LocalServer stopped = server("us_2", Role.SERVER);
        LocalServer standIn = server("us_2", Role.STAND_IN);
        List<LocalServer> all = List.of(replacement, renamed, stopped, standIn, server("emea_4", Role.ARBITER));

        assertThat(LabView.listedServers(all, List.of(replacement, standIn)))
                .containsExactly(replacement, stopped, standIn);
        assertThat(LabView.listedServers(all, List.of())).containsExactly(renamed, stopped);
    }
}

package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostLayoutTest {
    @ParameterizedTest
    @CsvSource({
        "./data/a, /var/lib/nats/data/a",
        "/srv//nats/./a/, /srv/nats/a",
        "../../../../../etc/a, /etc/a",
        "a b, /var/lib/nats/a b"
    })
    void pathsOfATopologyAreResolvedAgainstTheWorkingDirectoryOfTheServer(String path, String expected) {
        assertThat(HostLayout.resolve(path)).isEqualTo(expected);
    }

    @Test
    void includeLineClimbsToTheRoot() {
        assertThat(HostLayout.includeLine("/etc/nats/nats.conf", "/opt/a.conf"))
                .isEqualTo("include \"../../opt/a.conf\"\n");
    }

    @Test
    void namesCannotLeaveTheirDirectory() {
        var server = new ServerLocation(new ServerName("a/b c"), Role.STAND_IN, "host");

        assertThat(HostLayout.of("x/y").directory(server)).isEqualTo("/opt/stretchc/x:2Fy/servers/a:2Fb:20c-stand-in");
    }
}

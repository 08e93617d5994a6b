package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.driver.SimulatedServers;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class PortForwardsTest {

    @Test
    void thePortOfAPodThatIsDownStaysReservedForKubectl(@TempDir Path bin) throws IOException {
        Path kubectl = Files.writeString(bin.resolve("kubectl"), "#!/bin/sh\nexit 1\n");
        assertThat(kubectl.toFile().setExecutable(true)).isTrue();

        try (var forwards = PortForwards.open(
                        ExampleCluster.topology(SimulatedServers.FIRST_LIMIT),
                        Map.of("PATH", bin.toString()),
                        new HashSet<>());
                var other = new ServerSocket();
                var likeKubectl = new ServerSocket()) {
            var address = new InetSocketAddress(
                    InetAddress.getLoopbackAddress(),
                    forwards.localPorts().values().iterator().next());

            other.setReuseAddress(false);
            assertThatThrownBy(() -> other.bind(address)).isInstanceOf(BindException.class);
            likeKubectl.setReuseAddress(true);
            likeKubectl.bind(address);
        }
    }
}

package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.Topologies;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.application.session.Terminal;
import io.stretchc.cli.common.SystemClock;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.nats.ClusterLock;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReconnectionTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: 2.15.4 }
            sites: [{ name: a, servers: [{ name: a_1, host: 127.0.0.1, store_dir: data, ports: { client: %d } }] }]
            accounts: [{ name: SYS, system: true, users: [{ user: admin, password: { env: PASSWORD } }] }]
            """;

    @Test
    void anObservationAfterAFailedConnectionProbesTheServersAgain(@TempDir Path home) throws IOException {
        var nowhere = new PrintWriter(Writer.nullWriter());
        var console = new Console(
                nowhere,
                nowhere,
                InputStream.nullInputStream(),
                Map.of("PASSWORD", "secret", "HOME", home.toString()),
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                SystemClock.sinceNow());
        var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        ResolvedTopology topology = Topologies.resolve(TOPOLOGY.formatted(listener.getLocalPort()));
        try (var cluster = new ApplyCluster(Connection.NONE, console, topology, new ClusterLock.Holder("test", 0))) {
            try (listener) {
                Threads.start("listener", () -> closeFirstConnection(listener));
                assertThatThrownBy(cluster::look).hasMessageContaining("connection lost");
            }

            assertThatThrownBy(cluster::look).hasMessageContaining("connection refused");
        }
    }

    private static void closeFirstConnection(ServerSocket listener) {
        try {
            listener.accept().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.stretchc.nats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.nats.client.Connection;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.system.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Slow authentication and wrong credentials, against a server that replies by script. */
@Timeout(60)
class ConnectorTest {
    private static final Reply ACCEPTED = new Reply("PONG\r\n", Duration.ZERO);
    private static final Reply VIOLATION = new Reply("-ERR 'Authorization Violation'\r\n", Duration.ZERO);
    private static final Reply LATE_VIOLATION = new Reply(VIOLATION.text(), Duration.ofMillis(2100));
    private static final Reply TIMEOUT = new Reply("-ERR 'Authentication Timeout'\r\n", Duration.ZERO);

    /** The violation ends an attempt at once, while the library waits for seconds after a timeout alone. */
    private static final Reply TIMEOUT_THEN_VIOLATION = new Reply(TIMEOUT.text() + VIOLATION.text(), Duration.ZERO);

    @Test
    void aRejectionThatDoesNotRepeatIsNoFailure() throws Exception {
        assertConnects(VIOLATION, ACCEPTED);
    }

    @Test
    void rejectionsThatFollowTimeoutsAreRetried() throws Exception {
        assertConnects(TIMEOUT_THEN_VIOLATION, TIMEOUT_THEN_VIOLATION, ACCEPTED);
    }

    @Test
    void rejectionsThatFollowTimeoutsAreNotReportedAsWrongCredentials() throws Exception {
        assertFailsAsTooSlow(TIMEOUT_THEN_VIOLATION);
    }

    @Test
    @Tag("exhaustive")
    void authenticationIsRetriedAfterTimeouts() throws Exception {
        assertConnects(TIMEOUT, TIMEOUT, ACCEPTED);
    }

    @Test
    @Tag("exhaustive")
    void lateRejectionsAreNotReportedAsWrongCredentials() throws Exception {
        assertFailsAsTooSlow(LATE_VIOLATION);
    }

    private static void assertFailsAsTooSlow(Reply reply) throws Exception {
        try (var server = new ScriptedServer(reply)) {
            assertThatExceptionOfType(QueryFault.class)
                    .isThrownBy(server::connect)
                    .withMessageContaining("authorization.timeout")
                    .returns(QueryFault.Reason.UNREACHABLE, QueryFault::reason);
        }
    }

    @Test
    void promptRejectionsAreReportedAsWrongCredentials() throws Exception {
        try (var server = new ScriptedServer(VIOLATION)) {
            assertThatExceptionOfType(QueryFault.class)
                    .isThrownBy(server::connect)
                    .withMessageContaining("admin")
                    .returns(QueryFault.Reason.LOGIN, QueryFault::reason);
        }
    }

    private static void assertConnects(Reply... replies) throws Exception {
        try (var server = new ScriptedServer(replies)) {
            Connection connection = server.connect();
            assertThat(connection.getStatus()).isEqualTo(Connection.Status.CONNECTED);
            connection.close();
        }
    }

    private record Reply(String text, Duration delay) {}

    /** Gives each authentication the next reply; the last reply repeats. */
    private static final class ScriptedServer implements AutoCloseable {
        private static final String INFO =
                "INFO {\"server_id\":\"N1\",\"version\":\"2.12.15\",\"auth_required\":true,\"max_payload\":1024}\r\n";

        private final ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        private final AtomicInteger authentications = new AtomicInteger();
        private final List<Reply> replies;

        ScriptedServer(Reply... replies) throws IOException {
            this.replies = List.of(replies);
            Threads.start("scripted server", this::accept);
        }

        Connection connect() throws QueryFault {
            var settings =
                    new ConnectionSettings(List.of("nats://127.0.0.1:" + listener.getLocalPort()), "admin", "secret");
            return Connector.connect(settings, UnaryOperator.identity());
        }

        private void accept() {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Threads.start("scripted client", () -> serve(client));
                }
            } catch (IOException closed) {
                // the test is over
            }
        }

        private void serve(Socket client) {
            try (client) {
                client.getOutputStream().write(INFO.getBytes(UTF_8));
                var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
                Reply reply = ACCEPTED;
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    if (line.startsWith("CONNECT")) {
                        reply = replies.get(Math.min(authentications.getAndIncrement(), replies.size() - 1));
                    } else if (line.equals("PING")) {
                        client.getOutputStream().write(delayed(reply));
                        if (!reply.equals(ACCEPTED)) {
                            return;
                        }
                    }
                }
            } catch (IOException closed) {
                // the client has left
            }
        }

        private static byte[] delayed(Reply reply) {
            return new CompletableFuture<byte[]>()
                    .completeOnTimeout(
                            reply.text().getBytes(UTF_8), reply.delay().toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }

        @Override
        public void close() throws IOException {
            listener.close();
        }
    }
}

package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.golden.GoldenFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs {@code observe} against endpoints that are unreachable, misconfigured or send garbage. Each must end promptly
 * with one error message and the right exit code.
 */
@Tag("slow")
final class ObserveErrorsIT {
    private static final String VERSION = "2.12.15";
    private static final List<String> CREDENTIALS = List.of("--user", "sys", "--password", "right");

    @TempDir
    private Path home = Path.of("");

    private final StringBuilder messages = new StringBuilder();

    private RealServer startServer(String name, int port, String more) throws IOException {
        Files.createDirectories(home.resolve("servers"));
        Files.writeString(home.resolve("servers/" + name + ".conf"), """
            server_name: %s
            listen: "127.0.0.1:%d"
            system_account: SYS
            accounts {
              SYS { users: [{ user: sys, password: right }] }
              APP { users: [{ user: app, password: right }] }
            }
            %s
            """.formatted(name, port, more));
        return RealServer.start(Binaries.of(VERSION), home, "servers/" + name + ".conf", home, Map.of());
    }

    private static String clusterBlock(String name, int port, String routes) {
        return "cluster { name: " + name + ", listen: \"127.0.0.1:" + port + "\", routes: [" + routes + "] }";
    }

    private CommandRun observe(String urls, String... more) {
        var arguments = new ArrayList<String>(List.of("observe", "--server", urls));
        arguments.addAll(List.of(more));
        return CommandRun.run(Map.of("HOME", home.toString()), arguments.toArray(String[]::new));
    }

    private CommandRun observeAsSystem(String urls) {
        return observe(urls, CREDENTIALS.toArray(String[]::new));
    }

    private static void awaitGreeting(int port) {
        await().ignoreExceptions().until(() -> {
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.setSoTimeout(2000);
                return socket.getInputStream().read() == 'I';
            }
        });
    }

    /** Asserts that a run has failed with one message and without a secret, and keeps the message. */
    private void assertOneError(CommandRun run, int code) {
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        assertThat(run.err().lines().filter(l -> l.startsWith("Error: "))).hasSize(1);
        assertThat(run.err()).doesNotContain("Exception").doesNotContain("right");
        assertThat(run.out()).isEmpty();
        messages.append(run.err().replace(home.toString(), "HOME"));
    }

    private void assertMessagesMatch(String goldenFile) {
        new GoldenFile(Path.of("src/test/resources/io/stretchc/observe-errors", goldenFile))
                .assertMatches(messages.toString());
    }

    @Test
    void wrongCredentialsAndAddressesEachGiveOneError() throws Exception {
        try (var server = startServer("lone", 16310, "")) {
            assertThat(server.isAlive()).isTrue();
            awaitGreeting(16310);
            String url = "nats://127.0.0.1:16310";

            assertOneError(observe(url, "--user", "sys", "--password", "wrong"), 6);
            assertOneError(observe(url), 6);
            assertOneError(observe(url, "--user", "app", "--password", "right"), 6);
            assertOneError(observeAsSystem("nats://127.0.0.1:16399"), 6);
            assertOneError(observeAsSystem("tls://127.0.0.1:16310"), 6);
            assertOneError(observeAsSystem("nats://nosuchhost.invalid:1"), 6);
            assertOneError(observeAsSystem("http://127.0.0.1:16310"), 6);
            assertOneError(observe(url, "--creds", home + "/none.creds"), 1);
            assertThat(observeAsSystem(url + ",nats://127.0.0.1:16399").code()).isZero();
            assertMessagesMatch("connection-errors.txt");
        }
    }

    @Test
    void mismatchedTlsSettingsEachGiveOneError() throws Exception {
        var authority = Certificates.createAuthority(home.resolve("tls"));
        authority.issue("lone");
        Certificates.createAuthority(home.resolve("other"));
        String tls = "tls { cert_file: tls/lone.crt, key_file: tls/lone.key, ca_file: tls/ca.crt, verify: true }";
        String url = "nats://127.0.0.1:16320";
        try (var server = startServer("lone", 16320, tls)) {
            assertThat(server.isAlive()).isTrue();
            awaitGreeting(16320);
            String[] certificateOptions = {"--tlscert", home + "/tls/lone.crt", "--tlskey", home + "/tls/lone.key"};

            assertOneError(observeAsSystem(url), 6);
            assertOneError(observeWithCertificate(url, certificateOptions), 6);
            assertOneError(observeWithCertificate(url, certificateOptions, "--tlsca", home + "/other/ca.crt"), 6);
            assertThat(observeWithCertificate(url, certificateOptions, "--tlsca", home + "/tls/ca.crt")
                            .code())
                    .isZero();
            assertOneError(observeWithCertificate(url, certificateOptions, "--tlsca", home + "/tls/lone.key"), 6);
            assertMessagesMatch("tls-errors.txt");
        }
    }

    private CommandRun observeWithCertificate(String url, String[] certificateOptions, String... more) {
        var arguments = new ArrayList<>(CREDENTIALS);
        arguments.addAll(List.of(certificateOptions));
        arguments.addAll(List.of(more));
        return observe(url, arguments.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"SSH-2.0-OpenSSH_9.6\r\n", "", "INFO {\"server_id\":\r\n", "INFO {}\r\n", "INFO not json\r\n"})
    void aListenerThatIsNotANatsServerCountsAsUnreachable(String greeting) throws Exception {
        try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var greeter = new Thread(() -> greetForever(listener, greeting));
            greeter.setDaemon(true);
            greeter.start();

            CommandRun run = observeAsSystem("nats://127.0.0.1:" + listener.getLocalPort());

            assertThat(run.code()).as(run.err()).isEqualTo(6);
            assertThat(run.err()).startsWith("Error: ").doesNotContain("Exception");
        }
    }

    private static void greetForever(ServerSocket listener, String greeting) {
        try {
            while (true) {
                try (var socket = listener.accept()) {
                    socket.getOutputStream().write(greeting.getBytes(StandardCharsets.UTF_8));
                    socket.getOutputStream().flush();
                }
            }
        } catch (IOException e) {
            // The test has closed the listener.
        }
    }

    @Test
    void malformedRepliesInTheSystemAccountBecomeGaps() throws Exception {
        try (var server = startServer("lone", 16330, clusterBlock("C", 16331, ""));
                var impostor = TestClient.connect(RealCluster.clientOptions("nats://127.0.0.1:16330")
                        .userInfo("sys", "right")
                        .build())) {
            assertThat(server.isAlive()).isTrue();
            var connection = impostor.connection();
            connection
                    .createDispatcher(m -> {
                        for (String text : List.of(
                                "nonsense",
                                "{\"server\":[]}",
                                "{\"server\":{\"id\":\"NFAKE\",\"name\":\"\\u001b[2J`x\\n"
                                        + "\",\"ver\":\"\\u0007\",\"cluster\":7}}")) {
                            connection.publish(m.getReplyTo(), text.getBytes(StandardCharsets.UTF_8));
                        }
                    })
                    .subscribe("$SYS.REQ.SERVER.PING");
            connection
                    .createDispatcher(m -> connection.publish(m.getReplyTo(), new byte[] {'{', (byte) 0xff}))
                    .subscribe("$SYS.REQ.SERVER.NFAKE.*");
            connection.flush(Duration.ofSeconds(60));

            CommandRun run =
                    observe("nats://127.0.0.1:16330", "--user", "sys", "--password", "right", "-o", home + "/s.json");

            assertThat(run.err()).doesNotContain("\u001b").doesNotContain("Exception");

            ClusterSnapshot snapshot = ObservedCluster.readSnapshot(home.resolve("s.json"));
            assertThat(snapshot.servers()).extracting(s -> s.name().text()).contains("lone");
            assertThat(snapshot.gaps()).hasSizeGreaterThanOrEqualTo(3).anySatisfy(gap -> {
                assertThat(gap.kind()).isEqualTo(Gap.Kind.OTHER);
                assertThat(run.err()).contains(gap.reason());
            });
        }
    }

    @Test
    void aSuspendedServerDoesNotBlockTheObservation() throws Exception {
        try (var a = startServer("a", 16340, clusterBlock("C", 16341, "\"nats://127.0.0.1:16343\""));
                var b = startServer("b", 16342, clusterBlock("C", 16343, "\"nats://127.0.0.1:16341\""))) {
            assertThat(a.isAlive()).isTrue();
            awaitGreeting(16340);
            await().untilAsserted(() -> assertThat(
                            observeAsSystem("nats://127.0.0.1:16340").snapshot().servers())
                    .hasSize(2));
            signal(b, "-STOP");
            try {
                CommandRun run = observeAsSystem("nats://127.0.0.1:16340,nats://127.0.0.1:16342");

                assertThat(run.code()).as(run.err()).isZero();
                assertThat(run.snapshot().servers()).hasSize(1);
            } finally {
                signal(b, "-CONT");
            }
        }
    }

    private static void signal(RealServer server, String signal) throws Exception {
        assertThat(new ProcessBuilder("kill", signal, Long.toString(server.pid()))
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void addressesOfTwoDifferentClustersAreRefused() throws Exception {
        try (var a = startServer("a", 16350, clusterBlock("A", 16351, ""));
                var b = startServer("b", 16352, clusterBlock("B", 16353, ""))) {
            assertThat(List.of(a.isAlive(), b.isAlive())).containsOnly(true);
            awaitGreeting(16350);
            awaitGreeting(16352);

            CommandRun run = observeAsSystem("nats://127.0.0.1:16350,nats://127.0.0.1:16352");

            assertThat(run.code()).isEqualTo(4);
            assertThat(run.err()).contains("`A`", "`B`");
        }
    }
}

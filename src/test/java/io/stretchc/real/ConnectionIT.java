package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.NKey;
import io.nats.client.Subscription;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Connector;
import io.stretchc.nats.Credentials;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.nats.JnatsTransfer;
import io.stretchc.nats.TlsFiles;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connecting to real servers: certificate checks, the choice among addresses, and JWTs. */
@Tag("slow")
final class ConnectionIT {
    private static final String VERSION = "2.12.15";
    private static final String USERS = """
            system_account: SYS
            accounts { SYS { users: [{ user: sys, password: right }] } }
            """;

    @TempDir
    private Path home = Path.of("");

    private RealServer startServer(String name, int port, String more) throws IOException {
        Files.writeString(
                home.resolve(name + ".conf"), "server_name: " + name + "\nlisten: \"127.0.0.1:" + port + "\"\n" + more);
        RealServer server = RealServer.start(Binaries.of(VERSION), home, name + ".conf", home, Map.of());
        await().atMost(Duration.ofSeconds(20)).ignoreExceptions().until(() -> {
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return socket.getInputStream().read() == 'I';
            }
        });
        return server;
    }

    private static String tlsBlock(String name) {
        return "tls { cert_file: tls/" + name + ".crt, key_file: tls/" + name + ".key }\n";
    }

    private CommandRun observe(String url, String... more) {
        var arguments = new ArrayList<>(List.of("observe", "--server", url, "--tlsca", home + "/tls/ca.crt"));
        arguments.addAll(List.of(more));
        return CommandRun.run(Map.of("HOME", home.toString()), arguments.toArray(String[]::new));
    }

    @Test
    void aCertificateForAnotherHostIsRefused() throws Exception {
        Certificates.createAuthority(home.resolve("tls")).issue("n1", "DNS:n1.example.com", 2);
        try (var n1 = startServer("n1", 24511, tlsBlock("n1") + USERS + "debug: true\n")) {
            CommandRun refused = observe("tls://sys:right@127.0.0.1:24511");

            assertThat(refused.code()).isEqualTo(6);
            assertThat(refused.err())
                    .contains("`n1.example.com`", "`127.0.0.1`", "--tls-name n1.example.com")
                    .doesNotContain("right@");
            assertThat(n1.log()).doesNotContain("stretchc");
            assertThat(observe("tls://sys:right@127.0.0.1:24511", "--tls-name", "n1.example.com")
                            .code())
                    .isZero();
            await().untilAsserted(() -> assertThat(n1.log()).contains("stretchc"));
        }
    }

    @Test
    void anExpiredCertificateIsReportedAsExpired() throws Exception {
        Certificates.createAuthority(home.resolve("tls")).issue("n1", "IP:127.0.0.1", -1);
        try (var n1 = startServer("n1", 24512, tlsBlock("n1") + USERS)) {
            CommandRun refused = observe("tls://sys:right@127.0.0.1:24512");

            assertThat(n1.isAlive()).isTrue();
            assertThat(refused.code()).isEqualTo(6);
            assertThat(refused.err())
                    .contains(readExpiry(home.resolve("tls/n1.crt")).toString());
        }
    }

    private static Instant readExpiry(Path file) throws IOException, CertificateException {
        try (InputStream in = Files.newInputStream(file)) {
            var certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            return certificate.getNotAfter().toInstant();
        }
    }

    /**
     * The cluster announces the second server without credentials, and by an IP address that the certificate does not
     * cover.
     */
    @Test
    void theConnectionFailsOverToAServerThatTheClusterAnnounced() throws Exception {
        Certificates.createAuthority(home.resolve("tls")).issue("n", "DNS:localhost", 2);
        String cluster = tlsBlock("n") + USERS
                + "cluster { name: C, listen: \"127.0.0.1:%d\", routes: [\"nats://127.0.0.1:%d\"] }\n";
        try (var n1 = startServer("n1", 24513, cluster.formatted(24523, 24524));
                var n2 = startServer("n2", 24514, cluster.formatted(24524, 24523))) {
            var settings = new ConnectionSettings(List.of("tls://sys:right@localhost:24513"), (String) null, null)
                    .with(new TlsFiles(home + "/tls/ca.crt", null, null, null, /* tlsFirst= */ false));
            Connection connection = Connector.connect(settings, o -> o);
            try {
                await().atMost(Duration.ofSeconds(20))
                        .until(() -> connection.getServers().stream().anyMatch(s -> s.endsWith("127.0.0.1:24514")));

                n1.kill();

                assertThat(n2.isAlive()).isTrue();
                await().atMost(Duration.ofSeconds(20))
                        .untilAsserted(() -> assertThat(connection.getConnectedUrl())
                                .asString()
                                .endsWith(":24514"));
                assertThat(connection
                                .request("$SYS.REQ.USER.INFO", new byte[0])
                                .get(20, TimeUnit.SECONDS)
                                .getData())
                        .asString(StandardCharsets.UTF_8)
                        .contains("\"SYS\"");
            } finally {
                connection.close();
            }
        }
    }

    /** A meta leader that steps down drops requests, while {@code apply} keeps polling on the same connection. */
    @Test
    void aDroppedRequestTimesOutWhileLargeRepliesKeepArriving() throws Exception {
        var settings = new ConnectionSettings(List.of("nats://127.0.0.1:24529"), "sys", "right");
        Duration timeout = Duration.ofSeconds(2);
        try (var n1 = startServer("n1", 24529, USERS);
                var query = JnatsQuery.connect(settings)) {
            query.answer("large", "x".repeat(100_000));
            query.connection().subscribe("dropped");
            var dropped = new FutureTask<>(() -> query.ask("dropped", "", timeout));
            Threads.start("dropped", dropped);

            await().atMost(Duration.ofSeconds(20))
                    .until(() -> query.ask("large", "", timeout) instanceof Reply.Answer && dropped.isDone());

            assertThat(n1.isAlive()).isTrue();
            assertThat(dropped.get()).isInstanceOf(Reply.TimedOut.class);
        }
    }

    @Test
    void aMonitoringRequestWithoutPermissionIsDeniedAndDoesNotTimeOut() throws Exception {
        var settings = new ConnectionSettings(List.of("nats://127.0.0.1:24541"), "sys", "right");
        String users = USERS.replace("right", "right, permissions: { publish: { deny: \"$SYS.REQ.SERVER.*.RAFTZ\" } }");
        try (var n1 = startServer("n1", 24541, users);
                var query = JnatsQuery.connect(settings)) {
            String prefix = "$SYS.REQ.SERVER." + query.serverId();

            assertThat(query.ask(prefix + ".RAFTZ", "", Duration.ofMinutes(1))).isInstanceOf(Reply.Denied.class);
            assertThat(query.ask(prefix + ".VARZ", "", Duration.ofMinutes(1))).isInstanceOf(Reply.Answer.class);
            await().untilAsserted(() -> assertThat(n1.log()).contains("Publish Violation"));
        }
    }

    /** The library closes a connection whose password is rejected twice, and cancels the requests that wait on it. */
    @Test
    void aRequestOnAConnectionThatIsTurnedAwayIsLostAndDoesNotLackResponders() throws Exception {
        var settings = new ConnectionSettings(List.of("nats://127.0.0.1:24530"), "sys", "right");
        try (var n1 = startServer("n1", 24530, USERS);
                var query = JnatsQuery.connect(settings)) {
            assertThat(query.ask("nobody", "", Duration.ofMinutes(1))).isInstanceOf(Reply.NobodyThere.class);
            Subscription unanswered = query.connection().subscribe("unanswered");
            var request = new FutureTask<>(() -> query.ask("unanswered", "", Duration.ofMinutes(1)));
            Threads.start("request", request);
            assertThat(unanswered.nextMessage(Duration.ofMinutes(1))).isNotNull();
            n1.kill();

            try (var restarted = startServer("n1", 24530, USERS.replace("right", "rotated"))) {
                assertThatThrownBy(request::get)
                        .cause()
                        .isInstanceOfSatisfying(
                                QueryFault.class,
                                fault -> assertThat(fault.reason()).isEqualTo(QueryFault.Reason.LOST));
                assertThat(restarted.log()).contains("authentication error");
            }
        }
    }

    @Test
    void aTransferTellsAClosingConnectionFromALackOfResponders() throws Exception {
        var settings = new ConnectionSettings(List.of("nats://127.0.0.1:24530"), "sys", "right");
        try (var n1 = startServer("n1", 24530, USERS);
                var transfer = JnatsTransfer.connect(settings, Greetings.collect(settings))) {
            Callable<String> restore = () -> transfer.restore("S", "{}", Duration.ofMinutes(1), size -> new byte[0]);
            assertThatThrownBy(restore::call).hasMessageContaining("no responders");
            Subscription unanswered = transfer.connection().subscribe("$JS.API.STREAM.RESTORE.S");
            var request = new FutureTask<>(restore);
            Threads.start("request", request);
            assertThat(unanswered.nextMessage(Duration.ofMinutes(1))).isNotNull();
            n1.kill();

            try (var restarted = startServer("n1", 24530, USERS.replace("right", "rotated"))) {
                assertThatThrownBy(request::get).cause().hasMessage("connection lost");
                assertThat(restarted.log()).contains("authentication error");
            }
        }
    }

    /** A server of a lost site does not refuse connections, so each attempt takes seconds. */
    @Test
    void anUnresponsiveAddressIsTriedOnceForAllAccounts() throws Exception {
        var connectionAttempts = new AtomicInteger();
        try (var n1 = startServer("n1", 24517, """
                        system_account: SYS
                        accounts {
                          SYS { users: [{ user: SYS, password: right }] }
                          ABC { users: [{ user: ABC, password: right }] }
                          DEF { users: [{ user: DEF, password: right }] }
                        }
                        """);
                var unresponsive = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var accepted = new ArrayList<Socket>(); // Keeps the connections open.
            Threads.start("silent", () -> {
                try {
                    while (accepted.add(unresponsive.accept())) {
                        connectionAttempts.incrementAndGet();
                    }
                } catch (IOException e) {
                    // The test has closed the listener.
                }
            });
            List<String> urls = List.of("nats://127.0.0.1:" + unresponsive.getLocalPort(), "nats://127.0.0.1:24517");
            var credentials = new ClusterConnectionSettings(
                    new ConnectionSettings(urls, "SYS", "right"),
                    new TreeMap<>(Map.of(
                            "ABC",
                            new ConnectionSettings(urls, "ABC", "right"),
                            "DEF",
                            new ConnectionSettings(urls, "DEF", "right"))),
                    "this test");

            try (var accounts = new LiveAccounts(credentials);
                    var system =
                            JnatsQuery.connectToSystemAccount(credentials, accounts.greetings(credentials.system()))) {
                List<String> servers = List.of(
                        accounts.query("ABC").serverId(), accounts.query("DEF").serverId());
                accounts.transfer("ABC");

                assertThat(n1.isAlive()).isTrue();
                assertThat(servers).containsOnly(system.serverId());
                assertThat(connectionAttempts).hasValue(1);
            }
        }
    }

    /** No server listens on the first address of the name. */
    @Test
    void aHostNameIsTriedAtAllItsAddresses() throws Exception {
        Path hosts = Files.writeString(home.resolve("hosts"), "127.0.0.7 both.test\n127.0.0.1 both.test\n");
        try (var n1 = startServer("n1", 24515, USERS)) {
            Path log = home.resolve("log");
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Djdk.net.hosts.file=" + hosts,
                            "-cp",
                            System.getProperty("java.class.path"),
                            "io.stretchc.cli.Main",
                            "observe",
                            "--server",
                            "nats://sys:right@both.test:24515")
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();

            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(n1.isAlive()).isTrue();
            assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        }
    }

    /** The JWT exceeds the client library's default limit for a control line. */
    @Test
    void aLongJwtAuthenticates() throws Exception {
        NKey operator = NKey.createOperator(null);
        NKey system = NKey.createAccount(null);
        NKey user = NKey.createUser(null);
        String jwt = Jwt.user(system, user, "x".repeat(5000));
        String accounts = """
                max_control_line: 16KB
                operator: "%s"
                system_account: %s
                resolver: MEMORY
                resolver_preload { %s: "%s" }
                """.formatted(
                        Jwt.operator(operator, system),
                        Jwt.publicKey(system),
                        Jwt.publicKey(system),
                        Jwt.systemAccount(operator, system));
        try (var n1 = startServer("n1", 24516, accounts)) {
            Connection connection = Connector.connect(
                    new ConnectionSettings(List.of("nats://127.0.0.1:24516"), (String) null, null)
                            .with(new Credentials.UserJwt(jwt, new String(user.getSeed()))),
                    o -> o);
            connection.close();

            assertThat(n1.isAlive()).isTrue();
        }
    }
}

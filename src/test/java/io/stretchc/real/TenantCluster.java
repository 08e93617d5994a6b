package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nats.client.Message;
import io.nats.client.NKey;
import io.nats.client.Nats;
import io.stretchc.Topologies;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Credentials;
import io.stretchc.nats.JnatsQuery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Three servers in operator mode, started from compiled files, whose accounts a test can renew, expire and delete. The
 * topology has credentials for the accounts {@code SYS} and {@code OWN} only.
 */
final class TenantCluster implements AutoCloseable {
    static final List<String> SERVERS = List.of("n1", "n2", "n3");

    private static final int DEFAULT_FIRST_PORT = 20571;
    private static final int ROUTE_PORT_OFFSET = 10;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path home;
    private final String url;
    private final Path binary;
    private final Map<String, String> serverEnvironment;
    private final NKey operator = NKey.createOperator(null);
    private final Map<String, NKey> accounts = new HashMap<>();
    private final Map<String, RealServer> running = new TreeMap<>();

    TenantCluster(String version, Path home) throws Exception {
        this(version, home, DEFAULT_FIRST_PORT);
    }

    TenantCluster(String version, Path home, int firstPort) throws Exception {
        this.home = home;
        this.url = "nats://127.0.0.1:" + firstPort;
        List<String> servers = IntStream.range(0, SERVERS.size())
                .mapToObj(index -> "{ name: %s, ports: { client: %d, cluster: %d } }"
                        .formatted(SERVERS.get(index), firstPort + index, firstPort + ROUTE_PORT_OFFSET + index))
                .toList();
        this.binary = Binaries.of(version);
        this.serverEnvironment = RealServer.environmentWithoutStartRace(version);
        Files.writeString(home.resolve("topology.yaml"), """
            format: 1
            cluster: { name: TENANTS, server_version: %1$s }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "data-{server}" }
            sites: [{ name: main, servers: %9$s }]
            operator:
              extra:
                operator: %2$s
                system_account: %3$s
                resolver: { type: full, dir: accounts, allow_delete: true }
                resolver_preload: { %3$s: %4$s, %5$s: %6$s }
            accounts:
              - { name: %3$s, system: true, users: [{ context: { name: sys, creds_file: "%7$s" } }] }
              - { name: %5$s, users: [{ context: { name: own, creds_file: "%8$s" } }] }
            """.formatted(
                        version,
                        Jwt.operator(operator, key("SYS")),
                        id("SYS"),
                        Jwt.systemAccount(operator, key("SYS")),
                        id("OWN"),
                        accountJwt("OWN", Map.of()),
                        credentials("SYS"),
                        credentials("OWN"),
                        servers));
        CommandRun compiled = stretchc("compile", "--out", home.resolve("out").toString());
        assertThat(compiled.code()).as("%s", compiled).isZero();
        for (String server : SERVERS) {
            start(server);
        }
    }

    /** Runs a command on the topology. */
    CommandRun stretchc(String command, String... options) {
        var arguments =
                new ArrayList<>(List.of(command, home.resolve("topology.yaml").toString()));
        arguments.addAll(List.of(options));
        return CommandRun.run(
                Map.of("STRETCHC_STATE", home.resolve("state").toString()), arguments.toArray(String[]::new));
    }

    /** Runs a command line that stretchc has printed, as a user of an account. */
    void runAs(String account, String commandLine) throws Exception {
        Path output = home.resolve("command.log");
        var builder = new ProcessBuilder("sh", "-c", commandLine)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("NATS_") || name.startsWith("XDG_"));
        environment.put("PATH", NatsCli.find().orElseThrow().toAbsolutePath().getParent() + ":/usr/bin:/bin");
        environment.put("HOME", home.toString());
        environment.put("NATS_URL", url);
        environment.put("NATS_CREDS", credentials(account).toString());
        Process process = builder.start();
        process.getOutputStream().close();
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).as(commandLine).isTrue();
        assertThat(process.exitValue())
                .as("%s: %s", commandLine, Files.readString(output))
                .isZero();
    }

    /** Connects with the credentials that the topology has. */
    CheckedCluster connect() throws Exception {
        return new CheckedCluster(
                Topologies.resolve(Files.readString(home.resolve("topology.yaml"))),
                connectAs("SYS"),
                Map.of(id("OWN"), connectAs("OWN")));
    }

    private ClusterQuery connectAs(String account) throws Exception {
        NKey user = NKey.createUser(null);
        var credentials = new Credentials.UserJwt(Jwt.user(key(account), user), new String(user.getSeed()));
        return JnatsQuery.connect(new ConnectionSettings(List.of(url), null, null).with(credentials));
    }

    /** Repeats a request until it succeeds. */
    JsonNode request(String account, String subject, String body) throws Exception {
        var options = RealCluster.clientOptions(url)
                .authHandler(Nats.credentials(credentials(account).toString()))
                .build();
        try (var client = TestClient.connect(options)) {
            return await().atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(250))
                    .until(
                            () -> {
                                Message reply = client.connection()
                                        .request(subject, body.getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(3));
                                return JSON.readTree(reply == null ? new byte[0] : reply.getData());
                            },
                            reply -> reply.isObject() && !reply.has("error"));
        }
    }

    /** Creates a stream with three replicas, whose subject is its name, and publishes {@code value-1} and so on. */
    void createStream(String account, String name, int messages) throws Exception {
        request(account, "$JS.API.STREAM.CREATE." + name, "{\"name\":\"" + name + "\",\"num_replicas\":3}");
        for (int i = 1; i <= messages; i++) {
            request(account, name, "value-" + i);
        }
    }

    void push(String account, Map<String, Object> furtherClaims) throws Exception {
        request("SYS", "$SYS.REQ.CLAIMS.UPDATE", accountJwt(account, furtherClaims));
    }

    void delete(String account) throws Exception {
        Map<String, Object> claims = Map.of("nats", Map.of("accounts", List.of(id(account)), "version", 2));
        request("SYS", "$SYS.REQ.CLAIMS.DELETE", sign(operator, "OP", claims));
    }

    /** Returns a JWT with unlimited JetStream, unless the further claims replace {@code nats}. */
    String accountJwt(String account, Map<String, Object> furtherClaims) throws IOException, GeneralSecurityException {
        var claims = new HashMap<String, Object>(withLimits(Map.of("disk_storage", -1, "streams", -1, "consumer", -1)));
        claims.putAll(furtherClaims);
        return sign(key(account), account, claims);
    }

    /** Returns the claims of an account with these JetStream limits. */
    static Map<String, Object> withLimits(Map<String, Object> jetStreamLimits) {
        var limits = new HashMap<>(jetStreamLimits);
        List.of("subs", "data", "payload", "imports", "exports", "conn").forEach(limit -> limits.put(limit, -1));
        limits.put("wildcards", true);
        return Map.of("nats", Map.of("type", "account", "version", 2, "limits", limits));
    }

    private String sign(NKey subject, String name, Map<String, Object> furtherClaims)
            throws IOException, GeneralSecurityException {
        var claims = new HashMap<>(furtherClaims);
        claims.put("jti", Long.toString(System.nanoTime()));
        claims.put("iat", Instant.now().getEpochSecond());
        claims.put("iss", Jwt.publicKey(operator));
        claims.put("sub", Jwt.publicKey(subject));
        claims.put("name", name);
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String text = base64.encodeToString(JSON.writeValueAsBytes(Map.of("typ", "JWT", "alg", "ed25519-nkey"))) + "."
                + base64.encodeToString(JSON.writeValueAsBytes(claims));
        return text + "." + base64.encodeToString(operator.sign(text.getBytes(StandardCharsets.UTF_8)));
    }

    String id(String account) throws IOException, GeneralSecurityException {
        return Jwt.publicKey(key(account));
    }

    private NKey key(String account) throws IOException, GeneralSecurityException {
        if (!accounts.containsKey(account)) {
            accounts.put(account, NKey.createAccount(null));
        }
        return accounts.get(account);
    }

    private Path credentials(String account) throws IOException, GeneralSecurityException {
        Path file = home.resolve(account + ".creds");
        return Files.exists(file) ? file : Jwt.writeCredentials(file, key(account));
    }

    Path streamDirectory(String server, String account, String stream) throws IOException, GeneralSecurityException {
        return home.resolve(server + "/data-" + server + "/jetstream/" + id(account) + "/streams/" + stream);
    }

    /** Each server has its own working directory, and so its own resolver. */
    void start(String server) throws IOException {
        Path directory = Files.createDirectories(home.resolve(server));
        running.put(
                server,
                RealServer.start(
                        binary,
                        home.resolve("out/TENANTS"),
                        "servers/" + server + ".conf",
                        directory,
                        serverEnvironment));
    }

    void stop(String server) {
        RealServer process = Objects.requireNonNull(running.get(server));
        ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroy);
        await().until(() -> !process.isAlive());
    }

    /** Restarts the servers one at a time, each when the one before it is back in the meta group. */
    void restartAll() throws IOException {
        for (String server : SERVERS) {
            stop(server);
            start(server);
            await().ignoreExceptionsInstanceOf(AssertionError.class).untilAsserted(() -> {
                JsonNode meta = stretchc("status", "--format", "json").json().path("meta");
                assertThat(meta.path("leader").isTextual()).as("%s", meta).isTrue();
                assertThat(stretchc("verify").out()).containsPattern("PASS +IV103");
            });
        }
    }

    @Override
    public void close() {
        running.values().forEach(RealServer::close);
    }
}

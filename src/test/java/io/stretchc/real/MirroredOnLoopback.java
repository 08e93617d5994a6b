package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Options;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Mirrored clusters that the process driver starts from compiled files, with TLS. The operator and the clients are in site
 * west. The servers of site east listen on another loopback address, behind proxies that delay clients and the link.
 */
final class MirroredOnLoopback extends Operator implements MirroredSequence.Environment, AutoCloseable {
    private static final String EAST_ADDRESS = "127.0.0.2";
    private static final List<Integer> NUMBERS = List.of(1, 2, 3);

    /** The first port of each kind, relative to the first one of all. */
    private static final int WEST_CLIENT = 0;

    private static final int WEST_ROUTE = 3;
    private static final int EAST_CLIENT = 6;
    private static final int EAST_ROUTE = 9;
    private static final int EAST_LEAF = 12;

    private static final String TEMPLATE = """
            format: 1
            cluster:
              name: SHOP
              server_version: %s
              mirroring:
                primary: east
                authorization: { user: link, password: { env: LINK_PASSWORD } }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "{home}/data/{server}" }
            lifecycle: { kind: process }
            tls:
              client: { cert_file: authority/server.crt, key_file: authority/server.key }
              cluster: { cert_file: authority/server.crt, key_file: authority/server.key, ca_file: authority/ca.crt }
            sites:
              - name: east
                defaults:
                  listen: 127.0.0.2
                  extra: { cluster: { host: 127.0.0.1, no_advertise: true }, leafnodes: { no_advertise: true } }
                servers: [%s]
              - name: west
                servers: [%s]
            accounts:
              - name: SYS
                system: true
                users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD }, context: { name: admin, tls_ca: "{home}/authority/ca.crt" } }]
              - name: APP
                users: [{ user: app, password: { env: NATS_APP_PASSWORD }, context: { name: app, tls_ca: "{home}/authority/ca.crt" } }]
            """;

    private final String version;
    private final int firstPort;
    private final Duration oneWay;
    private final List<DelayedLink> clientProxies = new ArrayList<>();
    private final List<DelayedLink> linkProxies = new ArrayList<>();

    /** Writes and compiles the topology. It uses 15 ports from the first one. */
    MirroredOnLoopback(Path home, String version, int firstPort, Duration roundTrip)
            throws IOException, InterruptedException {
        this(home, version, firstPort, roundTrip, MirroredSequence.STREAMS);
    }

    /** Does the same with another {@code streams} section. */
    MirroredOnLoopback(Path home, String version, int firstPort, Duration roundTrip, String streams)
            throws IOException, InterruptedException {
        super(home);
        this.version = version;
        this.firstPort = firstPort;
        this.oneWay = roundTrip.dividedBy(2);
        Binaries.of(version);
        environment.put("LINK_PASSWORD", "link/Secret@1");
        Certificates.createAuthority(file("authority")).issue("server");
        String east = servers(number -> "{ name: east_%d, ports: { client: %d, cluster: %d, leaf: %d } }"
                .formatted(number, port(EAST_CLIENT, number), port(EAST_ROUTE, number), port(EAST_LEAF, number)));
        String west = servers(number -> "{ name: west_%d, ports: { client: %d, cluster: %d } }"
                .formatted(number, port(WEST_CLIENT, number), port(WEST_ROUTE, number)));
        Files.writeString(
                file(TOPOLOGY),
                TEMPLATE.formatted(version, east, west)
                                .replace("{home}", home.toAbsolutePath().toString())
                        + streams);
        compile();
        openProxies();
    }

    void compile() {
        CommandRun run = run("compile", TOPOLOGY);
        assertThat(run.code()).as("%s", run).isZero();
    }

    private static String servers(Function<Integer, String> declaration) {
        return NUMBERS.stream().map(declaration).collect(Collectors.joining(", "));
    }

    private int port(int kind, int number) {
        return firstPort + kind + number - 1;
    }

    private void openProxies() throws IOException {
        for (int number : NUMBERS) {
            clientProxies.add(proxy(port(EAST_CLIENT, number)));
            linkProxies.add(proxy(port(EAST_LEAF, number)));
        }
    }

    private DelayedLink proxy(int port) throws IOException {
        return new DelayedLink(port, new InetSocketAddress(EAST_ADDRESS, port), oneWay);
    }

    private static void closeAll(List<DelayedLink> proxies) throws IOException {
        for (DelayedLink proxy : proxies) {
            proxy.close();
        }
        proxies.clear();
    }

    @Override
    List<String> onOperatorMachine(List<String> command) {
        return command;
    }

    @Override
    public Operator operator() {
        return this;
    }

    @Override
    public List<String> clientUrls(String site) {
        int kind = site.equals(MirroredSequence.EAST) ? EAST_CLIENT : WEST_CLIENT;
        return NUMBERS.stream()
                .map(number -> "tls://127.0.0.1:" + port(kind, number))
                .toList();
    }

    TestClient connect(String site) throws Exception {
        return TestClient.connect(new Options.Builder()
                .servers(clientUrls(site).toArray(String[]::new))
                .userInfo("app", APP_PASSWORD)
                .sslContext(new Certificates(file("authority")).trustingContext())
                .ignoreDiscoveredServers()
                .build());
    }

    @Override
    public void cutLink() throws IOException {
        for (DelayedLink proxy : linkProxies) {
            proxy.cut();
        }
    }

    @Override
    public void loseEast() throws IOException {
        Path configurations = file("out/SHOP/east");
        TestProcesses.killAllUnder(configurations);
        await().until(() -> TestProcesses.findUnder(configurations).isEmpty());
        closeAll(clientProxies);
    }

    /** Starts the servers as a machine would at boot: nothing keeps them from accepting writes. */
    @Override
    public void bringBackEast() throws IOException {
        closeAll(linkProxies);
        openProxies();
        for (int number : NUMBERS) {
            var unused = RealServer.start(
                    Binaries.of(version),
                    file("out/SHOP/east"),
                    "servers/east_" + number + ".conf",
                    file(""),
                    environment);
        }
        await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(this::hasEastElectedLeaders);
    }

    private boolean hasEastElectedLeaders() throws IOException {
        CommandRun run = run("observe", TOPOLOGY, "--in-site", MirroredSequence.EAST, "-o", "snapshot.json");
        if (run.code() != 0) {
            return false;
        }
        ClusterSnapshot east = new CommandRun(0, Files.readString(file("snapshot.json")), "").snapshot();
        return east.meta().live().leader() != null
                && east.streams().stream().allMatch(stream -> stream.live().leader() != null);
    }

    @Override
    public boolean fences() {
        return false;
    }

    @Override
    public void close() throws IOException {
        TestProcesses.killAllUnder(file("out"));
        closeAll(clientProxies);
        closeAll(linkProxies);
    }
}
